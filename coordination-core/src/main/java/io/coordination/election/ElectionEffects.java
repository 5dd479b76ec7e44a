package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.election.ElectionMessage.CallResponse;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the effects of an {@link Election}. */
interface ElectionEffects {

    void send(ProcessId to, ElectionMessage message);

    /**
     * Requests the election lock. Followed by {@link Election#onLockAcquired}, {@link Election#onLockBusy} or {@link
     * Election#onLockLost}, unless {@link #abandonLock} is called first.
     */
    void acquireLock();

    /** Releases the lock, or cancels the wait for it. */
    void abandonLock();

    /** Sends a harmless request to the store. Always followed by {@link Election#onProbeResult}. */
    void probeStore();

    /**
     * Requests the leader lease. Followed by {@link Election#onLeaseAcquired} or {@link Election#onLeaseLost}, unless
     * {@link #abandonLease} is called first.
     */
    void acquireLease(Duration waitAtMost);

    /** Releases the lease, or cancels the wait for it. Work running under the lease is interrupted. */
    void abandonLease();

    /** Ends the work of this leader, then releases the lease; followed by {@link Election#onLeaseReleased}. */
    void stopLeaderWork();

    CallResponse createResponse(long number, @Nullable Integer priority);

    void notifyObservers(Consumer<ElectionObserver> event);
}
