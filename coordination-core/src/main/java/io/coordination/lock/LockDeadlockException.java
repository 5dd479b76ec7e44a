package io.coordination.lock;

import io.coordination.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a caller's wait for a lock is aborted because it and other callers are waiting for each other's locks.
 * The message shows the cycle, and the reason is {@link LockNotAcquiredException.Reason#BUSY}. The other callers
 * continue once this caller has released its locks, after which it may retry.
 */
public class LockDeadlockException extends LockNotAcquiredException {

    private static final long serialVersionUID = 1L;

    LockDeadlockException(Resource resource, Refusal refusal, Duration waited) {
        super(resource, refusal, waited);
    }

    /** @hidden */
    @Internal
    protected LockDeadlockException(LockDeadlockException original, String message, @Nullable Throwable cause) {
        super(original, message, cause);
    }
}
