package io.coordination.connection;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.StateTransfer;
import io.coordination.causal.Subscriber;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.connection.KnownConnections.Heard;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Observers;
import io.coordination.runtime.Stepper;
import io.coordination.runtime.SystemScheduler;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Publishes the latest state of each own connection as a causal message. */
final class PublishedConnections implements ConnectionStateSynchronizer {

    static final String TOPIC = "coordination.connections";

    private static final PublishOptions AT_ONCE = PublishOptions.defaults().withWaitAtMost(Duration.ZERO);
    private static final long TRIES_AGAIN = Duration.ofSeconds(1).toNanos();
    private static final long FAREWELL_MILLIS = 1_000;

    private final ProcessId self;
    private final CrossInstanceSynchronizer messages;
    private final StateManagers managers;
    private final @Nullable Channel channel;
    private final Executor workers;
    private final @Nullable Scheduler ownScheduler;
    private final Stepper stepper;
    private final List<Consumer<? super ConnectionStatus>> watchers = new CopyOnWriteArrayList<>();

    // Only used in steps
    private final Map<String, AtomicStateManager<ConnectionState, ?>> own = new TreeMap<>();
    private final KnownConnections known = new KnownConnections();

    /** The latest report of each own connection that has to be published. */
    private final Map<String, Report> unpublished = new TreeMap<>();

    private long publishAt = Alarm.NEVER;
    private boolean isStarted;
    private boolean isClosed;

    PublishedConnections(ConnectionsBuilder from) {
        self = from.self;
        messages = from.messages;
        managers = from.managers;
        channel = from.channel;
        workers = from.workers;
        Scheduler scheduler = from.scheduler != null ? from.scheduler : new SystemScheduler(from.time);
        ownScheduler = from.scheduler != null ? null : scheduler;
        stepper = new Stepper(from.time, scheduler, this::settle);
    }

