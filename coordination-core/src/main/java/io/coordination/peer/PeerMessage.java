package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages of members about leases. A stamp is a reading of the clocks of the requester. Stamps rise strictly, and voters echo them without comparing
 * them with their own clocks. Lengths travel, instants do not.
 */
public sealed interface PeerMessage {

    /** A message of a requester to a voter. */
    sealed interface OfRequester extends PeerMessage {

        Resource resource();

        /** {@return the clocks of the requester when it said this} */
        Moment stamp();
    }

    /** An answer of a voter about a resource. */
    sealed interface OfVoter extends PeerMessage {

        Resource resource();

        /** {@return the stamp of the message that this answers} */
        Moment echo();

        Standing standing();

        /** {@return whether this only confirms the {@link Free} whose stamp it echoes} */
        default boolean confirmsFree() {
            return false;
        }
    }

    /**
     * Comes with every answer of a voter.
     *
     * @param incarnations the newest known incarnation of each voter, its own included
     * @param floor the highest base that it has granted for the resource, or for any that it has forgotten
     */
    record Standing(Map<String, Long> incarnations, long floor) {}

    /**
     * The sender wants the lease, still wants it, or holds it and renews it.
     *
     * @param base the token base for the lease
     * @param held whether the sender has a majority already
     * @param yield whether the sender gives back the grant of this voter, and queues again
     */
    record Ask(Resource resource, Moment stamp, Ticket ticket, long base, Duration lease, boolean held, boolean yield)
            implements OfRequester {}

    /** The sender holds nothing and wants nothing any more. If it names a next node, that one gets the lease if it comes soon. */
    record Free(Resource resource, Moment stamp, @Nullable String next) implements OfRequester {}

    /** The sender of the request has the lease at this voter. {@code echo} is the stamp of that request. */
    record Grant(Resource resource, Moment echo, Standing standing, long base, boolean othersWait) implements OfVoter {}

    /**
     * The sender of the request has a place in the queue.
     *
     * @param remaining until the present lease runs out, unless it is renewed
     * @param holder for people
     * @param behindEarlier whether an earlier ticket has the lease or waits for it at this voter
     */
    record Queued(
            Resource resource,
            Moment echo,
            Standing standing,
            Duration remaining,
            @Nullable ProcessId holder,
            boolean behindEarlier)
            implements OfVoter {}

    /**
     * The base is not above the floor. Ask again with a higher base and the same ticket.
     *
     * <p>With the floor 0, which is below every base, it confirms a {@link Free}. Releases 0.1 and 0.2 ignore a {@code Stale} that echoes a {@code
     * Free}, but would report a new kind of message as malformed.
     */
    record Stale(Resource resource, Moment echo, Standing standing) implements OfVoter {

        static Stale confirming(Free free) {
            return new Stale(free.resource(), free.stamp(), new Standing(Map.of(), 0));
        }

        @Override
        public boolean confirmsFree() {
            return standing.floor() == 0;
        }
    }

    /** Another process waits with this ticket for a granted lease. If it is earlier, and the holder has no majority yet, the holder yields. */
    record Wanted(Resource resource, Moment echo, Standing standing, Ticket head) implements OfVoter {}

    /** The sender has lost its memory. It is a new process now, and asks what the voter knows. */
    record Read(long attempt) implements PeerMessage {}

    /**
     * The leases that a voter knows, for a voter that has lost its memory.
     *
     * @param standing its floor is the highest over all resources
     * @param recovering whether this voter has no vote itself yet
     * @param coldVector the incarnations of its cold start; null if it had none
     * @param part from 0
     * @param leases those that have not run out
     */
    record State(
            long attempt,
            Standing standing,
            boolean recovering,
            @Nullable Map<String, Long> coldVector,
            int part,
            int parts,
            List<KnownLease> leases)
            implements PeerMessage {

        static final int MOST_PARTS = 50_000;
        static final int MOST_LEASES = 500;
        static final int LEAST_BYTES_OF_A_LEASE = 9;
    }

    /**
     * A lease as one voter tells it to another. Without an owner it excludes all processes. {@code echo} is the stamp of
     * the request that it answers.
     */
    record KnownLease(Resource resource, @Nullable ProcessId owner, Moment echo, Ticket ticket, Duration remaining) {}

    /** The voter does not listen to the sender. The reason is for people; no state depends on it. */
    record Refused(String reason) implements PeerMessage {}
}
