package io.coordination.lock;

import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.internal.PermanentFailure;
import io.coordination.runtime.LogText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The reason why a waiter does not get a lease. */
record Refusal(
        Reason reason,
        @Nullable String holder,
        @Nullable Throwable cause,
        @Nullable String bottleneck,
        @Nullable Deadlock deadlock,
        boolean isSingleAttempt)
        implements WaitOutcome {

    static final Refusal SHUT_DOWN = new Refusal(Reason.SHUT_DOWN, null, null, null, null, false);
    static final Refusal FULL = new Refusal(Reason.FULL, null, null, null, null, false);

    static Refusal busy(@Nullable String holder) {
        return new Refusal(Reason.BUSY, holder, null, null, null, false);
    }

    static Refusal deadlocked(Deadlock deadlock) {
        return new Refusal(Reason.BUSY, null, null, null, deadlock, false);
    }

    static Refusal storeUnavailable(Throwable cause) {
        return new Refusal(Reason.STORE_UNAVAILABLE, null, cause, null, null, false);
    }

    /** @param value see {@link LeaseStore#bottleneck} */
    Refusal withBottleneck(@Nullable String value) {
        return new Refusal(reason, holder, cause, value, deadlock, isSingleAttempt);
    }

    Refusal withSingleAttempt(boolean value) {
        return new Refusal(reason, holder, cause, bottleneck, deadlock, value);
    }

    String toMessage(Resource resource, Duration waited) {
        String notAcquired = "The lock " + resource + " was not acquired";
        if (deadlock != null) {
            return notAcquired + " because of a deadlock: " + deadlock
                    + ". This caller was refused so that the others can proceed."
                    + " Take the locks in one call (repeat @WithLock, or use runAll), or in the same order"
                    + " everywhere.";
        }
        if (cause instanceof PermanentFailure) {
            return notAcquired + ", and nothing is held. " + cause.getMessage();
        }
        if (bottleneck != null) {
            return notAcquired + " within " + waited.toMillis() + " ms"
                    + (holder == null ? ", and nothing is held. " : ": held by " + holder + ". ") + bottleneck;
        }
        return switch (reason) {
            case BUSY ->
                notAcquired + " within " + waited.toMillis() + " ms: "
                        + (holder == null ? "others held it." : "held by " + holder + ".")
                        + (isSingleAttempt
                                ? " The call is configured not to wait."
                                : " Raise wait-at-most, shorten the work done under the lock, or handle this exception.");
            case STORE_UNAVAILABLE ->
                notAcquired + " within " + waited.toMillis() + " ms: the request to the store failed ("
                        + (cause == null ? "no answer" : LogText.describe(cause))
                        + "). Nothing is held. Retry; if it keeps failing, check the store.";
            case FULL ->
                notAcquired + ": this instance has reached its limit of waiters or resources."
                        + " Reduce the number of concurrent callers, shorten wait-at-most, or raise the limits.";
            case SHUT_DOWN -> notAcquired + ": the lock manager is shutting down.";
        };
    }
}
