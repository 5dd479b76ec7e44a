package io.coordination.jdbc;

import io.coordination.causal.Inbox;

/** Wraps a handler's checked exception, so that it propagates out of the transaction and ends it. */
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
