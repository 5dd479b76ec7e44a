package io.coordination.causal;

/**
 * Transfers a subscriber's state to the same subscriber in a process that starts late or was unreachable for too long.
 *
 * @param <S> the type of the state, which the codec must be able to serialize
 */
public interface StateTransfer<S> {

    /**
     * Returns the state after all handled messages. No handler runs during this call, which should not block.
     *
     * @throws Exception if the snapshot fails; the exception is logged, and the other process starts without the state
     */
    S snapshot() throws Exception;

    /**
     * Restores the {@link #snapshot} of another process, before any message that the snapshot does not include. No
     * handler runs during this call. If both processes kept running while they were partitioned, the local state should
     * be merged with the snapshot.
     *
     * @throws Exception if restoring fails; the exception is logged, and this process continues without the state
     */
    void restore(S state) throws Exception;
}
