package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.election.ElectionMessage.Answer;
import io.coordination.election.ElectionMessage.Call;
import io.coordination.election.ElectionMessage.Decided;
import io.coordination.election.ElectionMessage.Declined;
import io.coordination.election.ElectionMessage.Resigned;
import io.coordination.election.ElectionMessage.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes election messages in version 1 of the format described in {@code docs/wire.md}. */
final class ElectionWire {

    private static final long MOST = Long.MAX_VALUE;
    private static final int LARGEST_CLOCK = 40 << 10;
    private static final int LEAST_BYTES_OF_A_CANDIDATE = 6;
    private static final int MOST_LOAD = 1_000_000;

    private ElectionWire() {}

    record Envelope(String group, ElectionMessage message) {}

    static Body write(Envelope envelope) {
        Writer to = new Writer();
        to.text(envelope.group(), GroupSettings.LONGEST_NAME);
        ElectionMessage message = envelope.message();
        if (message instanceof Call call) {
            to.kind(0, call.number());
        } else if (message instanceof Answer answer) {
            to.kind(1, answer.number());
            to.priority(answer.priority());
            to.bytes(answer.clock().toBytes());
            to.signed(answer.startedAt());
            to.signed(answer.load());
        } else if (message instanceof Decided decided) {
            to.kind(2, decided.number());
            to.number(decided.candidates().size(), ElectionResult.MOST_CANDIDATES);
            decided.candidates().forEach(to::candidate);
            to.number(decided.ending(), MOST);
        } else if (message instanceof Declined declined) {
            to.kind(3, declined.number());
        } else if (message instanceof Standing standing) {
            to.octet(4);
            to.priority(standing.priority());
            to.octet(standing.seesLeader() ? 1 : 0);
            to.process(standing.leader());
            to.number(standing.term(), MOST);
            to.number(standing.age(), MOST);
        } else if (message instanceof Resigned resigned) {
            to.kind(5, resigned.term());
            to.process(resigned.next());
        }
        return to.body();
    }

    static Envelope read(ProcessId from, Body body) throws MalformedMessageException {
        Reader in = new Reader(from, body);
        try {
            Envelope envelope =
                    new Envelope(GroupSettings.requireName(in.text(GroupSettings.LONGEST_NAME)), in.message());
            in.end();
            return envelope;
        } catch (IllegalArgumentException refused) {
            // Names and node ids are validated on construction
            throw in.malformed(String.valueOf(refused.getMessage()));
        }
    }

    private static final class Writer extends WireWriter {

        void kind(int kind, long number) {
            octet(kind);
            number(number, MOST);
        }

        void priority(@Nullable Integer priority) {
            octet(priority == null ? 0 : 1);
            if (priority != null) {
                signed(priority);
            }
        }

        void process(@Nullable ProcessId process) {
            octet(process == null ? 0 : 1);
            if (process != null) {
                text(process.nodeId(), ProcessId.LONGEST_NODE_ID);
                number(process.incarnation(), MOST);
            }
        }

        void candidate(Candidate candidate) {
            process(candidate.process());
            signed(candidate.priority());
            number(candidate.knowledge(), MOST);
            signed(candidate.startedAt().toEpochMilli());
            signed(candidate.load());
        }
    }

    private static final class Reader extends WireReader {

        private final ProcessId from;

        Reader(ProcessId from, Body body) {
            super(body);
            this.from = from;
        }

        @Override
        protected String source() {
            return "An election message from " + from;
        }

        ElectionMessage message() throws MalformedMessageException {
            return switch (choice(5)) {
                case 0 -> new Call(positive());
                case 1 -> new Answer(positive(), priority(), clock(), signed(), load());
                case 2 -> new Decided(positive(), candidates(), number(MOST));
                case 3 -> new Declined(number(MOST));
                case 4 -> new Standing(priority(), choice(1) == 1, process(), number(MOST), number(MOST));
                default -> new Resigned(positive(), process());
            };
        }

        long positive() throws MalformedMessageException {
            long value = number(MOST);
            if (value == 0) {
                throw malformed("terms and election numbers must be at least 1");
            }
            return value;
        }

        List<Candidate> candidates() throws MalformedMessageException {
            int size = count(ElectionResult.MOST_CANDIDATES, LEAST_BYTES_OF_A_CANDIDATE);
            if (size == 0) {
                throw malformed("an election result must have at least one candidate");
            }
            List<Candidate> candidates = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                ProcessId process = process();
                if (process == null) {
                    throw malformed("a candidate has no process id");
                }
                candidates.add(new Candidate(
                        process, inRange(signed()), number(MOST), Instant.ofEpochMilli(signed()), load()));
            }
            return candidates;
        }

        @Nullable
        ProcessId process() throws MalformedMessageException {
            return choice(1) == 0 ? null : new ProcessId(text(ProcessId.LONGEST_NODE_ID), number(MOST));
        }

        @Nullable
        Integer priority() throws MalformedMessageException {
            return choice(1) == 0 ? null : inRange(signed());
        }

        private int inRange(long priority) throws MalformedMessageException {
            if (Math.abs(priority) > GroupSettings.HIGHEST_PRIORITY || priority == Long.MIN_VALUE) {
                throw malformed("the priority " + priority + " is out of range");
            }
            return (int) priority;
        }

        int load() throws MalformedMessageException {
            long load = signed();
            if (load < -1 || load > MOST_LOAD) {
                throw malformed("the load of " + load + " percent is out of range");
            }
            return (int) load;
        }

        VectorClock clock() throws MalformedMessageException {
            try {
                return VectorClock.fromBytes(bytes(LARGEST_CLOCK));
            } catch (IllegalArgumentException refused) {
                throw malformed("a clock is invalid: " + refused.getMessage());
            }
        }
    }
}
