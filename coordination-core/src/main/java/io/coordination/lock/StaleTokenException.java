package io.coordination.lock;

import io.coordination.CoordinationException;

/** The protected resource has refused a token, because a later holder has written with a higher one. */
public final class StaleTokenException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** The token is lower than one that was seen. */
    public StaleTokenException(Resource resource, FencingToken token) {
        super(
                "The write to " + resource + " with token " + token + " was refused: a later holder of the lease has"
                        + " written. The lease of this writer has ended; roll back, and repeat the work if it is still"
                        + " needed.",
                null);
    }
}
