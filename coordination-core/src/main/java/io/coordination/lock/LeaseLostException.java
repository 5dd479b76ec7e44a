package io.coordination.lock;

import io.coordination.CoordinationException;

/**
 * Thrown when the lease under which work is running has been lost. Another process may have acted on the resource in
 * the meantime.
 */
public final class LeaseLostException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    private final transient LeaseLoss loss;

    LeaseLostException(LeaseLoss loss) {
        super(
                loss.describe() + " Another holder may have acted on the resource since then."
                        + " Treat the work done under this lease as not done, unless the resource checked the"
                        + " token. Renew more reliably, lengthen the lease or shorten the work.",
                null);
        this.loss = loss;
    }

    public LeaseLoss loss() {
        return loss;
    }
}
