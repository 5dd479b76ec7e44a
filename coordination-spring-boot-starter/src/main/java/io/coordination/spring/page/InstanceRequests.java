package io.coordination.spring.page;

import io.coordination.ProcessId;
import io.coordination.causal.PayloadCodec;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Delays;
import io.coordination.spring.actuate.JobsView;
import io.coordination.spring.internal.link.TooOldInstances;
import io.coordination.spring.page.Request.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends the dashboard's requests to other instances over the links, and handles their requests. A message body
 * consists of a request number, a byte that is 1 for a response, and deflated JSON.
 */
final class InstanceRequests {
    private static final Logger log = SanitizingLogger.named("io.coordination.page");
    private static final Destination DESTINATION = new Destination("page");
    private static final int MAX_ROWS = 16;
    private static final int MAX_BYTES = 60 << 10;
    private static final int MAX_JSON_BYTES = 4 << 20;

    private static final int REQUEST = 0;
    private static final int RESPONSE = 1;

    private final @Nullable Channel channel;
    private final PayloadCodec codec;
    private final SnapshotReader snapshotReader;
    private final @Nullable JobsView jobs;
    private final Actions actions;
    private final Executor snapshotExecutor = Workers.atMost(2, 512, "coordination-page");

    /** Actions have their own threads because they may block. */
    private final Executor actionExecutor = Workers.atMost(2, 8, "coordination-page-action");

    /** Job reports have their own threads because they wait for the store and must not delay snapshots or actions. */
    private final Executor jobExecutor = Workers.atMost(2, 64, "coordination-page-jobs");

    private final AtomicLong requestNumbers = new AtomicLong();
    private final Map<Long, CompletableFuture<Optional<Response>>> pending = new ConcurrentHashMap<>();

    InstanceRequests(
            @Nullable Channel channel,
            PayloadCodec codec,
            SnapshotReader snapshotReader,
            @Nullable JobsView jobs,
            Actions actions) {
        this.channel = channel;
        this.codec = codec;
        this.snapshotReader = snapshotReader;
        this.jobs = jobs;
        this.actions = actions;
        if (channel != null) {
            channel.receive(DESTINATION, this::onMessage);
        }
        // Warm up Jackson, because even the first dashboard view must finish within a second
        snapshotExecutor.execute(() -> {
            deserialize(serialize(Request.forJobs("")), Request.class);
            deserialize(serialize(new Response(null, null, null)), Response.class);
        });
    }

    /** Returns the node ids of the instances to query, including this instance. */
    List<String> nodes() {
        return Stream.concat(
                        channel == null
                                ? Stream.empty()
                                : channel.members().stream()
                                        .filter(member -> !SnapshotReader.isNewInstance(member, channel))
                                        .map(Member::node),
                        Stream.of(snapshotReader.node()))
                .toList();
    }

    /** Sends the request to the given instances and returns the responses that arrive in time. */
    Map<String, Response> send(Collection<String> nodes, Request request, Duration timeout) {
        Map<String, CompletableFuture<Optional<Response>>> futures = new HashMap<>();
        byte[] bytes = serialize(request);
        // Their responses would lack fields
        List<String> tooOld = TooOldInstances.of(channel);
        for (String node : nodes) {
            if (!node.equals(snapshotReader.node()) && !tooOld.contains(node)) {
                long number = requestNumbers.incrementAndGet();
                CompletableFuture<Optional<Response>> response = new CompletableFuture<>();
                pending.put(number, response);
                futures.put(
                        node,
                        Delays.completeOnTimeout(response, Optional.empty(), timeout)
                                .whenComplete((result, error) -> pending.remove(number)));
                if (!transmit(node, number, REQUEST, bytes)) {
                    response.complete(Optional.empty());
                }
            }
        }
        Map<String, Response> responses = new TreeMap<>();
        if (nodes.contains(snapshotReader.node())) {
            responses.put(snapshotReader.node(), handle(request, MAX_ROWS));
        }
        futures.forEach((node, response) -> response.join().ifPresent(value -> responses.put(node, value)));
        return responses;
    }

    private Response handle(Request request, int maxRows) {
        Snapshot.Action action = request.action();
        String job = request.job();
        if (action != null) {
            return new Response(null, actions.run(action, request.user()), null);
        } else if (job != null) {
            return new Response(
                    null, null, jobs == null ? null : jobs.summary(job, Request.MAX_JOBS * maxRows / MAX_ROWS));
        }
        return new Response(snapshotReader.read(request, maxRows), null, null);
    }

    private boolean transmit(String node, long number, int kind, byte[] bytes) {
        WireWriter writer = new WireWriter();
        writer.signed(number);
        writer.octet(kind);
        writer.bytes(bytes);
        return channel != null && channel.send(node, Lane.DATA, DESTINATION, writer.body());
    }

    private void onMessage(ProcessId from, Body body) throws MalformedMessageException {
        WireReader reader = new WireReader(body);
        long number = reader.signed();
        boolean isResponse = reader.choice(RESPONSE) == RESPONSE;
        byte[] bytes = reader.bytes(Body.LONGEST);
        CompletableFuture<Optional<Response>> pendingResponse = pending.get(number);
        if (!isResponse) {
            submit(snapshotExecutor, () -> {
                Request request = deserialize(bytes, Request.class);
                submit(executorFor(request), () -> reply(from, number, request));
            });
        } else if (pendingResponse != null) {
            submit(snapshotExecutor, () -> pendingResponse.complete(Optional.of(deserialize(bytes, Response.class))));
        }
    }

    private Executor executorFor(Request request) {
        if (request.action() != null) {
            return actionExecutor;
        }
        return request.job() == null ? Runnable::run : jobExecutor;
    }

    private void reply(ProcessId requester, long number, Request request) {
        byte[] bytes = serialize(handle(request, MAX_ROWS));
        for (int maxRows = MAX_ROWS / 2;
                bytes.length > MAX_BYTES && maxRows > 0 && request.action() == null;
                maxRows /= 2) {
            bytes = serialize(handle(request, maxRows));
        }
        transmit(requester.nodeId(), number, RESPONSE, bytes);
    }

    private static void submit(Executor executor, Runnable task) {
        try {
            executor.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException failure) {
                    log.warn("A request from the dashboard of another instance failed.", failure);
                }
            });
        } catch (RejectedExecutionException rejected) {
            log.debug(
                    "Too many dashboard requests are queued, so one is dropped. The dashboard shows an instance as not responding.",
                    rejected);
        }
    }

    private byte[] serialize(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var json = new DeflaterOutputStream(bytes)) {
            json.write(codec.write(value));
        } catch (Exception e) {
            throw new IllegalStateException("A message of the dashboard cannot be written.", e);
        }
        return bytes.toByteArray();
    }

    private <T> T deserialize(byte[] bytes, Class<T> type) {
        try (var json = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
            return type.cast(codec.read(json.readNBytes(MAX_JSON_BYTES), type));
        } catch (Exception e) {
            throw new IllegalArgumentException("A message of the dashboard cannot be read.", e);
        }
    }
}
