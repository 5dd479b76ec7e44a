package io.coordination.lock;

import io.coordination.CoordinationException;
import io.coordination.runtime.LogText;
import java.time.Duration;

/** A lease could not be obtained. Nothing is held, and nothing is left waiting. */
public class LockNotAcquiredException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    public enum Reason {
        /** Others held the resource until the wait ended, or a deadlock ended the wait early. */
        BUSY,
        /** The store did not answer until the wait ended. */
        STORE_UNAVAILABLE,
        /** This instance has as many waiters or resources as it may have. */
        FULL,
        SHUT_DOWN
    }

    private final transient Resource resource;
    private final Reason reason;

    LockNotAcquiredException(Resource resource, Refusal refusal, Duration waited) {
        super(LogText.of(refusal.inWords(resource, waited)), refusal.cause());
        this.resource = resource;
        this.reason = refusal.reason();
    }

    public Resource resource() {
        return resource;
    }

    public Reason reason() {
        return reason;
    }
}
