package io.coordination.lock;

import io.coordination.CoordinationException;
import io.coordination.Internal;
import io.coordination.runtime.LogText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Thrown when a lease could not be acquired. The caller holds nothing, and is no longer queued. */
public class LockNotAcquiredException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    public enum Reason {
        /** Other callers held the resource until the wait timed out, or a deadlock ended the wait early. */
        BUSY,
        /** The store did not respond before the wait timed out. */
        STORE_UNAVAILABLE,
        /** This instance has reached its maximum number of waiters or resources. */
        FULL,
        SHUT_DOWN
    }

    private final transient Resource resource;
    private final Reason reason;
    private final boolean isIntended;

    /**
     * {@return an exception for a busy lock, with its own explanation}
     *
     * @hidden
     */
    @Internal
    public static LockNotAcquiredException busy(Resource lock, Duration waited, String explanation) {
        return new LockNotAcquiredException(lock, Refusal.busy(null).withBottleneck(explanation), waited);
    }

    LockNotAcquiredException(Resource resource, Refusal refusal, Duration waited) {
        super(LogText.of(refusal.toMessage(resource, waited)), refusal.cause());
        this.resource = resource;
        this.reason = refusal.reason();
        this.isIntended = reason == Reason.BUSY && refusal.isSingleAttempt();
    }

    /** @hidden */
    @Internal
    protected LockNotAcquiredException(LockNotAcquiredException original, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.resource = original.resource;
        this.reason = original.reason;
        this.isIntended = original.isIntended;
    }

    public Resource resource() {
        return resource;
    }

    public Reason reason() {
        return reason;
    }

    /**
     * {@return whether the lock was busy, and the call was configured not to wait}
     *
     * @hidden
     */
    @Internal
    public boolean isIntended() {
        return isIntended;
    }
}
