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

    /**
     * Reads a message.
     *
     * @param kind one of {@link PeerWire#KINDS}
     */
    PeerMessage message(Class<? extends PeerMessage> kind) throws MalformedMessageException {
        if (kind == Ask.class) {
            return ask();
        } else if (kind == Free.class) {
            return new Free(
                    resource(),
                    moment(),
                    choice(1) == 0
                            ? null
                            : process(text(ProcessId.LONGEST_NODE_ID), 0).nodeId());
        } else if (kind == Read.class) {
            return new Read(number(Long.MAX_VALUE));
        } else if (kind == State.class) {
            return state();
        } else if (kind == Refused.class) {
            return new Refused(text(MessageWriter.MAX_REASON_LENGTH));
        }
        Resource resource = resource();
        Moment echo = moment();
        Standing standing = standing(echo.micros());
        if (kind == Grant.class) {
            return new Grant(resource, echo, standing, base(standing.floor()), choice(1) != 0);
        } else if (kind == Queued.class) {
            return new Queued(resource, echo, standing, duration(), optionalProcess(), choice(1) != 0);
        } else if (kind == Wanted.class) {
            return new Wanted(resource, echo, standing, ticket(echo, null));
        }
        return new Stale(resource, echo, standing);
    }

    private Ask ask() throws MalformedMessageException {
        Resource resource = resource();
        Moment stamp = moment();
        Ticket ticket = new Ticket(near(stamp.micros()), from);
        long base = base(ticket.micros());
        Duration lease = duration();
        int flags = choice(3);
        return new Ask(resource, stamp, ticket, base, lease, (flags & 1) != 0, (flags & 2) != 0);
    }

    private State state() throws MalformedMessageException {
        long attempt = number(Long.MAX_VALUE);
        Standing standing = standing(0);
        int flags = choice(3);
        Map<String, Long> coldVector = (flags & 2) == 0 ? null : incarnations();
        int parts = (int) number(State.MAX_PARTS);
        int part = (int) number(parts - 1L);
        int count = count(State.MAX_LEASES, State.MIN_LEASE_BYTES);
        List<KnownLease> leases = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Resource resource = resource();
            ProcessId owner = optionalProcess();
            Moment echo = moment();
            leases.add(new KnownLease(resource, owner, echo, ticket(echo, owner), duration()));
        }
        return new State(attempt, standing, (flags & 1) != 0, coldVector, part, parts, List.copyOf(leases));
    }

    // ---- values

    private Resource resource() throws MalformedMessageException {
        String name = text(Resource.LONGEST);
        String key = text(Resource.LONGEST);
        try {
            return new Resource(name, key);
        } catch (IllegalArgumentException invalid) {
            throw malformed("its resource is invalid: " + invalid.getMessage());
        }
    }

    private Moment moment() throws MalformedMessageException {
        return new Moment(number(Long.MAX_VALUE), signed());
    }

    private Duration duration() throws MalformedMessageException {
        return Duration.ofNanos(number(MessageWriter.MAX_DURATION.toNanos()));
    }

    private long base(long reference) throws MalformedMessageException {
        long base = near(reference);
        if (base < 0 || base > MessageWriter.MAX_BASE) {
            throw malformed("the base " + base + " is out of range for a token");
        }
        return base;
    }

    private Ticket ticket(Moment echo, @Nullable ProcessId previous) throws MalformedMessageException {
        return new Ticket(near(echo.micros()), process(choice(MessageWriter.SAME_AS_PREVIOUS), previous));
    }

    private @Nullable ProcessId optionalProcess() throws MalformedMessageException {
        int tag = choice(MessageWriter.FULL_ID);
        return tag == MessageWriter.NONE ? null : process(tag, null);
    }

    private ProcessId process(int tag, @Nullable ProcessId previous) throws MalformedMessageException {
        if (tag == MessageWriter.SENDER) {
            return from;
        }
        if (tag == MessageWriter.SAME_AS_PREVIOUS && previous != null && !previous.equals(from)) {
            return previous;
        }
        if (tag != MessageWriter.FULL_ID) {
            throw malformed("a process is missing");
        }
        ProcessId process = process(text(ProcessId.LONGEST_NODE_ID), number(Long.MAX_VALUE));
        if (process.equals(from) || process.equals(previous)) {
            throw malformed("a process id is written in full instead of as a reference");
        }
        return process;
    }

    private ProcessId process(String node, long incarnation) throws MalformedMessageException {
        try {
            return new ProcessId(node, incarnation);
        } catch (IllegalArgumentException invalid) {
            throw malformed("a node id is invalid: " + invalid.getMessage());
        }
    }

    private Map<String, Long> incarnations() throws MalformedMessageException {
        int count = count(PeerGroup.MAX_VOTERS, MIN_INCARNATION_BYTES);
        SortedMap<String, Long> incarnations = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            String node = process(text(ProcessId.LONGEST_NODE_ID), 0).nodeId();
            if (!incarnations.isEmpty() && incarnations.lastKey().compareTo(node) >= 0) {
                throw malformed("the node ids are not sorted");
            }
            incarnations.put(node, number(Long.MAX_VALUE));
        }
        return Collections.unmodifiableMap(incarnations);
    }

    private Standing standing(long reference) throws MalformedMessageException {
        return new Standing(incarnations(), base(reference));
    }
}
