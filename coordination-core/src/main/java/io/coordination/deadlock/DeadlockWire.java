package io.coordination.deadlock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.deadlock.DeadlockMessage.HoldsRequest;
import io.coordination.deadlock.DeadlockMessage.HoldsResponse;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.Holder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The binary encoding of detector messages; see {@code tests/compatibility/FORMATS.md}. */
final class DeadlockWire {

    /** The maximum number of bodies into which a request or response is split. Further entries are omitted. */
    static final int MAX_BODIES = 4;

    private static final int REQUEST = 0;
    private static final int RESPONSE = 1;
    private static final int MAX_HOLDERS = 64;
    private static final int MAX_THREAD_NAME_LENGTH = 128;
    private static final int MAX_ENTRY_BYTES = 60 * 1024;

    private DeadlockWire() {}

    static List<Body> write(HoldsRequest request) {
        return split(request.resources(), DeadlockWire::writeResource, out -> {
            out.octet(REQUEST);
            out.number(request.round(), Long.MAX_VALUE);
        });
    }

    static List<Body> write(HoldsResponse response) {
        return split(response.holds().entrySet(), DeadlockWire::writeHolds, out -> {
            out.octet(RESPONSE);
            out.number(response.round(), Long.MAX_VALUE);
            out.number(response.incarnation(), Long.MAX_VALUE);
        });
    }

    /**
     * Distributes the entries over message bodies. An entry is never split, and is omitted if it is too long. At worst,
     * this hides a deadlock.
     */
    private static <T> List<Body> split(
            Collection<T> entries, BiConsumer<WireWriter, T> write, Consumer<WireWriter> headerWriter) {
        List<WireWriter> bodies = new ArrayList<>();
        for (T entry : entries) {
            WireWriter sizeProbe = new WireWriter(Integer.MAX_VALUE);
            write.accept(sizeProbe, entry);
            if (sizeProbe.length() > MAX_ENTRY_BYTES) {
                continue;
            }
            if (bodies.isEmpty() || bodies.getLast().length() + sizeProbe.length() > Body.LONGEST) {
                if (bodies.size() == MAX_BODIES) {
                    break;
                }
                WireWriter next = new WireWriter();
                headerWriter.accept(next);
                bodies.add(next);
            }
            write.accept(bodies.getLast(), entry);
        }
        return bodies.stream().map(WireWriter::body).toList();
    }

    private static void writeHolds(WireWriter out, Map.Entry<Resource, List<Hold>> entry) {
        writeResource(out, entry.getKey());
        List<Hold> holds = entry.getValue().stream().limit(MAX_HOLDERS).toList();
        out.number(holds.size(), MAX_HOLDERS);
        for (Hold hold : holds) {
            Wait wait = hold.holder();
            out.number(wait.number(), Long.MAX_VALUE);
            out.signed(wait.deadlineMicros());
            out.text(sanitize(wait.caller().thread()), MAX_THREAD_NAME_LENGTH);
            out.number(wait.wanted().size(), LockOptions.MAXIMUM_PERMITS);
            wait.wanted().forEach(wanted -> writeResource(out, wanted));
        }
    }

    /** Truncates the thread name, and replaces unpaired surrogates. */
    private static String sanitize(String thread) {
        String start = thread.substring(0, Math.min(thread.length(), MAX_THREAD_NAME_LENGTH));
        return new String(start.getBytes(UTF_8), UTF_8);
    }

    private static void writeResource(WireWriter out, Resource resource) {
        out.text(resource.name(), Resource.LONGEST);
        out.text(resource.key(), Resource.LONGEST);
    }

    static DeadlockMessage read(ProcessId from, Body body) throws MalformedMessageException {
        Reader in = new Reader(body);
        try {
            return in.choice(RESPONSE) == REQUEST ? in.readRequest() : in.readResponse(from);
        } catch (IllegalArgumentException invalid) {
            throw in.malformed(String.valueOf(invalid.getMessage()));
        }
    }

    private static final class Reader extends WireReader {

        Reader(Body body) {
            super(body);
        }

        HoldsRequest readRequest() throws MalformedMessageException {
            long round = number(Long.MAX_VALUE);
            List<Resource> resources = new ArrayList<>();
            while (hasMore()) {
                resources.add(readResource());
            }
            return new HoldsRequest(round, resources);
        }

        HoldsResponse readResponse(ProcessId from) throws MalformedMessageException {
            long round = number(Long.MAX_VALUE);
            long incarnation = number(Long.MAX_VALUE);
            Map<Resource, List<Hold>> holds = new LinkedHashMap<>();
            while (hasMore()) {
                Resource resource = readResource();
                List<Hold> resourceHolds = new ArrayList<>();
                for (int remaining = count(MAX_HOLDERS, 1); remaining > 0; remaining--) {
                    resourceHolds.add(new Hold(resource, readWait(from)));
                }
                holds.put(resource, resourceHolds);
            }
            return new HoldsResponse(incarnation, round, holds);
        }

        private Wait readWait(ProcessId process) throws MalformedMessageException {
            long number = number(Long.MAX_VALUE);
            long deadline = signed();
            Holder caller = new Holder(process, text(MAX_THREAD_NAME_LENGTH));
            List<Resource> wanted = new ArrayList<>();
            for (int remaining = count(LockOptions.MAXIMUM_PERMITS, 1); remaining > 0; remaining--) {
                wanted.add(readResource());
            }
            return new Wait(caller, number, deadline, wanted);
        }

        private Resource readResource() throws MalformedMessageException {
            return new Resource(text(Resource.LONGEST), text(Resource.LONGEST));
        }
    }
}
