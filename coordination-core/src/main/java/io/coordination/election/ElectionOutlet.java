package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.election.ElectionMessage.Answer;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the effects of an {@link Election}. */
interface ElectionOutlet {

    void send(ProcessId to, ElectionMessage message);

    /**
     * Requests the election lock. Followed by {@link Election#lockTaken} or {@link Election#lockLost}, unless
     * {@link #giveUpLock} is called first.
     */
    void acquireLock();

    /** Releases the lock, or cancels the wait for it. */
    void giveUpLock();

    /**
     * Requests the leader lease. Followed by {@link Election#leaseTaken} or {@link Election#leaseLost}, unless
     * {@link #giveUpLease} is called first.
     */
    void acquireLease(Duration waitAtMost);

    /** Releases the lease, or cancels the wait for it. Work running under the lease is interrupted. */
    void giveUpLease();

    /** Ends the work of this leader, then releases the lease; followed by {@link Election#released}. */
    void stop();

    Answer answer(long number, @Nullable Integer priority);

    void notifyObservers(Consumer<ElectionObserver> event);
}
