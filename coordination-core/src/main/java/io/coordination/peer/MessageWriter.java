package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.channel.WireWriter;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.OfVoter;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.peer.PeerMessage.State;
import io.coordination.peer.PeerMessage.Wanted;
import io.coordination.runtime.internal.Bounds;
import io.coordination.time.Moment;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the lease messages of one process in version 1 of the format, as specified in {@code tests/compatibility/FORMATS.md}. The fields
 * are described in {@link PeerMessage}.
 */
final class MessageWriter extends WireWriter {

    /** The tag for an absent process id. Allowed only where the process id is optional. */
    static final int NONE = 0;

    static final int SENDER = 1;

    /** The tag for a process id that is written in full. */
    static final int FULL_ID = 2;

    /** The tag that repeats the preceding process id. Allowed only where a process id precedes it. */
    static final int SAME_AS_PREVIOUS = 3;

    /** The maximum fencing token base. A larger base would not leave enough token values for handovers. */
    static final long MAX_BASE = Long.MAX_VALUE / FencingToken.BLOCK;

    /** About 73 years, which does not overflow when added to a reading of a monotonic clock. */
    static final Duration MAX_DURATION = Duration.ofNanos(1L << 61);

    /**
     * The maximum length of a rejection reason, which exceeds the longest description of a group. A longer reason is
     * truncated.
     */
    static final int MAX_REASON_LENGTH = 4_096;

    private static final String ELLIPSIS = "...";

    private final ProcessId from;

    MessageWriter(ProcessId from) {
        this.from = from;
    }

    void writeMessage(PeerMessage message) {
        switch (message) {
            case Ask ask -> {
                writeResource(ask.resource());
                writeMoment(ask.stamp());
                writeOwnTicket(ask.ticket(), ask.stamp());
                // Both values were read from the same clock when the acquisition began.
                writeTokenBase(ask.base(), ask.ticket().micros());
                writeDuration(ask.lease());
                writeFlags(ask.held(), ask.yield());
            }
            case Free free -> {
                writeResource(free.resource());
                writeMoment(free.stamp());
                writeFlags(free.next() != null, false);
                if (free.next() != null) {
                    text(free.next(), ProcessId.LONGEST_NODE_ID);
                }
            }
            case OfVoter voterResponse -> writeVoterResponse(voterResponse);
            case Read read -> number(read.attempt(), Long.MAX_VALUE);
            case State state -> writeState(state);
            case Refused refused -> text(sanitize(refused.reason()), MAX_REASON_LENGTH);
        }
    }

    private void writeVoterResponse(OfVoter voterResponse) {
        writeResource(voterResponse.resource());
        writeMoment(voterResponse.echo());
        writeStanding(voterResponse.standing(), voterResponse.echo().micros());
        switch (voterResponse) {
            case Grant grant -> {
                // The token base usually equals the voter's floor, so it is encoded relative to the floor.
                writeTokenBase(grant.base(), grant.standing().floor());
                writeFlags(grant.othersWait(), false);
            }
            case Queued queued -> {
                writeDuration(queued.remaining());
                writeProcess(queued.holder(), null);
                writeFlags(queued.behindEarlier(), false);
            }
            case Wanted wanted -> writeTicket(wanted.head(), wanted.echo(), null);
            default -> {}
        }
    }

    private void writeState(State state) {
        number(state.attempt(), Long.MAX_VALUE);
        writeStanding(state.standing(), 0);
        writeFlags(state.recovering(), state.coldVector() != null);
        if (state.coldVector() != null) {
            writeIncarnations(state.coldVector());
        }
        number(state.parts(), State.MAX_PARTS);
        number(state.part(), state.parts() - 1L);
        number(state.leases().size(), State.MAX_LEASES);
        state.leases().forEach(this::writeKnownLease);
    }

    void writeKnownLease(KnownLease lease) {
        writeResource(lease.resource());
        writeProcess(lease.owner(), null);
        writeMoment(lease.echo());
        writeTicket(lease.ticket(), lease.echo(), lease.owner());
        writeDuration(lease.remaining());
    }

    // ---- values

    private void writeFlags(boolean firstFlag, boolean secondFlag) {
        octet((firstFlag ? 1 : 0) | (secondFlag ? 2 : 0));
    }

    private void writeResource(Resource resource) {
        text(resource.name(), Resource.LONGEST);
        text(resource.key(), Resource.LONGEST);
    }

    private void writeMoment(Moment moment) {
        number(moment.nanos(), Long.MAX_VALUE);
        signed(moment.micros());
    }

    private void writeDuration(Duration duration) {
        Bounds.requireBetween("A duration to be sent", duration, Duration.ZERO, MAX_DURATION);
        number(duration.toNanos(), Long.MAX_VALUE);
    }

    private void writeTokenBase(long tokenBase, long reference) {
        if (tokenBase < 0 || tokenBase > MAX_BASE) {
            throw new IllegalArgumentException(
                    "The base " + tokenBase + " is out of range for a token, and cannot be sent.");
        }
        near(tokenBase, reference);
    }

    /**
     * Writes an optional process id.
     *
     * @param previous the process id that was written immediately before, if any
     */
    private void writeProcess(@Nullable ProcessId process, @Nullable ProcessId previous) {
        if (process == null) {
            octet(NONE);
        } else if (process.equals(from)) {
            octet(SENDER);
        } else if (process.equals(previous)) {
            octet(SAME_AS_PREVIOUS);
        } else {
            octet(FULL_ID);
            text(process.nodeId(), ProcessId.LONGEST_NODE_ID);
            number(process.incarnation(), Long.MAX_VALUE);
        }
    }

    /** Writes a ticket of the sender itself. No process makes requests on behalf of another. */
    private void writeOwnTicket(Ticket ticket, Moment timestamp) {
        if (!ticket.owner().equals(from)) {
            throw new IllegalArgumentException(
                    from + " must not send a request with a ticket of " + ticket.owner() + ".");
        }
        near(ticket.micros(), timestamp.micros());
    }

    private void writeTicket(Ticket ticket, Moment requestTimestamp, @Nullable ProcessId previous) {
        near(ticket.micros(), requestTimestamp.micros());
        writeProcess(ticket.owner(), previous);
    }

    /** Writes the incarnations sorted by node id, so that the encoding is unique. */
    private void writeIncarnations(Map<String, Long> incarnations) {
        number(incarnations.size(), PeerGroup.MAX_VOTERS);
        new TreeMap<>(incarnations).forEach((node, incarnation) -> {
            text(node, ProcessId.LONGEST_NODE_ID);
            number(incarnation, Long.MAX_VALUE);
        });
    }

    private void writeStanding(Standing standing, long reference) {
        writeIncarnations(standing.incarnations());
        writeTokenBase(standing.floor(), reference);
    }

    /** Truncates a reason and replaces its unpaired surrogates, because it may quote arbitrary text. */
    private static String sanitize(String reason) {
        String truncated = reason.length() <= MAX_REASON_LENGTH
                ? reason
                : reason.substring(0, MAX_REASON_LENGTH - ELLIPSIS.length()) + ELLIPSIS;
        // Encoding replaces each unpaired surrogate with a question mark
        return new String(truncated.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
