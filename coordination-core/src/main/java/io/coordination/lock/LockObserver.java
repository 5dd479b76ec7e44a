package io.coordination.lock;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Receives the lock events of one manager, for example for metrics, history or application events.
 *
 * <p>Methods may be called from any thread, in order for each resource, and must not block. Exceptions are logged and
 * otherwise ignored. Re-entering a held lease is not reported.
 */
public interface LockObserver {

    /**
     * A caller has requested one of several permits. If it acquires one, later events name the
     * {@linkplain Permit#resource() resource of that permit}.
     */
    default void onPermitsRequested(Resource lock, int permits) {}

    /** An acquisition has to wait. Exactly one of {@link #acquired} and {@link #notAcquired} follows. */
    default void waiting(Resource resource) {}

    /** A lease was granted. {@code contended} indicates whether {@link #waiting} was reported first. */
    default void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {}

    /**
     * An acquisition ended without a lease. The reason is null if the caller was interrupted or canceled the
     * acquisition.
     */
    default void notAcquired(
            Resource resource, Duration waited, boolean contended, LockNotAcquiredException.@Nullable Reason reason) {}

    /** An acquisition was aborted to break a deadlock; {@link #notAcquired} follows. */
    default void onDeadlock(Resource resource) {}

    /** A renewal failed or got no response. */
    default void atRisk(Resource resource, FencingToken token) {}

    /** A lease ended because it was released or lost. */
    default void ended(EndedLease ended) {}

    /** A lease was lost; {@link #ended} follows. */
    default void lost(LeaseLoss loss) {}
}