    @Override
    public <E> AtomicStateManager<ConnectionState, E> register(
            String name, StateDefinition<ConnectionState, E> definition) {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("A connection has a name without control characters.");
        }
        AtomicStateManager<ConnectionState, E> machine = managers.start(definition, name);
        stepper.act(now -> {
            if (own.containsKey(name)) {
                throw new IllegalArgumentException(
                        "There is a connection \"" + name + "\" already. Give this one another name.");
            }
            if (own.size() >= KnownConnections.MOST_NAMES) {
                throw new IllegalArgumentException(
                        "There are " + KnownConnections.MOST_NAMES + " connections, which is all there may be.");
            }
            own.put(name, machine);
        });
        // The machine calls this before its next transition, so the versions come in their order
        Object unused = machine.watch((before, state) -> {
            Report report = new Report(self, name, machine.version(), state);
            stepper.act(now -> {
                hear(report, now);
                unpublished.put(name, report);
                publishAt = now;
            });
        });
        return machine;
    }

    private void hear(Report report, long now) {
        Heard heard = known.hear(report, now);
        if (heard != null) {
            stepper.afterwards(() -> {
                ConnectionStatus status = status(heard, now);
                new Observers<Consumer<? super ConnectionStatus>>(watchers).tell(watcher -> watcher.accept(status));
            });
        }
    }

    private long settle(long now) {
        if (isStarted && publishAt <= now) {
            publishAt = Alarm.NEVER;
            List<Report> reports = List.copyOf(unpublished.values());
            unpublished.clear();
            reports.forEach(report -> stepper.afterwards(() -> publish(report)));
        }
        return isStarted ? publishAt : Alarm.NEVER;
    }

    private void publish(Report report) {
        try {
            Object unused = messages.publish(TOPIC, body(report.toText()), AT_ONCE);
        } catch (MessageRefusedException later) {
            // A later report of this connection replaces this one
            stepper.act(now -> {
                unpublished.putIfAbsent(report.name(), report);
                publishAt = Math.min(publishAt, now + TRIES_AGAIN);
            });
        }
    }

    private static Body body(String text) {
        return Body.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(Body body) {
        return new String(body.bytes(), StandardCharsets.UTF_8);
    }

    private void received(ReceivedMessage<Body> message) {
        Report report = Report.parse(text(message.payload()));
        if (report.owner().equals(message.id().sender())) {
            stepper.act(now -> hear(report, now));
        }
    }

    /** Gives all reports to an instance that starts later. */
    private final class Transfer implements StateTransfer<Body> {

        @Override
        public Body snapshot() {
            return stepper.take(now ->
                    body(Report.toText(known.all().stream().map(Heard::report).toList())));
        }

        @Override
        public void restore(Body state) {
            List<Report> reports = Report.parseAll(text(state));
            stepper.act(now -> reports.forEach(report -> hear(report, now)));
        }
    }

    @Override
    public void start() {
        boolean isFirst = stepper.take(now -> {
            boolean wasNew = !isStarted && !isClosed;
            isStarted |= wasNew;
            return wasNew;
        });
        if (!isFirst) {
            return;
        }
        Object unused = messages.subscribe(
                Subscriber.of(TOPIC, Body.class, this::received).withTransfer(Body.class, new Transfer()));
        if (channel != null) {
            AtomicStateManager<ConnectionState, Void> links = register(INSTANCES);
            Object unusedToo = channel.watch(change -> workers.execute(() -> follow(links)));
            workers.execute(() -> follow(links));
        }
    }

    /** Repeats, as the links may have changed again meanwhile. */
    private void follow(AtomicStateManager<ConnectionState, Void> links) {
        try {
            ConnectionState next = next(links.state());
            while (next != null && links.transitionTo(next).isDone()) {
                next = next(links.state());
            }
        } catch (InterruptedException stopped) {
            InterruptibleThread.interruptAgain();
        }
    }

    /** {@return the state to go to; null if the present one is right} */
    private @Nullable ConnectionState next(ConnectionState state) {

        boolean isHopeless = members().stream().allMatch(member -> member.state() == MemberState.GONE);
        // The only copy of an application lacks no link
        boolean isLinked = members().stream().anyMatch(member -> member.state() == MemberState.UP)
                || isHopeless && channel != null && channel.discovers();
        ConnectionState withoutLink = isHopeless ? ConnectionState.FAILED : null;
        return switch (state) {
            case DISCONNECTED -> ConnectionState.CONNECTING;
            case CONNECTING -> isLinked ? ConnectionState.CONNECTED : null;
            case CONNECTED -> isLinked ? null : ConnectionState.RECONNECTING;
            case RECONNECTING -> isLinked ? ConnectionState.CONNECTED : withoutLink;
            case FAILED -> isLinked ? ConnectionState.CONNECTING : null;
            case CLOSED -> null;
        };
    }

    private List<Member> members() {
        return channel == null ? List.of() : channel.members();
    }

    @Override
    public List<ConnectionStatus> connections() {
        List<String> nodes = new ArrayList<>(List.of(self.nodeId()));
        members().forEach(member -> nodes.add(member.node()));
        return stepper.take(now -> {
            if (channel != null) {
                // Nodes that have gone for good are members no more
                known.retain(nodes);
            }
            return known.all().stream()
                    .map(heard -> status(heard, now))
                    .sorted(Comparator.comparing(status -> !status.owner().equals(self)))
                    .toList();
        });
    }

    private ConnectionStatus status(Heard heard, long now) {
        Report report = heard.report();
        boolean isSuspected = !report.owner().equals(self)
                && members().stream().noneMatch(member -> report.owner().equals(member.linked()));
        return new ConnectionStatus(
                report.owner(),
                report.name(),
                report.state(),
                report.version(),
                Duration.ofNanos(now - heard.at()),
                isSuspected);
    }

    @Override
    public Subscription watch(Consumer<? super ConnectionStatus> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    @Override
    public void close() {
        List<AtomicStateManager<ConnectionState, ?>> closing = stepper.take(now -> {
            boolean wasClosed = isClosed;
            isClosed = true;
            return wasClosed ? List.of() : List.copyOf(own.values());
        });
        CompletableFuture<?>[] closed = closing.stream()
                .map(machine -> machine.transitionToAsync(ConnectionState.CLOSED))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(closed).get(FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        } catch (ExecutionException | TimeoutException late) {
            // The others then suspect this connection
        }
        stepper.close();
        if (ownScheduler != null) {
            ownScheduler.close();
        }
    }
}
