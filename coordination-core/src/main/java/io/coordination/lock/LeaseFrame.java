package io.coordination.lock;

/**
 * The scope in which one thread works under a lease. It must be closed on that thread. When it is declared after the
 * lease in a try-with-resources statement, an exception from the body takes precedence, and the loss of the lease is
 * added to it as a suppressed exception.
 */
public interface LeaseFrame extends AutoCloseable {

    /**
     * Unbinds the lease from the thread without releasing it. Throws {@link LeaseLostException} if the lease was lost.
     * Further calls have no effect.
     */
    @Override
    void close();

    /**
     * Like {@link #close}, but does not report a loss. Intended for work that continues elsewhere and reports the loss
     * when it ends.
     */
    default void leave() {
        try {
            close();
        } catch (LeaseLostException expected) {
            // The lease stays lost, so a later check will detect it
        }
    }
}
