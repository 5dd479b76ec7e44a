package io.coordination.causal;

import org.jspecify.annotations.Nullable;

/**
 * A message as a subscriber is given it.
 *
 * @param clock counts this message and all that its publisher knew of, by process. Messages from before this process took part may
 *     be missing. After this process has skipped messages of the publisher, it also counts those that they may have depended on
 * @param attempt 1 for the first call of the handler, and one more after each failure
 * @param toPrevious {@link ClockOrder#AFTER} if this message happened after the previous one of the same subscriber,
 *     {@link ClockOrder#CONCURRENT} if not; null for the first one
 */
public record ReceivedMessage<T>(
        String topic,
        T payload,
        MessageId id,
        VectorClock clock,
        int attempt,
        @Nullable ClockOrder toPrevious) {

    /**
     * Compares this message with another one that this process was given. If the sender of the earlier one has left for good, the
     * answer may be {@link ClockOrder#CONCURRENT}.
     *
     * @return {@link ClockOrder#BEFORE} if this message happened before the other one
     */
    public ClockOrder order(ReceivedMessage<?> other) {
        if (id.equals(other.id)) {
            return ClockOrder.EQUAL;
        }
        if (includes(other.clock, id)) {
            return ClockOrder.BEFORE;
        }
        return includes(clock, other.id) ? ClockOrder.AFTER : ClockOrder.CONCURRENT;
    }

    private static boolean includes(VectorClock clock, MessageId id) {
        return clock.get(id.sender().toString()) >= id.number();
    }
}
