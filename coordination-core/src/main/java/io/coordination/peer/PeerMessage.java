package io.coordination.peer;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The lease messages that instances exchange. A stamp is a timestamp from the requester's clocks. Stamps increase
 * strictly, and voters copy them into their responses (as {@code echo}) without comparing them to their own clocks.
 * Messages convey durations; instants are never compared across instances.
 *
 * @hidden
 */
@Internal
public sealed interface PeerMessage {

    /**
     * A message from a requester to a voter.
     *
     * @hidden
     */
    sealed interface OfRequester extends PeerMessage {

        Resource resource();

        /** {@return the reading of the requester's clocks when it sent this message} */
        Moment stamp();
    }

    /**
     * A voter's response about a resource.
     *
     * @hidden
     */
    sealed interface OfVoter extends PeerMessage {

        Resource resource();

        /** {@return the stamp of the message to which this responds} */
        Moment echo();

        Standing standing();

        /** {@return whether this only confirms the {@link Free} whose stamp it echoes} */
        default boolean confirmsFree() {
            return false;
        }
    }

    /**
     * The voter's state, included in every response.
     *
     * @param incarnations the newest known incarnation of each voter, including this one
     * @param floor the highest fencing token base that the voter has granted for the resource, or for any resource that
     *     it no longer tracks
     * @hidden
     */
    record Standing(Map<String, Long> incarnations, long floor) {}

    /**
     * The sender requests the lease, is still waiting for it, or holds it and renews it.
     *
     * @param base the fencing token base for the lease
     * @param held whether the sender already has a majority
     * @param yield whether the sender returns this voter's grant and queues again
     * @hidden
     */
    record Ask(Resource resource, Moment stamp, Ticket ticket, long base, Duration lease, boolean held, boolean yield)
            implements OfRequester {}

    /**
     * The sender no longer holds or requests the lease. If it names a next instance, that instance gets the lease if it
     * requests it soon.
     *
     * @hidden
     */
    record Free(Resource resource, Moment stamp, @Nullable String next) implements OfRequester {}

    /**
     * This voter grants the lease to the sender of the request. {@code echo} is the stamp of that request.
     *
     * @hidden
     */
    record Grant(Resource resource, Moment echo, Standing standing, long base, boolean othersWait) implements OfVoter {}

    /**
     * The sender of the request has been queued.
     *
     * @param remaining the time until the current lease expires, unless it is renewed
     * @param holder the current holder, for display only
     * @param behindEarlier whether an earlier ticket holds the lease or is waiting for it at this voter
     * @hidden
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
     * The requested fencing token base is not above the voter's {@linkplain Standing#floor() floor}. The requester must
     * retry with a higher base and the same ticket.
     *
     * <p>With a floor of 0, which is below every base, this message confirms a {@link Free}.
     *
     * @hidden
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

    /**
     * Another process is waiting with this ticket for a granted lease. If that ticket is earlier and the holder has no
     * majority yet, the holder yields.
     *
     * @hidden
     */
    record Wanted(Resource resource, Moment echo, Standing standing, Ticket head) implements OfVoter {}

    /**
     * A request for the voter's state, sent by a voter that has restarted and lost its own state.
     *
     * @hidden
     */
    record Read(long attempt) implements PeerMessage {}

    /**
     * The leases that a voter knows, sent to a voter that has lost its state.
     *
     * @param standing the voter's state, whose floor is the highest over all resources
     * @param recovering whether this voter is still recovering itself
     * @param coldVector the incarnations recorded at its cold start, in which the voters started without any state;
     *     {@code null} if it had no cold start
     * @param part the zero-based index of this part
     * @param leases the leases that have not expired
     * @hidden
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

        static final int MAX_PARTS = 50_000;
        static final int MAX_LEASES = 500;
        static final int MIN_LEASE_BYTES = 9;
    }

    /**
     * A lease as one voter reports it to another. A lease without an owner excludes all processes. {@code echo} is the
     * stamp of the request that it was granted for.
     *
     * @hidden
     */
    record KnownLease(Resource resource, @Nullable ProcessId owner, Moment echo, Ticket ticket, Duration remaining) {}

    /**
     * The voter rejects the sender's requests. The reason is human-readable; no state depends on it.
     *
     * @hidden
     */
    record Refused(String reason) implements PeerMessage {}
}
