package io.coordination.lock.internal;

import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import java.time.Duration;
import java.util.function.Supplier;

/** A lease of the default manager on one resource, as a {@link FencingListener} sees it. */
public interface FenceableLease extends Lease {

    boolean isFenced();

    /** Whether its options are unfenced, although the configured options of its lock are fenced. */
    boolean ignoresConfiguredFencing();

    /** Returns a view with its own setting. Closing the view releases nothing. */
    Lease withFenced(boolean fenced);

    /** Returns the listener's object for this grant, and creates it on first use. */
    <T> T fenceState(Supplier<T> factory);

    boolean isPermit();

    boolean isAcquiredByCallingThread();

    /** Whether all handles of the grant were closed before it was lost. */
    boolean isReleased();

    /** Declares that the work under this handle is done, and that only a transaction keeps it open. */
    void markRetained();

    boolean isRetained();

    /** Returns the part of the caller's maximum wait that the acquisition has not used. */
    Duration unusedWait();

    LockNotAcquiredException toBusyException(String explanation);
}
