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

/** Encodes and decodes election messages in version 1 of the format described in {@code tests/compatibility/FORMATS.md}. */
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
        switch (message) {
            case Call call -> writer.writeHeader(0, call.number());
            case CallResponse response -> {
                writer.writeHeader(1, response.number());
                writer.writePriority(response.priority());
                writer.bytes(response.clock().toBytes());
                writer.signed(response.startedAt());
                writer.signed(response.load());
            }
            case Decided decided -> {
                writer.writeHeader(2, decided.number());
                writer.number(decided.candidates().size(), ElectionResult.MOST_CANDIDATES);
                decided.candidates().forEach(writer::writeCandidate);
                writer.number(decided.endedTerm(), MAX_NUMBER);
            }
            case Declined declined -> writer.writeHeader(3, declined.number());
            case LeaderReport report -> {
                writer.octet(4);
                writer.writePriority(report.priority());
                writer.octet(report.canReachLeader() ? 1 : 0);
                writer.writeProcess(report.leader());
                writer.number(report.term(), MAX_NUMBER);
                writer.number(report.ageMillis(), MAX_NUMBER);
            }
            case Resigned resigned -> {
                writer.writeHeader(5, resigned.term());
                writer.writeProcess(resigned.next());
            }
        }
        return writer.body();
    }

    static Envelope read(ProcessId from, Body body) throws MalformedMessageException {
        Reader reader = new Reader(from, body);
        try {
            Envelope envelope = new Envelope(
                    GroupSettings.requireName(reader.text(GroupSettings.MAX_NAME_LENGTH)), reader.readMessage());
            reader.end();
            return envelope;
        } catch (IllegalArgumentException invalid) {
            // Names and node ids are validated on construction
            throw reader.malformed(String.valueOf(invalid.getMessage()));
        }
    }

    private static final class Writer extends WireWriter {

        void writeHeader(int kind, long number) {
            octet(kind);
            number(number, MAX_NUMBER);
        }

        void writePriority(@Nullable Integer priority) {
            octet(priority == null ? 0 : 1);
            if (priority != null) {
                signed(priority);
            }
        }

        void writeProcess(@Nullable ProcessId process) {
            octet(process == null ? 0 : 1);
            if (process != null) {
                text(process.nodeId(), ProcessId.LONGEST_NODE_ID);
                number(process.incarnation(), MAX_NUMBER);
            }
        }

        void writeCandidate(Candidate candidate) {
            writeProcess(candidate.process());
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

        ElectionMessage readMessage() throws MalformedMessageException {
            return switch (choice(5)) {
                case 0 -> new Call(readPositive());
                case 1 -> new CallResponse(readPositive(), readPriority(), readClock(), signed(), readLoad());
                case 2 -> new Decided(readPositive(), readCandidates(), number(MAX_NUMBER));
                case 3 -> new Declined(number(MAX_NUMBER));
                case 4 ->
                    new LeaderReport(
                            readPriority(), choice(1) == 1, readProcess(), number(MAX_NUMBER), number(MAX_NUMBER));
                default -> new Resigned(readPositive(), readProcess());
            };
        }

        long readPositive() throws MalformedMessageException {
            long value = number(MAX_NUMBER);
            if (value == 0) {
                throw malformed("terms and election numbers must be at least 1");
            }
            return value;
        }

        List<Candidate> readCandidates() throws MalformedMessageException {
            int size = count(ElectionResult.MOST_CANDIDATES, MIN_CANDIDATE_BYTES);
            if (size == 0) {
                throw malformed("an election result must have at least one candidate");
            }
            List<Candidate> candidates = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                ProcessId process = readProcess();
                if (process == null) {
                    throw malformed("a candidate has no process id");
                }
                int priority = requireValidPriority(signed());
                long knowledge = number(MAX_NUMBER);
                candidates.add(new Candidate(process, priority, knowledge, Instant.ofEpochMilli(signed()), readLoad()));
            }
            return candidates;
        }

        @Nullable
        ProcessId readProcess() throws MalformedMessageException {
            return choice(1) == 0 ? null : new ProcessId(text(ProcessId.LONGEST_NODE_ID), number(MAX_NUMBER));
        }

        @Nullable
        Integer readPriority() throws MalformedMessageException {
            return choice(1) == 0 ? null : requireValidPriority(signed());
        }

        private int requireValidPriority(long priority) throws MalformedMessageException {
            if (Math.abs(priority) > GroupSettings.HIGHEST_PRIORITY || priority == Long.MIN_VALUE) {
                throw malformed("the priority " + priority + " is out of range");
            }
            return (int) priority;
        }

        int readLoad() throws MalformedMessageException {
            long load = signed();
            if (load < -1 || load > MAX_LOAD) {
                throw malformed("the load of " + load + " percent is out of range");
            }
            return (int) load;
        }

        VectorClock readClock() throws MalformedMessageException {
            try {
                return VectorClock.fromBytes(bytes(MAX_CLOCK_BYTES));
            } catch (IllegalArgumentException invalid) {
                throw malformed("a clock is invalid: " + invalid.getMessage());
            }
        }
    }
}
