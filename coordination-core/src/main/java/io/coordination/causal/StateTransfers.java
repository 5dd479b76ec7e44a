package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.runtime.SanitizingLogger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Transfers subscriber state to joining processes, and restores it there. Call only while holding the synchronizer's
 * lock.
 */
record StateTransfers(ProcessId self, PayloadSerializer serializer) {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    /**
     * Takes a snapshot of each subscriber once it has handled all messages delivered to it so far. The snapshots are
     * added to the {@link Cut}, the position from which the joining process starts.
     */
    void takeSnapshots(List<SubscriberQueue> queues, Cut cut, Consumer<byte[]> callback) {
        Map<String, byte[]> snapshots = new ConcurrentHashMap<>();
        AtomicInteger remaining = new AtomicInteger(queues.size());
        for (SubscriberQueue queue : queues) {
            queue.addBarrier(() -> {
                snapshot(queue.subscriber, snapshots);
                if (remaining.decrementAndGet() == 0) {
                    callback.accept(serialize(cut.withSnapshots(snapshots)));
                }
            });
        }
    }

    byte[] serialize(Cut cut) {
        try {
            return SyncWriter.write(self, cut);
        } catch (IllegalArgumentException tooLarge) {
            log.error(
                    "The state of the subscribers {} has more than {} bytes."
                            + " Starting instances will not receive it. Transfer less data, such as a reference"
                            + " to where the state can be read.",
                    cut.snapshots().keySet(),
                    SyncMessage.MAX_CUT_BYTES);
            return SyncWriter.write(self, cut.withSnapshots(Map.of()));
        }
    }

    private void snapshot(Subscriber<?> subscriber, Map<String, byte[]> snapshots) {
        StateTransfer<?> transfer = Objects.requireNonNull(subscriber.transfer());
        try {
            snapshots.put(subscriber.name(), serializer.write(transfer.snapshot()));
        } catch (Throwable failure) {
            log.error(
                    "The subscriber {} failed to take a snapshot."
                            + " The starting instance will not receive its state.",
                    subscriber.name(),
                    failure);
        }
    }

    /** Restores the state of each subscriber before any subsequent message. */
    void restoreSnapshots(List<SubscriberQueue> queues, Map<String, byte[]> snapshots, Map<ProcessId, Long> included) {
        for (SubscriberQueue queue : queues) {
            byte[] snapshot = snapshots.get(queue.subscriber.name());
            if (snapshot != null) {
                queue.lastTransferredNumbers = included;
                queue.addBarrier(() -> restore(queue.subscriber, queue.subscriber.transfer(), snapshot));
            }
        }
    }

    private <S> void restore(Subscriber<?> subscriber, @Nullable StateTransfer<S> transfer, byte[] snapshot) {
        try {
            if (transfer != null && subscriber.stateType() != null) {
                @SuppressWarnings("unchecked") // The codec returns the type that the subscriber declared
                S state = (S) serializer.read(snapshot, subscriber.stateType());
                transfer.restore(state);
            }
        } catch (Throwable failure) {
            log.error(
                    "The subscriber {} failed to restore the state of another instance, and continues without it.",
                    subscriber.name(),
                    failure);
        }
    }
}
