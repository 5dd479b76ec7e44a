package io.coordination.lock;

/**
 * The stretch of one thread's work that runs under a lease; to be closed on that thread. In a try-with-resources statement
 * after the lease, an exception of the body wins and the loss of the lease is suppressed in it.
 */
public interface LeaseFrame extends AutoCloseable {

    /** Unbinds the lease from the thread; it stays held. Throws {@link LeaseLostException} if it was lost. Further calls do nothing. */
    @Override
    void close();

    /** As {@link #close}, without reporting a loss: for work that goes on elsewhere, and reports it at its end. */
    default void leave() {
        try {
            close();
        } catch (LeaseLostException expected) {
            // The lease stays lost, so a later check sees it
        }
    }
}
