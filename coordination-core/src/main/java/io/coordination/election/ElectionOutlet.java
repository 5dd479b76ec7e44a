package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.election.ElectionMessage.Answer;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes the effects of an {@link Election}. */
interface ElectionOutlet {

    void send(ProcessId to, ElectionMessage message);

    /** Followed by {@link Election#lockTaken} or {@link Election#lockLost}, unless {@link #giveLockUp} comes first. */
    void takeLock();

    /** Releases the lock, or ends the wait for it. */
    void giveLockUp();

    /** Followed by {@link Election#leaseTaken} or {@link Election#leaseLost}, unless {@link #giveLeaseUp} comes first. */
    void takeLease(Duration waitAtMost);

    /** Releases the lease, or ends the wait for it. Work under it is interrupted. */
    void giveLeaseUp();

    /** Ends the work of this leader, then releases the lease; followed by {@link Election#released}. */
    void stop();

    Answer answer(long number, @Nullable Integer priority);

    void tell(Consumer<ElectionObserver> news);
}
