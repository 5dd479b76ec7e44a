package io.coordination.jdbc;

import io.coordination.causal.Inbox;

/** Carries a checked exception of a handler out of its transaction, and ends that. */
final class HandlingFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final Exception failure;

    private HandlingFailedException(Exception failure) {
        super(failure);
        this.failure = failure;
    }

    static void run(Inbox.Handling handling) {
        try {
            handling.run();
        } catch (RuntimeException unchecked) {
            throw unchecked;
        } catch (Exception checked) {
            throw new HandlingFailedException(checked);
        }
    }
}
