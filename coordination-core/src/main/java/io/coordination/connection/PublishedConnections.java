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
import io.coordination.connection.KnownConnections.ReceivedReport;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Observers;
import io.coordination.runtime.Stepper;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.time.Alarm;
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

/** Runs the {@link KnownConnections} state machine, sends its reports as causal messages, and notifies the watchers. */
final class PublishedConnections implements ConnectionStateSynchronizer {

    static final String TOPIC = "coordination.connections";

    private static final PublishOptions WITHOUT_WAITING =
            PublishOptions.defaults().withWaitAtMost(Duration.ZERO).withConfirmWithin(Duration.ZERO);
    private static final long SHUTDOWN_TIMEOUT_MILLIS = 1_000;

    private final ProcessId self;
    private final CrossInstanceSynchronizer messages;
    private final StateManagers managers;
    private final @Nullable Channel channel;
    private final Executor workers;
    private final Stepper stepper;
    private final List<Consumer<? super ConnectionStatus>> watchers = new CopyOnWriteArrayList<>();

    // Accessed only within stepper steps
    private final Map<String, AtomicStateManager<ConnectionState, ?>> localConnections = new TreeMap<>();
    private final KnownConnections known = new KnownConnections(new Effects());
    private boolean isStarted;
    private boolean isClosed;

    PublishedConnections(ConnectionsBuilder builder) {
        self = builder.self;
        messages = builder.messages;
        managers = builder.managers;
        channel = builder.channel;
        workers = builder.workers;
        stepper = new Stepper(builder.time, builder.scheduler, now -> isStarted ? known.tick(now) : Alarm.NEVER);
    }

    @Override
    public <E> AtomicStateManager<ConnectionState, E> register(
            String name, StateDefinition<ConnectionState, E> definition) {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("A connection name must not be blank or contain control characters.");
        }
        AtomicStateManager<ConnectionState, E> machine = managers.start(definition, name);
        stepper.act(now -> {
            if (localConnections.containsKey(name)) {
                throw new IllegalArgumentException(
                        "A connection named \"" + name + "\" already exists. Use a different name.");
            }
            if (localConnections.size() >= KnownConnections.MAX_CONNECTIONS) {
                throw new IllegalArgumentException("There are already " + KnownConnections.MAX_CONNECTIONS
                        + " connections, which is the maximum.");
            }
            localConnections.put(name, machine);
        });
        // The state machine calls this before its next transition, so versions arrive in order
        Object unused = machine.watch((before, state) -> {
            Report report = new Report(self, name, machine.version(), state);
            stepper.act(now -> known.changed(report, now));
        });
        return machine;
    }

    private final class Effects implements KnownConnections.Callbacks {

        @Override
        public void received(ReceivedReport received) {
            stepper.afterwards(() -> {
                ConnectionStatus status = status(received, received.receivedAt());
                new Observers<Consumer<? super ConnectionStatus>>(watchers).tell(watcher -> watcher.accept(status));
            });
        }

        @Override
        public void publish(Report report) {
            stepper.afterwards(() -> {
                try {
                    Object unused = messages.publish(TOPIC, body(report.toText()), WITHOUT_WAITING);
                } catch (MessageRefusedException refused) {
                    stepper.act(now -> known.refused(report, now));
                }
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
            stepper.act(now -> known.receive(report, now));
        }
    }

    /** Transfers all reports to an instance that starts later. */
    private final class Transfer implements StateTransfer<Body> {

        @Override
        public Body snapshot() {
            return stepper.take(now -> body(Report.toText(
                    known.all().stream().map(ReceivedReport::report).toList())));
        }

        @Override
        public void restore(Body state) {
            List<Report> reports = Report.parseAll(text(state));
            stepper.act(now -> reports.forEach(report -> known.receive(report, now)));
        }
    }

    @Override
    public void start() {
        boolean isFirst = stepper.take(now -> {
            boolean shouldStart = !isStarted && !isClosed;
            isStarted |= shouldStart;
            return shouldStart;
        });
        if (!isFirst) {
            return;
        }
        Object unused = messages.subscribe(
                Subscriber.of(TOPIC, Body.class, this::received).withTransfer(Body.class, new Transfer()));
        if (channel != null) {
            AtomicStateManager<ConnectionState, Void> links = register(INSTANCES);
            Object unusedWatch = channel.watch(change -> workers.execute(() -> updateLinkState(links)));
            workers.execute(() -> updateLinkState(links));
        }
    }

    /**
     * Updates the state of the {@link #INSTANCES} connection. Loops, because the links may have changed again in the
     * meantime.
     */
    private void updateLinkState(AtomicStateManager<ConnectionState, Void> links) {
        try {
            ConnectionState next = next(links.state());
            while (next != null && links.transitionTo(next).isDone()) {
                next = next(links.state());
            }
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
    }

    private @Nullable ConnectionState next(ConnectionState state) {
        return state.nextStateForLinks(members(), channel != null && channel.discovers());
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
                // Instances that have left permanently are no longer members
                known.retain(nodes);
            }
            return known.all().stream()
                    .map(received -> status(received, now))
                    .sorted(Comparator.comparing(status -> !status.owner().equals(self)))
                    .toList();
        });
    }

    private ConnectionStatus status(ReceivedReport received, long now) {
        Report report = received.report();
        boolean isSuspected = !report.owner().equals(self)
                && members().stream().noneMatch(member -> report.owner().equals(member.linked()));
        return new ConnectionStatus(
                report.owner(),
                report.name(),
                report.state(),
                report.version(),
                Duration.ofNanos(now - received.receivedAt()),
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
            return wasClosed ? List.of() : List.copyOf(localConnections.values());
        });
        CompletableFuture<?>[] closed = closing.stream()
                .map(machine -> machine.transitionToAsync(ConnectionState.CLOSED))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(closed).get(SHUTDOWN_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        } catch (ExecutionException | TimeoutException ex) {
            // The other instances will then mark this connection as suspected
        }
        stepper.close();
    }
}
