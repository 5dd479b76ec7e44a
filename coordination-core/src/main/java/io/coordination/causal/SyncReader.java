package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutRequest;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.Range;
import io.coordination.causal.SyncMessage.ResendRequest;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.work.internal.Headers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the format written by {@link SyncWriter} and rejects any other input. */
final class SyncReader extends WireReader {

    private static final int MIN_NUMBER_BYTES = 2;
    private static final int MIN_PROGRESS_BYTES = 7;
    private static final int MIN_SNAPSHOT_BYTES = 3;

    /** Most messages refer to the same few processes, so their ids are interned. */
    private static final InternCache CACHE = new InternCache();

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
        SyncMessage message = switch (reader.choice(SyncWriter.PUBLISHED_WITH_HEADERS)) {
            case SyncWriter.PUBLISHED -> reader.readPublished();
            case SyncWriter.DIGEST -> reader.readDigest();
            case SyncWriter.RESEND_REQUEST -> reader.readResendRequest();
            case SyncWriter.FORGOTTEN -> new Forgotten(reader.readProcess(), reader.readMessageNumber());
            case SyncWriter.CUT_REQUEST -> reader.readCutRequest();
            case SyncWriter.CUT_PART -> reader.readCutPart();
            case SyncWriter.PUBLISHED_WITH_HEADERS -> reader.readPublished().withHeaders(Headers.readFrom(reader));
            default -> throw reader.malformed("its kind is unknown");
        };
        reader.end();
        return message;
    }

    static Cut readCut(ProcessId from, byte[] bytes) throws MalformedMessageException {
        SyncReader reader = new SyncReader(from, bytes);
        Map<ProcessId, Long> begin = reader.readProcessNumbers();
        Map<ProcessId, Long> terminated = reader.readProcessNumbers();
        Map<ProcessId, Long> delivered = reader.readProcessNumbers();
        int size = reader.count(Integer.MAX_VALUE, MIN_SNAPSHOT_BYTES);
        SortedMap<String, byte[]> snapshots = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            snapshots.put(reader.text(Topics.MAX_LENGTH), reader.bytes(SyncMessage.MAX_CUT_BYTES));
        }
        reader.end();
        return new Cut(begin, terminated, delivered, snapshots);
    }

    @Override
    protected String source() {
        return "A message from " + from;
    }

    private Published readPublished() throws MalformedMessageException {
        MessageId messageId = readMessageId();
        int size = count(SyncMessage.MAX_PROCESSES, MIN_NUMBER_BYTES);
        List<MessageId> dependencies = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            dependencies.add(readMessageId());
        }
        String topic = readTopic();
        Guarantee guarantee = SyncWriter.GUARANTEES.get(choice(SyncWriter.GUARANTEES.size() - 1));
        return new Published(messageId, dependencies, topic, body(SyncMessage.MAX_PAYLOAD_BYTES), guarantee);
    }

    private String readTopic() throws MalformedMessageException {
        String lastTopic = CACHE.topic;
        if (skipText(lastTopic)) {
            return lastTopic;
        }
        String topic = text(Topics.MAX_LENGTH);
        try {
            CACHE.topic = Topics.requireValidName(topic);
        } catch (IllegalArgumentException invalid) {
            throw malformed("invalid topic: " + invalid.getMessage());
        }
        return topic;
    }

    private Digest readDigest() throws MalformedMessageException {
        long to = number(Long.MAX_VALUE);
        long digestNumber = number(Long.MAX_VALUE);
        Phase phase = SyncWriter.PHASES.get(choice(SyncWriter.PHASES.size() - 1));
        int size = count(SyncMessage.MAX_PROCESSES, MIN_PROGRESS_BYTES);
        List<Progress> progress = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            ProcessId process = readProcess();
            Presence presence = SyncWriter.PRESENCES.get(choice(SyncWriter.PRESENCES.size() - 1));
            long delivered = number(Long.MAX_VALUE);
            long known = near(delivered);
            if (known < 0) {
                throw malformed("the message count " + known + " is negative");
            }
            long handled = delivered - number(delivered);
            long minDelivered = delivered - number(delivered);
            long minHandled = handled - number(handled);
            progress.add(new Progress(process, presence, known, delivered, handled, minDelivered, minHandled));
        }
        return new Digest(to, digestNumber, phase, progress);
    }

    private ResendRequest readResendRequest() throws MalformedMessageException {
        ProcessId sender = readProcess();
        int size = count(SyncMessage.MAX_RANGES, MIN_NUMBER_BYTES);
        if (size == 0) {
            throw malformed("it requests no messages");
        }
        List<Range> ranges = new ArrayList<>(size);
        long last = 0;
        for (int i = 0; i < size; i++) {
            long first = readMessageNumber();
            if (first <= last) {
                throw malformed("the requested ranges are not in ascending order");
            }
            last = first + number(Long.MAX_VALUE - first);
            ranges.add(new Range(first, last));
        }
        return new ResendRequest(sender, ranges);
    }

    private CutRequest readCutRequest() throws MalformedMessageException {
        return new CutRequest(signed(), (int) number(SyncMessage.MAX_PARTS), readProcessNumbers());
    }

    private CutPart readCutPart() throws MalformedMessageException {
        long attempt = signed();
        int part = (int) number(SyncMessage.MAX_PARTS);
        int parts = (int) number(SyncMessage.MAX_PARTS);
        if (part >= parts) {
            throw malformed("the part number " + part + " is out of range for " + parts + " parts");
        }
        return new CutPart(attempt, part, parts, Body.of(bytes(SyncMessage.MAX_PART_BYTES)));
    }

    private Map<ProcessId, Long> readProcessNumbers() throws MalformedMessageException {
        int size = count(Integer.MAX_VALUE, MIN_NUMBER_BYTES);
        SortedMap<ProcessId, Long> numbers = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            ProcessId process = readProcess();
            if (!numbers.isEmpty() && process.compareTo(numbers.lastKey()) <= 0) {
                throw malformed("its processes are not in ascending order");
            }
            numbers.put(process, number(Long.MAX_VALUE));
        }
        return numbers;
    }

    private MessageId readMessageId() throws MalformedMessageException {
        return new MessageId(readProcess(), readMessageNumber());
    }

    private long readMessageNumber() throws MalformedMessageException {
        long value = number(Long.MAX_VALUE);
        if (value == 0) {
            throw malformed("message numbers must start at 1");
        }
        return value;
    }

    private ProcessId readProcess() throws MalformedMessageException {
        if (choice(SyncWriter.OTHER) == SyncWriter.SENDER) {
            return from;
        }
        ProcessId process;
        try {
            process = CACHE.intern(text(ProcessId.LONGEST_NODE_ID), number(Long.MAX_VALUE));
        } catch (IllegalArgumentException invalid) {
            throw malformed("invalid node id: " + invalid.getMessage());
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
    private static final class InternCache {

        private static final int SLOTS = 4_096;

        private final @Nullable ProcessId[] processes = new ProcessId[SLOTS];

        private String topic = "topic";

        ProcessId intern(String node, long incarnation) {
            int slot = (31 * node.hashCode() + Long.hashCode(incarnation)) & SLOTS - 1;
            ProcessId cached = processes[slot];
            if (cached == null
                    || cached.incarnation() != incarnation
                    || !cached.nodeId().equals(node)) {
                cached = new ProcessId(node, incarnation);
                processes[slot] = cached;
            }
            return cached;
        }
    }
}
