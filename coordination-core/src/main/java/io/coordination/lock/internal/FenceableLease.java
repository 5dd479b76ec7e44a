package io.coordination.lock.internal;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A lease of the default manager on one resource, as a {@link LeaseListener} sees it. */
public interface FenceableLease extends Lease {

    boolean isFenced();

    /** Returns what the request has told the listeners about the use of this handle. */
    @Nullable
    Object use();

    /**
     * Returns a view with its own settings. Closing the view releases nothing.
     *
     * @param fenced null to keep the setting of the lease
     */
    Lease view(@Nullable Boolean fenced, @Nullable Object use);

    /**
     * Returns the listener's object for this grant, and creates it on first use.
     *
     * @param factory receives the object of the grant that has handed its lease over to this one, or null
     */
    <T> T fenceState(Function<@Nullable T, T> factory);

    /** Like {@link #token()}, for a caller that does not pass it on. */
    FencingToken peekToken();

    static FencingToken peekToken(Lease lease) {
        return lease instanceof FenceableLease known ? known.peekToken() : lease.token();
    }

    /** Whether {@link #token()} was called, so that anyone may use the token. */
    boolean isTokenExposed();

    boolean isPermit();

    boolean isAcquiredByCallingThread();

    /** Whether all handles of the grant were closed before it was lost. */
    boolean isReleased();

    /** Declares that the work under this handle is done, and that only a transaction or a saga keeps it open. */
    void markRetained();

    boolean isRetained();

    /** Declares that only the acquiring thread will close this lease, which makes a deadlock through it certain. */
    void confineToThread();

    /** Replaces the owner of this handle. Its frames stay. Takes no mutex but those of the record. */
    void assignTo(LeaseOwner owner, Hold.Kind kind);

    /** Acts on a change of the owner: gives a waiter its turn, and breaks new deadlocks. The caller must hold no mutex. */
    void announce();

    /** Runs the action for each resource of a lease, unless the application has wrapped its lease. */
    static void forEach(Lease lease, Consumer<FenceableLease> action) {
        for (Lease handle : lease.byResource().values()) {
            if (handle instanceof FenceableLease known) {
                action.accept(known);
            }
        }
    }

    /** Returns the part of the caller's maximum wait that the acquisition has not used. */
    Duration unusedWait();

    LockNotAcquiredException toBusyException(String explanation);
}
