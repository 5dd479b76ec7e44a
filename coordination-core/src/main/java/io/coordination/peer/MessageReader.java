package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.KnownLease;
import io.coordination.peer.PeerMessage.Queued;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.Standing;
import io.coordination.peer.PeerMessage.State;
import io.coordination.peer.PeerMessage.Wanted;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads lease messages. Accepts exactly the messages that a {@link MessageWriter} can write, and rejects all others.
 * The fields are described in {@link PeerMessage}.
 */
final class MessageReader extends WireReader {

    private static final int MIN_INCARNATION_BYTES = 3;

    private final ProcessId from;

    MessageReader(ProcessId from, Body body) {
        super(body);
        this.from = from;
    }

    @Override
    protected String source() {
        return "A lease message from " + from;
    }

    /** @param kind one of {@link PeerWire#KINDS} */
    PeerMessage readMessage(Class<? extends PeerMessage> kind) throws MalformedMessageException {
        if (kind == Ask.class) {
            return readAsk();
        } else if (kind == Free.class) {
            return new Free(readResource(), readMoment(), choice(1) == 0 ? null : readNodeId());
        } else if (kind == Read.class) {
            return new Read(number(Long.MAX_VALUE));
        } else if (kind == State.class) {
            return readState();
        } else if (kind == Refused.class) {
            return new Refused(text(MessageWriter.MAX_REASON_LENGTH));
        }
        Resource resource = readResource();
        Moment requestTimestamp = readMoment();
        Standing standing = readStanding(requestTimestamp.micros());
        if (kind == Grant.class) {
            return new Grant(resource, requestTimestamp, standing, readTokenBase(standing.floor()), choice(1) != 0);
        } else if (kind == Queued.class) {
            return new Queued(
                    resource, requestTimestamp, standing, readDuration(), readOptionalProcess(), choice(1) != 0);
        } else if (kind == Wanted.class) {
            return new Wanted(resource, requestTimestamp, standing, readTicket(requestTimestamp, null));
        }
        return new Stale(resource, requestTimestamp, standing);
    }

    private Ask readAsk() throws MalformedMessageException {
        Resource resource = readResource();
        Moment timestamp = readMoment();
        Ticket ticket = new Ticket(near(timestamp.micros()), from);
        long tokenBase = readTokenBase(ticket.micros());
        Duration lease = readDuration();
        int flags = choice(3);
        return new Ask(resource, timestamp, ticket, tokenBase, lease, (flags & 1) != 0, (flags & 2) != 0);
    }

    private State readState() throws MalformedMessageException {
        long attempt = number(Long.MAX_VALUE);
        Standing standing = readStanding(0);
        int flags = choice(3);
        Map<String, Long> coldVector = (flags & 2) == 0 ? null : readIncarnations();
        int parts = (int) number(State.MAX_PARTS);
        int part = (int) number(parts - 1L);
        int count = count(State.MAX_LEASES, State.MIN_LEASE_BYTES);
        List<KnownLease> leases = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Resource resource = readResource();
            ProcessId owner = readOptionalProcess();
            Moment requestTimestamp = readMoment();
            leases.add(new KnownLease(
                    resource, owner, requestTimestamp, readTicket(requestTimestamp, owner), readDuration()));
        }
        return new State(attempt, standing, (flags & 1) != 0, coldVector, part, parts, List.copyOf(leases));
    }

    // ---- values

    private Resource readResource() throws MalformedMessageException {
        return new Resource(text(Resource.LONGEST), text(Resource.LONGEST));
    }

    private Moment readMoment() throws MalformedMessageException {
        return new Moment(number(Long.MAX_VALUE), signed());
    }

    private Duration readDuration() throws MalformedMessageException {
        return Duration.ofNanos(number(MessageWriter.MAX_DURATION.toNanos()));
    }

    private long readTokenBase(long reference) throws MalformedMessageException {
        long tokenBase = near(reference);
        if (tokenBase < 0 || tokenBase > MessageWriter.MAX_BASE) {
            throw malformed("the base " + tokenBase + " is out of range for a token");
        }
        return tokenBase;
    }

    private Ticket readTicket(Moment requestTimestamp, @Nullable ProcessId previous) throws MalformedMessageException {
        return new Ticket(
                near(requestTimestamp.micros()), readProcess(choice(MessageWriter.SAME_AS_PREVIOUS), previous));
    }

    private @Nullable ProcessId readOptionalProcess() throws MalformedMessageException {
        int tag = choice(MessageWriter.FULL_ID);
        return tag == MessageWriter.NONE ? null : readProcess(tag, null);
    }

    private ProcessId readProcess(int tag, @Nullable ProcessId previous) throws MalformedMessageException {
        if (tag == MessageWriter.SENDER) {
            return from;
        }
        if (tag == MessageWriter.SAME_AS_PREVIOUS && previous != null && !previous.equals(from)) {
            return previous;
        }
        if (tag != MessageWriter.FULL_ID) {
            throw malformed("a process is missing");
        }
        ProcessId process = new ProcessId(text(ProcessId.LONGEST_NODE_ID), number(Long.MAX_VALUE));
        if (process.equals(from) || process.equals(previous)) {
            throw malformed("a process id is written in full instead of as a reference");
        }
        return process;
    }

    private String readNodeId() throws MalformedMessageException {
        return new ProcessId(text(ProcessId.LONGEST_NODE_ID), 0).nodeId();
    }

    private Map<String, Long> readIncarnations() throws MalformedMessageException {
        int count = count(PeerGroup.MAX_VOTERS, MIN_INCARNATION_BYTES);
        SortedMap<String, Long> incarnations = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            String node = readNodeId();
            if (!incarnations.isEmpty() && incarnations.lastKey().compareTo(node) >= 0) {
                throw malformed("the node ids are not sorted");
            }
            incarnations.put(node, number(Long.MAX_VALUE));
        }
        return Collections.unmodifiableMap(incarnations);
    }

    private Standing readStanding(long reference) throws MalformedMessageException {
        return new Standing(readIncarnations(), readTokenBase(reference));
    }
}
