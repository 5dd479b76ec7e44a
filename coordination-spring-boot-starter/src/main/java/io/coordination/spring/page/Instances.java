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
import io.coordination.spring.actuate.JobsView;
import io.coordination.spring.page.Question.Answer;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Asks instances over the links, and answers them. A body is a number, an octet that is 1 for an answer, and deflated JSON. */
final class Instances {
    private static final Logger log = SanitizingLogger.named("io.coordination.page");
    private static final Destination DESTINATION = new Destination("page");
    private static final int MOST_ROWS = 16;
    private static final int MOST_BYTES = 60 << 10;
    private static final int MOST_JSON = 4 << 20;

    private final @Nullable Channel channel;
    private final PayloadCodec codec;
    private final SnapshotReader own;
    private final @Nullable JobsView jobs;
    private final Actions actions;
    private final Executor looks = Workers.atMost(2, 512, "coordination-page");

    /** Actions have their own threads, as they may block. */
    private final Executor orders = Workers.atMost(2, 8, "coordination-page-action");

    /** Reports of jobs wait for the store, and must delay neither snapshots nor actions. */
    private final Executor jobReports = Workers.atMost(2, 64, "coordination-page-jobs");

    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<Optional<Answer>>> open = new ConcurrentHashMap<>();

    Instances(
            @Nullable Channel channel,
            PayloadCodec codec,
            SnapshotReader own,
            @Nullable JobsView jobs,
            Actions actions) {
        this.channel = channel;
        this.codec = codec;
        this.own = own;
        this.jobs = jobs;
        this.actions = actions;
        if (channel != null) {
            channel.receive(DESTINATION, this::received);
        }
        // Jackson takes long to learn the types, and the first view has one second
        looks.execute(() -> read(write(new Answer(null, null, null)), Answer.class));
    }

    /** The node ids of the instances to ask, this one included. */
    List<String> nodes() {
        return Stream.concat(
                        channel == null
                                ? Stream.empty()
                                : channel.members().stream()
                                        .filter(member -> !SnapshotReader.isNewCopy(member, channel))
                                        .map(Member::node),
                        Stream.of(own.node()))
                .toList();
    }

    /** Returns the answers that come in time. */
    Map<String, Answer> ask(Collection<String> nodes, Question question, Duration patience) {
        Map<String, CompletableFuture<Optional<Answer>>> asked = new HashMap<>();
        byte[] bytes = write(question);
        for (String node : nodes) {
            if (!node.equals(own.node())) {
                long number = numbers.incrementAndGet();
                CompletableFuture<Optional<Answer>> answer = new CompletableFuture<>();
                open.put(number, answer);
                asked.put(
                        node,
                        answer.completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
                                .whenComplete((any, never) -> open.remove(number)));
                if (!send(node, number, 0, bytes)) {
                    answer.complete(Optional.empty());
                }
            }
        }
        Map<String, Answer> answers = new TreeMap<>();
        if (nodes.contains(own.node())) {
            answers.put(own.node(), answer(question, MOST_ROWS));
        }
        asked.forEach((node, answer) -> answer.join().ifPresent(it -> answers.put(node, it)));
        return answers;
    }

    private Answer answer(Question question, int rows) {
        Snapshot.Action action = question.action();
        String job = question.job();
        if (action != null) {
            return new Answer(null, actions.run(action, question.user()), null);
        } else if (job != null) {
            return new Answer(
                    null, null, jobs == null ? null : jobs.summary(job, Question.MAX_JOBS * rows / MOST_ROWS));
        }
        return new Answer(own.read(question, rows), null, null);
    }

    private boolean send(String node, long number, int kind, byte[] bytes) {
        WireWriter to = new WireWriter();
        to.signed(number);
        to.octet(kind);
        to.bytes(bytes);
        return channel != null && channel.send(node, Lane.DATA, DESTINATION, to.body());
    }

    private void received(ProcessId from, Body body) throws MalformedMessageException {
        WireReader reader = new WireReader(body) {};
        long number = reader.signed();
        boolean isAnswer = reader.choice(1) == 1;
        byte[] bytes = reader.bytes(Body.LONGEST);
        CompletableFuture<Optional<Answer>> waiting = open.get(number);
        if (!isAnswer) {
            on(looks, () -> {
                Question question = read(bytes, Question.class);
                on(threadsFor(question), () -> reply(from, number, question));
            });
        } else if (waiting != null) {
            on(looks, () -> waiting.complete(Optional.of(read(bytes, Answer.class))));
        }
    }

    private Executor threadsFor(Question question) {
        if (question.action() != null) {
            return orders;
        }
        return question.job() == null ? Runnable::run : jobReports;
    }

    private void reply(ProcessId to, long number, Question question) {
        byte[] bytes = write(answer(question, MOST_ROWS));
        for (int rows = MOST_ROWS / 2; bytes.length > MOST_BYTES && rows > 0 && question.action() == null; rows /= 2) {
            bytes = write(answer(question, rows));
        }
        boolean unused = send(to.nodeId(), number, 1, bytes);
    }

    private static void on(Executor threads, Runnable task) {
        try {
            threads.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException failure) {
                    log.warn("A request of the page is not answered.", failure);
                }
            });
        } catch (RejectedExecutionException full) {
            log.debug("Too many requests of the page wait. It shows an instance as silent.", full);
        }
    }

    private byte[] write(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var json = new DeflaterOutputStream(bytes)) {
            json.write(codec.write(value));
        } catch (Exception e) {
            throw new IllegalStateException("A message of the page cannot be written.", e);
        }
        return bytes.toByteArray();
    }

    private <T> T read(byte[] bytes, Class<T> type) {
        try (var json = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
            return type.cast(codec.read(json.readNBytes(MOST_JSON), type));
        } catch (Exception e) {
            throw new IllegalArgumentException("A message of the page cannot be read.", e);
        }
    }
}
