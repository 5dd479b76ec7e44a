package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutWanted;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.Wanted;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the format written by {@link SyncWriter} and rejects any other input. */
final class SyncReader extends WireReader {

    private static final int LEAST_BYTES_OF_A_NUMBER = 2;
    private static final int LEAST_BYTES_OF_PROGRESS = 7;
    private static final int LEAST_BYTES_OF_A_SNAPSHOT = 3;

    /** Most messages refer to the same few processes, so their ids are interned. */
    private static final Seen SEEN = new Seen();

    private final ProcessId from;

    private SyncReader(ProcessId from, Body body) {
        super(body);
        this.from = from;
    }

    private SyncReader(ProcessId from, byte[] bytes) {
        super(bytes);
        this.from = from;
    }

    static SyncMessage read(ProcessId from, Body body) throws MalformedMessageException {
        SyncReader reader = new SyncReader(from, body);
        SyncMessage message = switch (reader.choice(SyncWriter.CUT_PART)) {
            case SyncWriter.PUBLISHED -> reader.published();
            case SyncWriter.DIGEST -> reader.digest();
            case SyncWriter.WANTED -> reader.wanted();
            case SyncWriter.FORGOTTEN -> new Forgotten(reader.process(), reader.positive());
            case SyncWriter.CUT_WANTED -> reader.cutWanted();
            default -> reader.cutPart();
        };
        reader.end();
        return message;
    }

    static Cut readCut(ProcessId from, byte[] bytes) throws MalformedMessageException {
        SyncReader reader = new SyncReader(from, bytes);
        Map<ProcessId, Long> begin = reader.numbers();
        Map<ProcessId, Long> over = reader.numbers();
        Map<ProcessId, Long> delivered = reader.numbers();
        int size = reader.count(Integer.MAX_VALUE, LEAST_BYTES_OF_A_SNAPSHOT);
        SortedMap<String, byte[]> snapshots = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            snapshots.put(reader.text(Topics.LONGEST), reader.bytes(SyncMessage.LARGEST_CUT));
        }
        reader.end();
        return new Cut(begin, over, delivered, snapshots);
    }

    @Override
    protected String source() {
        return "A message from " + from;
    }

    private Published published() throws MalformedMessageException {
        MessageId id = id();
        int size = count(SyncMessage.MOST_PROCESSES, LEAST_BYTES_OF_A_NUMBER);
        List<MessageId> dependencies = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            dependencies.add(id());
        }
        String topic = topic();
        Guarantee guarantee = SyncWriter.GUARANTEES.get(choice(SyncWriter.GUARANTEES.size() - 1));
        return new Published(id, dependencies, topic, body(SyncMessage.LARGEST_PAYLOAD), guarantee);
    }

    private String topic() throws MalformedMessageException {
        String last = SEEN.topic;
        if (skipText(last)) {
            return last;
        }
        String topic = text(Topics.LONGEST);
        try {
            SEEN.topic = Topics.require(topic);
        } catch (IllegalArgumentException refused) {
            throw malformed("invalid topic: " + refused.getMessage());
        }
        return topic;
    }

    private Digest digest() throws MalformedMessageException {
        long to = number(Long.MAX_VALUE);
        long which = number(Long.MAX_VALUE);
        Phase phase = SyncWriter.PHASES.get(choice(SyncWriter.PHASES.size() - 1));
        int size = count(SyncMessage.MOST_PROCESSES, LEAST_BYTES_OF_PROGRESS);
        List<Progress> progress = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            ProcessId process = process();
            Presence presence = SyncWriter.PRESENCES.get(choice(SyncWriter.PRESENCES.size() - 1));
            long delivered = number(Long.MAX_VALUE);
            long known = near(delivered);
            if (known < 0) {
                throw malformed("the message count " + known + " is negative");
            }
            long handled = delivered - number(delivered);
            long deliveredAround = delivered - number(delivered);
            long handledAround = handled - number(handled);
            progress.add(new Progress(process, presence, known, delivered, handled, deliveredAround, handledAround));
        }
        return new Digest(to, which, phase, progress);
    }

    private Wanted wanted() throws MalformedMessageException {
        ProcessId sender = process();
        int size = count(SyncMessage.MOST_RANGES, LEAST_BYTES_OF_A_NUMBER);
        if (size == 0) {
            throw malformed("it requests no messages");
        }
        List<Range> ranges = new ArrayList<>(size);
        long last = 0;
        for (int i = 0; i < size; i++) {
            long first = positive();
            if (first <= last) {
                throw malformed("the requested ranges are not in ascending order");
            }
            last = first + number(Long.MAX_VALUE - first);
            ranges.add(new Range(first, last));
        }
        return new Wanted(sender, ranges);
    }

    private CutWanted cutWanted() throws MalformedMessageException {
        return new CutWanted(signed(), (int) number(SyncMessage.MOST_PARTS), numbers());
    }

    private CutPart cutPart() throws MalformedMessageException {
        long attempt = signed();
        int part = (int) number(SyncMessage.MOST_PARTS);
        int parts = (int) number(SyncMessage.MOST_PARTS);
        if (part >= parts) {
            throw malformed("the part number " + part + " is out of range for " + parts + " parts");
        }
        return new CutPart(attempt, part, parts, Body.of(bytes(SyncMessage.LARGEST_PART)));
    }

    private Map<ProcessId, Long> numbers() throws MalformedMessageException {
        int size = count(Integer.MAX_VALUE, LEAST_BYTES_OF_A_NUMBER);
        SortedMap<ProcessId, Long> numbers = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            ProcessId process = process();
            if (!numbers.isEmpty() && process.compareTo(numbers.lastKey()) <= 0) {
                throw malformed("its processes are not in ascending order");
            }
            numbers.put(process, number(Long.MAX_VALUE));
        }
        return numbers;
    }

    private MessageId id() throws MalformedMessageException {
        return new MessageId(process(), positive());
    }

    private long positive() throws MalformedMessageException {
        long value = number(Long.MAX_VALUE);
        if (value == 0) {
            throw malformed("message numbers must start at 1");
        }
        return value;
    }

    private ProcessId process() throws MalformedMessageException {
        if (choice(SyncWriter.OTHER) == SyncWriter.SENDER) {
            return from;
        }
        ProcessId process;
        try {
            process = SEEN.same(text(ProcessId.LONGEST_NODE_ID), number(Long.MAX_VALUE));
        } catch (IllegalArgumentException refused) {
            throw malformed("invalid node id: " + refused.getMessage());
        }
        if (process.equals(from)) {
            throw malformed("it encodes its sender in full instead of by reference");
        }
        return process;
    }

    /**
     * Caches the most recently read processes and topic. No locking is needed, because the values are immutable and a
     * lost entry is simply recreated.
     */
    private static final class Seen {

        private static final int PLACES = 4_096;

        private final @Nullable ProcessId[] processes = new ProcessId[PLACES];

        private String topic = "topic";

        ProcessId same(String node, long incarnation) {
            int place = (31 * node.hashCode() + Long.hashCode(incarnation)) & PLACES - 1;
            ProcessId seen = processes[place];
            if (seen == null
                    || seen.incarnation() != incarnation
                    || !seen.nodeId().equals(node)) {
                seen = new ProcessId(node, incarnation);
                processes[place] = seen;
            }
            return seen;
        }
    }
}
