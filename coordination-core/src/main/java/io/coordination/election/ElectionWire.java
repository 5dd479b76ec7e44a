package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.election.ElectionMessage.Call;
import io.coordination.election.ElectionMessage.CallResponse;
import io.coordination.election.ElectionMessage.Decided;
import io.coordination.election.ElectionMessage.Declined;
import io.coordination.election.ElectionMessage.LeaderReport;
import io.coordination.election.ElectionMessage.Resigned;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes election messages in version 1 of the format described in {@code docs/wire.md}. */
final class ElectionWire {

    private static final long MAX_NUMBER = Long.MAX_VALUE;
    private static final int MAX_CLOCK_BYTES = 40 << 10;
    private static final int MIN_CANDIDATE_BYTES = 6;
    private static final int MAX_LOAD = 1_000_000;

    private ElectionWire() {}

    record Envelope(String group, ElectionMessage message) {}

    static Body write(Envelope envelope) {
        Writer writer = new Writer();
        writer.text(envelope.group(), GroupSettings.MAX_NAME_LENGTH);
        ElectionMessage message = envelope.message();
        if (message instanceof Call call) {
            writer.kind(0, call.number());
        } else if (message instanceof CallResponse response) {
            writer.kind(1, response.number());
            writer.priority(response.priority());
            writer.bytes(response.clock().toBytes());
            writer.signed(response.startedAt());
            writer.signed(response.load());
        } else if (message instanceof Decided decided) {
            writer.kind(2, decided.number());
            writer.number(decided.candidates().size(), ElectionResult.MOST_CANDIDATES);
            decided.candidates().forEach(writer::candidate);
            writer.number(decided.endedTerm(), MAX_NUMBER);
        } else if (message instanceof Declined declined) {
            writer.kind(3, declined.number());
        } else if (message instanceof LeaderReport report) {
            writer.octet(4);
            writer.priority(report.priority());
            writer.octet(report.canReachLeader() ? 1 : 0);
            writer.process(report.leader());
            writer.number(report.term(), MAX_NUMBER);
            writer.number(report.ageMillis(), MAX_NUMBER);
        } else if (message instanceof Resigned resigned) {
            writer.kind(5, resigned.term());
            writer.process(resigned.next());
        }
        return writer.body();
    }

    static Envelope read(ProcessId from, Body body) throws MalformedMessageException {
        Reader reader = new Reader(from, body);
        try {
            Envelope envelope = new Envelope(
                    GroupSettings.requireName(reader.text(GroupSettings.MAX_NAME_LENGTH)), reader.message());
            reader.end();
            return envelope;
        } catch (IllegalArgumentException invalid) {
            // Names and node ids are validated on construction
            throw reader.malformed(String.valueOf(invalid.getMessage()));
        }
    }

    private static final class Writer extends WireWriter {

        void kind(int kind, long number) {
            octet(kind);
            number(number, MAX_NUMBER);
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
                number(process.incarnation(), MAX_NUMBER);
            }
        }

        void candidate(Candidate candidate) {
            process(candidate.process());
            signed(candidate.priority());
            number(candidate.knowledge(), MAX_NUMBER);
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
                case 0 -> new Call(readPositive());
                case 1 -> new CallResponse(readPositive(), priority(), clock(), signed(), load());
                case 2 -> new Decided(readPositive(), candidates(), number(MAX_NUMBER));
                case 3 -> new Declined(number(MAX_NUMBER));
                case 4 ->
                    new LeaderReport(priority(), choice(1) == 1, process(), number(MAX_NUMBER), number(MAX_NUMBER));
                default -> new Resigned(readPositive(), process());
            };
        }

        long readPositive() throws MalformedMessageException {
            long value = number(MAX_NUMBER);
            if (value == 0) {
                throw malformed("terms and election numbers must be at least 1");
            }
            return value;
        }

        List<Candidate> candidates() throws MalformedMessageException {
            int size = count(ElectionResult.MOST_CANDIDATES, MIN_CANDIDATE_BYTES);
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
                        process,
                        requireValidPriority(signed()),
                        number(MAX_NUMBER),
                        Instant.ofEpochMilli(signed()),
                        load()));
            }
            return candidates;
        }

        @Nullable
        ProcessId process() throws MalformedMessageException {
            return choice(1) == 0 ? null : new ProcessId(text(ProcessId.LONGEST_NODE_ID), number(MAX_NUMBER));
        }

        @Nullable
        Integer priority() throws MalformedMessageException {
            return choice(1) == 0 ? null : requireValidPriority(signed());
        }

        private int requireValidPriority(long priority) throws MalformedMessageException {
            if (Math.abs(priority) > GroupSettings.HIGHEST_PRIORITY || priority == Long.MIN_VALUE) {
                throw malformed("the priority " + priority + " is out of range");
            }
            return (int) priority;
        }

        int load() throws MalformedMessageException {
            long load = signed();
            if (load < -1 || load > MAX_LOAD) {
                throw malformed("the load of " + load + " percent is out of range");
            }
            return (int) load;
        }

        VectorClock clock() throws MalformedMessageException {
            try {
                return VectorClock.fromBytes(bytes(MAX_CLOCK_BYTES));
            } catch (IllegalArgumentException invalid) {
                throw malformed("a clock is invalid: " + invalid.getMessage());
            }
        }
    }
}
