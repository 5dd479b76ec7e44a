package io.coordination.cache.internal;

import io.coordination.ProcessId;
import io.coordination.cache.internal.CacheMessage.Confirmation;
import io.coordination.cache.internal.CacheMessage.Notice;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.MalformedMessageException;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Stepper;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Runs the {@link EvictionProtocol} on the links. Thread-safe and non-blocking. */
final class EvictionExchange {

    private static final Logger log = SanitizingLogger.named("io.coordination.cache");

    /** @param node the linked instance from which the notice came */
    private record Reply(String node, Confirmation confirmation) {}

    private record Received(
            Evictions evictions,
            Evictions blocked,
            List<Reply> replies,
            long pauseDeadline,
            @Nullable CompletableFuture<Boolean> joined) {}

    private final IncomingEvictions incoming;
    private final TimeSource time;
    private final Stepper stepper;
    private final SerialTask receiver;
    private volatile @Nullable CacheLinks links;
    private volatile List<String> members = List.of();
    private volatile @Nullable String problem;
    private final AtomicLong currentUntil = new AtomicLong();

    /** Used only by the receiver. */
    private CompletableFuture<?> overtakenWrites = CompletableFuture.completedFuture(true);

    // Guarded by the stepper
    private final EvictionProtocol protocol;
    private final Map<Long, CompletableFuture<Boolean>> confirmations = new HashMap<>();
    private final Map<ProcessId, Reply> replies = new LinkedHashMap<>();
    private CompletableFuture<Boolean> joined = new CompletableFuture<>();
    private final WarningLimit warning = new WarningLimit();

    EvictionExchange(
            long settings, IncomingEvictions incoming, TimeSource time, Scheduler scheduler, Executor workers) {
        this.incoming = incoming;
        this.time = time;
        this.protocol = new EvictionProtocol(settings, new Effects());
        this.receiver = new SerialTask("Evicting cache entries", this::applyIncoming, workers, time, scheduler);
        this.stepper = new Stepper(time, scheduler, now -> advance(time.now()));
    }

    void connect(CacheLinks value) {
        links = value;
        Channel channel = value.channel();
        if (channel != null) {
            channel.receive(CacheLinks.DESTINATION, this::onMessage);
            channel.watch(change -> afterReadingMembers(now -> protocol.sendSoon()));
        }
    }

    private CacheLinks links() {
        return Objects.requireNonNull(links);
    }

    /** The result completes when this process has joined the others. */
    CompletableFuture<?> start() {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        afterReadingMembers(now -> {
            joined = result;
            protocol.start(links().self(), now);
        });
        return result;
    }

    /** See {@link EvictionProtocol#stop}. */
    CompletableFuture<?> stop(boolean isComplete) {
        return stepper.take(now -> confirmationOf(protocol.stop(isComplete, now)));
    }

    void publish(Evictions evictions) {
        stepper.act(now -> {
            protocol.publish(evictions);
            if (protocol.hasLeftOthers() && warning.once()) {
                stepper.afterwards(
                        () -> log.warn(
                                "A cache was changed after the application context had stopped, so the other instances keep their entries. If data has changed, change it earlier, such as on ContextClosedEvent."));
            }
        });
    }

    /** The result completes when no other instance will store a value from before the evictions. */
    CompletableFuture<?> publishAndConfirm(Evictions evictions) {
        return stepper.take(now -> {
            protocol.publish(evictions);
            return confirmationOf(protocol.requestConfirmation(now));
        });
    }

    /** From the next notice on, no other instance stores the entries, until the caller runs the result. */
    Runnable block(Evictions entries) {
        stepper.act(now -> protocol.block(entries));
        return () -> stepper.act(now -> protocol.unblock(entries, now));
    }

    private CompletableFuture<?> confirmationOf(long sequence) {
        return confirmations.computeIfAbsent(sequence, key -> new CompletableFuture<>());
    }

    @Nullable
    String problem() {
        return problem;
    }

    boolean mayOverlookInstance() {
        return stepper.take(now -> protocol.sources.mayOverlookInstance());
    }

