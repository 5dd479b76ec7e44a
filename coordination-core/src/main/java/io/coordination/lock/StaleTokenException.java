package io.coordination.lock;

import io.coordination.CoordinationException;

/** Thrown when the protected resource rejects a token because a later holder has written with a higher token. */
public final class StaleTokenException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception for a token that is lower than one already seen. */
    public StaleTokenException(Resource resource, FencingToken token) {
        super(
                "The write to " + resource + " with token " + token + " was refused: a later holder of the lease has"
                        + " written. The lease of this writer has ended; roll back, and repeat the work if it is still"
                        + " needed.",
                null);
    }
}
