package io.coordination.peerjob;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.job.JobStore;
import io.coordination.peerjob.JobMessage.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and decodes job messages; see {@code tests/compatibility/FORMATS.md}. */
final class JobWire {

    static final int MAX_NAME_LENGTH = 4_000;
    static final int MAX_STATE_LENGTH = 32_000;

    /** The bytes available for the jobs in one body. The largest job fits, along with the incarnations of 15 voters. */
    static final int BODY_CAPACITY = 56_000;

    private static final int MAX_VOTERS = 15;
    private static final List<Kind> KINDS = List.of(Kind.values());

    /** The content of one body. A bundle without messages signals to a voter that there are jobs to copy. */
    record Bundle(Map<String, Long> incarnations, List<JobMessage> messages) {}

    private JobWire() {}

    /** Returns an upper bound on the encoded size of a job, including the message fields. */
    static int maximumSize(StoredJob job) {
        return 3 * job.name().length()
                + job.row().state().length()
                + job.history().length()
                + 256;
    }

    /** Encodes a bundle into at least one body. Each body contains all incarnations. */
    static List<Body> write(Bundle bundle) {
        List<Body> bodies = new ArrayList<>();
        WireWriter out = writeHeader(bundle);
        for (JobMessage message : bundle.messages()) {
            int size = message.jobs().stream().mapToInt(JobWire::maximumSize).sum();
            if (out.length() + size > BODY_CAPACITY
                    && out.length() > writeHeader(bundle).length()) {
                bodies.add(out.body());
                out = writeHeader(bundle);
            }
            write(out, message);
        }
        bodies.add(out.body());
        return bodies;
    }

    private static WireWriter writeHeader(Bundle bundle) {
        WireWriter out = new WireWriter();
        out.number(bundle.incarnations().size(), MAX_VOTERS);
        new TreeMap<>(bundle.incarnations()).forEach((voter, incarnation) -> {
            out.text(voter, ProcessId.LONGEST_NODE_ID);
            out.signed(incarnation);
        });
        return out;
    }

    private static void write(WireWriter out, JobMessage message) {
        out.octet(KINDS.indexOf(message.kind()));
        out.signed(message.requester());
        out.signed(message.round());
        out.number(message.jobs().size(), BODY_CAPACITY);
        for (StoredJob job : message.jobs()) {
            out.text(job.name(), MAX_NAME_LENGTH);
            out.signed(job.promised());
            out.signed(job.accepted());
            out.signed(job.row().version());
            out.bytes(job.row().state().getBytes(US_ASCII));
            out.bytes(job.history().getBytes(US_ASCII));
            out.number(job.writes().size(), StoredJob.MAX_WRITES);
            job.writes().forEach(ballot -> out.near(ballot, job.accepted()));
        }
    }

    static Bundle read(Body body) throws MalformedMessageException {
        WireReader in = new WireReader(body) {};
        TreeMap<String, Long> incarnations = new TreeMap<>();
        for (int remaining = in.count(MAX_VOTERS, 1); remaining > 0; remaining--) {
            String voter = in.text(ProcessId.LONGEST_NODE_ID);
            if (incarnations.ceilingKey(voter) != null) {
                throw in.malformed("the voters must be in ascending order");
            }
            incarnations.put(voter, in.signed());
        }
        List<JobMessage> messages = new ArrayList<>();
        while (in.hasMore()) {
            Kind kind = KINDS.get(in.choice(KINDS.size() - 1));
            long requester = in.signed();
            long round = in.signed();
            List<StoredJob> jobs = new ArrayList<>();
            for (int remaining = in.count(BODY_CAPACITY, 1); remaining > 0; remaining--) {
                jobs.add(readJob(in));
            }
            if (kind != Kind.PAGE && jobs.size() != 1) {
                throw in.malformed("a message of the kind " + kind + " must have one job");
            }
            messages.add(new JobMessage(kind, requester, round, jobs));
        }
        return new Bundle(incarnations, messages);
    }

    private static StoredJob readJob(WireReader in) throws MalformedMessageException {
        String name = in.text(MAX_NAME_LENGTH);
        long promised = in.signed();
        long accepted = in.signed();
        JobStore.Row row = new JobStore.Row(in.signed(), readAscii(in, MAX_STATE_LENGTH));
        String history = readAscii(in, JobStore.HISTORY_LENGTH);
        List<Long> writes = new ArrayList<>();
        for (int remaining = in.count(StoredJob.MAX_WRITES, 1); remaining > 0; remaining--) {
            writes.add(in.near(accepted));
        }
        return new StoredJob(name, promised, accepted, row, history, writes);
    }

    private static String readAscii(WireReader in, int maxLength) throws MalformedMessageException {
        String text = new String(in.bytes(maxLength), US_ASCII);
        // Decoding replaces non-ASCII bytes with this character
        if (text.indexOf('\uFFFD') >= 0) {
            throw in.malformed("a state or history must be ASCII");
        }
        return text;
    }
}