    /** Returns false after a pause, until the caches have been cleared. Takes no lock. */
    boolean isCurrent() {
        return time.nanos() < currentUntil.get();
    }

    private long advance(Moment now) {
        long due = protocol.advance(now);
        if (protocol.hasIncoming()) {
            stepper.afterwards(receiver::request);
        }
        String current = protocol.sources.problem();
        if (current != null && problem == null) {
            stepper.afterwards(() -> log.warn("This instance clears its caches every 5 s. {}", current));
        } else if (current == null && problem != null) {
            stepper.afterwards(
                    () -> log.info("This instance receives the cache evictions of all known instances again."));
        }
        problem = current;
        return due;
    }

    private void afterReadingMembers(LongConsumer step) {
        stepper.act(now -> stepper.afterwards(() -> readMembersAndRun(step)));
    }

    /** Must run as an effect, so that an older list cannot replace a newer one. */
    private void readMembersAndRun(LongConsumer step) {
        members = links().members();
        boolean isComplete = links().knowsAllMembers().getAsBoolean();
        stepper.act(now -> {
            protocol.sources.onMembers(members, isComplete, now);
            step.accept(now);
        });
    }

    private void onMessage(ProcessId from, Body body) throws MalformedMessageException {
        CacheMessage message = CacheMessage.read(body);
        if (links().isWorker(from.nodeId())) {
            forwardToWorkers(message);
        }
        if (message instanceof Notice notice) {
            stepper.act(now -> {
                protocol.onNotice(notice, now);
                stepper.afterwards(receiver::request);
                if (notice.wantsConfirmation()) {
                    Reply reply = new Reply(
                            from.nodeId(), new Confirmation(links().self(), notice.origin(), notice.sequence()));
                    replies.merge(
                            notice.origin(),
                            reply,
                            (earlier, later) -> earlier.confirmation.sequence() > notice.sequence() ? earlier : later);
                }
            });
        } else if (message instanceof Confirmation confirmation
                && confirmation.target().equals(links().self())) {
            stepper.act(now -> protocol.sources.onConfirmation(confirmation.origin(), confirmation.sequence()));
        }
    }

    /** Workers have no links to each other. */
    private void forwardToWorkers(CacheMessage message) {
        Body body = message.toBody();
        List<String> targets = message instanceof Confirmation confirmation
                ? List.of(confirmation.target().nodeId())
                : members;
        for (String node : targets) {
            if (links().isWorker(node) && !node.equals(message.origin().nodeId())) {
                links().send(node, body);
            }
        }
    }

    private void applyIncoming() {
        Received received = stepper.take(now -> {
            List<Reply> due = List.copyOf(replies.values());
            replies.clear();
            return new Received(
                    protocol.takeIncoming(),
                    protocol.sources.blocked(),
                    due,
                    protocol.sources.pauseDeadline(),
                    protocol.hasJoined() ? joined : null);
        });
        CompletableFuture<?> undone = incoming.apply(received.evictions, received.blocked);
        currentUntil.accumulateAndGet(received.pauseDeadline, Math::max);
        if (received.joined != null) {
            received.joined.complete(true);
        }
        if (!undone.isDone()) {
            overtakenWrites = CompletableFuture.allOf(overtakenWrites, undone);
        }
        for (Reply reply : received.replies) {
            var unused = overtakenWrites.thenRun(() -> links().send(reply.node, reply.confirmation.toBody()));
        }
    }

    private final class Effects implements EvictionProtocol.Effects {

        @Override
        public void broadcast(Notice notice) {
            stepper.afterwards(() -> {
                Body body = notice.toBody();
                members.forEach(node -> links().send(node, body));
            });
        }

        @Override
        public void confirmed(long sequence) {
            CompletableFuture<Boolean> future = Objects.requireNonNull(confirmations.remove(sequence));
            stepper.afterwards(() -> future.complete(true));
        }

        @Override
        public void joined() {
            stepper.afterwards(receiver::request);
        }

        @Override
        public void checked() {
            stepper.afterwards(receiver::request);
            stepper.afterwards(() -> readMembersAndRun(now -> {}));
        }
    }
}
