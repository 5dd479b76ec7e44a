package io.coordination.lock;

import java.time.Duration;

/**
 * A caller was refused a lock, because it and other callers waited for each other's locks. The message shows the cycle, and the reason is
 * {@link LockNotAcquiredException.Reason#BUSY}. The other callers go on when this one has released the locks that it holds. After that it may try again.
 */
public final class LockDeadlockException extends LockNotAcquiredException {

    private static final long serialVersionUID = 1L;

    LockDeadlockException(Resource resource, Refusal refusal, Duration waited) {
        super(resource, refusal, waited);
    }
}
