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

/** Encodes and decodes job messages; see {@code docs/wire.md}. */
final class JobWire {

    static final int LONGEST_NAME = 4_000;
    static final int LONGEST_STATE = 32_000;

    /** The bytes available for the jobs in one body. The largest job fits, along with the incarnations of 15 voters. */
    static final int ROOM = 56_000;

    private static final int MAXIMUM_VOTERS = 15;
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

    /** Returns at least one body. Each body contains all incarnations. */
    static List<Body> write(Bundle bundle) {
        List<Body> bodies = new ArrayList<>();
        WireWriter out = begin(bundle);
        for (JobMessage message : bundle.messages()) {
            int size = message.jobs().stream().mapToInt(JobWire::maximumSize).sum();
            if (out.length() + size > ROOM && out.length() > begin(bundle).length()) {
                bodies.add(out.body());
                out = begin(bundle);
            }
            write(out, message);
        }
        bodies.add(out.body());
        return bodies;
    }

    private static WireWriter begin(Bundle bundle) {
        WireWriter out = new WireWriter();
        out.number(bundle.incarnations().size(), MAXIMUM_VOTERS);
        new TreeMap<>(bundle.incarnations()).forEach((voter, incarnation) -> {
            out.text(voter, ProcessId.LONGEST_NODE_ID);
            out.signed(incarnation);
        });
        return out;
    }

    private static void write(WireWriter out, JobMessage message) {
        out.octet(KINDS.indexOf(message.kind()));
        out.signed(message.asker());
        out.signed(message.round());
        out.number(message.jobs().size(), ROOM);
        for (StoredJob job : message.jobs()) {
            out.text(job.name(), LONGEST_NAME);
            out.signed(job.promised());
            out.signed(job.accepted());
            out.signed(job.row().version());
            out.bytes(job.row().state().getBytes(US_ASCII));
            out.bytes(job.history().getBytes(US_ASCII));
            out.number(job.writes().size(), StoredJob.MAXIMUM_WRITES);
            job.writes().forEach(ballot -> out.near(ballot, job.accepted()));
        }
    }

    static Bundle read(Body body) throws MalformedMessageException {
        WireReader in = new WireReader(body) {};
        TreeMap<String, Long> incarnations = new TreeMap<>();
        for (int left = in.count(MAXIMUM_VOTERS, 1); left > 0; left--) {
            String voter = in.text(ProcessId.LONGEST_NODE_ID);
            if (incarnations.ceilingKey(voter) != null) {
                throw in.malformed("the voters must be in ascending order");
            }
            incarnations.put(voter, in.signed());
        }
        List<JobMessage> messages = new ArrayList<>();
        while (in.hasMore()) {
            Kind kind = KINDS.get(in.choice(KINDS.size() - 1));
            long asker = in.signed();
            long round = in.signed();
            List<StoredJob> jobs = new ArrayList<>();
            for (int left = in.count(ROOM, 1); left > 0; left--) {
                jobs.add(job(in));
            }
            if (kind != Kind.PAGE && jobs.size() != 1) {
                throw in.malformed("a message of the kind " + kind + " must have one job");
            }
            messages.add(new JobMessage(kind, asker, round, jobs));
        }
        return new Bundle(incarnations, messages);
    }

    private static StoredJob job(WireReader in) throws MalformedMessageException {
        String name = in.text(LONGEST_NAME);
        long promised = in.signed();
        long accepted = in.signed();
        JobStore.Row row = new JobStore.Row(in.signed(), ascii(in, LONGEST_STATE));
        String history = ascii(in, JobStore.HISTORY_LENGTH);
        List<Long> writes = new ArrayList<>();
        for (int left = in.count(StoredJob.MAXIMUM_WRITES, 1); left > 0; left--) {
            writes.add(in.near(accepted));
        }
        return new StoredJob(name, promised, accepted, row, history, writes);
    }

    private static String ascii(WireReader in, int longest) throws MalformedMessageException {
        String text = new String(in.bytes(longest), US_ASCII);
        // Decoding replaces non-ASCII bytes with this character
        if (text.indexOf('\uFFFD') >= 0) {
            throw in.malformed("a state or history must be ASCII");
        }
        return text;
    }
}
