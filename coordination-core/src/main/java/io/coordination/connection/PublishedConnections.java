package io.coordination.connection;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.StateTransfer;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.connection.KnownConnections.ReceivedReport;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Observers;
import io.coordination.runtime.Stepper;
import io.coordination.runtime.internal.Futures;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.time.Alarm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the {@link KnownConnections} state machine, sends its reports as causal messages, and notifies the watchers. */
final class PublishedConnections implements ConnectionStateSynchronizer {

    static final String TOPIC = "coordination.connections";

    private static final PublishOptions NON_BLOCKING_OPTIONS =
            PublishOptions.defaults().withWaitAtMost(Duration.ZERO).withConfirmWithin(Duration.ZERO);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

    private final ProcessId self;
    private final CrossInstanceSynchronizer synchronizer;
    private final StateManagers managers;
    private final @Nullable Channel channel;
    private final Executor workers;
    private final Stepper stepper;

    /** Keeps an update from reporting a state of the links that another update has outdated. */
    private final ReentrantLock linkUpdates = new ReentrantLock();

    private final List<Consumer<? super ConnectionStatus>> watchers = new CopyOnWriteArrayList<>();

    // Accessed only while holding the stepper's lock
    private final Map<String, AtomicStateManager<ConnectionState, ?>> localConnections = new TreeMap<>();
    private final KnownConnections knownConnections;
    private boolean isStarted;
    private boolean isClosed;

    PublishedConnections(ConnectionsBuilder builder) {
        self = builder.localProcess;
        synchronizer = builder.messages;
        managers = builder.managers;
        channel = builder.channel;
        workers = builder.workers;
        knownConnections = new KnownConnections(self.nodeId(), new Effects());
        stepper = new Stepper(
                builder.time, builder.scheduler, now -> isStarted ? knownConnections.tick(now) : Alarm.NEVER);
    }

    @Override
    public <E> AtomicStateManager<ConnectionState, E> register(
            String name, StateDefinition<ConnectionState, E> definition) {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("A connection name must not be blank or contain control characters.");
        }
        AtomicStateManager<ConnectionState, E> stateManager = managers.start(definition, name);
        stepper.act(now -> {
            if (localConnections.containsKey(name)) {
                throw new IllegalArgumentException(
                        "A connection named \"" + name + "\" already exists. Use a different name.");
            }
            if (localConnections.size() >= KnownConnections.MAX_CONNECTIONS) {
                throw new IllegalArgumentException("There are already " + KnownConnections.MAX_CONNECTIONS
                        + " connections, which is the maximum.");
            }
            localConnections.put(name, stateManager);
        });
        // The state machine calls this before its next transition, so versions arrive in order
        stateManager.watch((before, state) -> {
            Report report = new Report(self, name, stateManager.version(), state);
            stepper.act(now -> knownConnections.onChanged(report, now));
        });
        return stateManager;
    }

    private final class Effects implements KnownConnections.Callbacks {

        @Override
        public @Nullable List<String> otherInstances() {
            return channel == null ? null : members().stream().map(Member::node).toList();
        }

        @Override
        public void received(ReceivedReport receivedReport) {
            stepper.afterwards(() -> {
                ConnectionStatus status = status(receivedReport, receivedReport.receivedAt());
                new Observers<Consumer<? super ConnectionStatus>>(watchers).tell(watcher -> watcher.accept(status));
            });
        }

        @Override
        public void publish(Report report) {
            stepper.afterwards(() -> {
                try {
                    synchronizer.publish(TOPIC, body(report.toText()), NON_BLOCKING_OPTIONS);
                } catch (MessageRefusedException refused) {
                    stepper.act(now -> knownConnections.onPublishRefused(report, now));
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

    private void onMessage(ReceivedMessage<Body> message) {
        Report report = Report.parse(text(message.payload()));
        if (report.owner().equals(message.id().sender())) {
            stepper.act(now -> knownConnections.receive(report, now));
        }
    }

    /** Transfers all reports to an instance that starts later. */
    private final class ReportTransfer implements StateTransfer<Body> {

        @Override
        public Body snapshot() {
            return stepper.take(now -> body(Report.toText(knownConnections.getReports().stream()
                    .map(ReceivedReport::report)
                    .toList())));
        }

        @Override
        public void restore(Body state) {
            List<Report> reports = Report.parseAll(text(state));
            stepper.act(now -> reports.forEach(report -> knownConnections.receive(report, now)));
        }
    }

    @Override
    public void start() {
        boolean isFirstStart = stepper.take(now -> {
            boolean shouldStart = !isStarted && !isClosed;
            isStarted |= shouldStart;
            return shouldStart;
        });
        if (!isFirstStart) {
            return;
        }
        synchronizer.subscribe(Subscriber.of(TOPIC, Body.class, this::onMessage)
                // A report that cannot be read must not delay the later ones for minutes
                .withOptions(SubscriberOptions.defaults().withAttempts(5))
                .withTransfer(Body.class, new ReportTransfer()));
        if (channel != null) {
            AtomicStateManager<ConnectionState, Void> linksConnection = register(INSTANCES);
            channel.watch(change -> workers.execute(() -> updateLinkState(linksConnection)));
            workers.execute(() -> updateLinkState(linksConnection));
        }
    }

    /**
     * Updates the state of the {@link #INSTANCES} connection. Loops, because the links may have changed again in the
     * meantime.
     */
    private void updateLinkState(AtomicStateManager<ConnectionState, Void> linksConnection) {
        linkUpdates.lock();
        try {
            ConnectionState nextState = nextState(linksConnection.state());
            while (nextState != null && linksConnection.transitionTo(nextState).isDone()) {
                nextState = nextState(linksConnection.state());
            }
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        } finally {
            linkUpdates.unlock();
        }
    }

    private @Nullable ConnectionState nextState(ConnectionState state) {
        return state.nextStateForLinks(members(), channel != null && channel.discovers());
    }

    private List<Member> members() {
        return channel == null ? List.of() : channel.members();
    }

    @Override
    public List<ConnectionStatus> connections() {
        return stepper.take(now -> knownConnections.getReports().stream()
                .map(received -> status(received, now))
                .sorted(Comparator.comparing(status -> !status.owner().equals(self)))
                .toList());
    }

    private ConnectionStatus status(ReceivedReport received, long now) {
        Report report = received.report();
        boolean isSuspected = !report.owner().equals(self)
                && members().stream().noneMatch(member -> report.owner().equals(member.linked()));
        Duration age = Duration.ofNanos(now - received.receivedAt());
        return new ConnectionStatus(report.owner(), report.name(), report.state(), report.version(), age, isSuspected);
    }

    @Override
    public Subscription watch(Consumer<? super ConnectionStatus> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    @Override
    public void close() {
        List<AtomicStateManager<ConnectionState, ?>> connectionsToClose = stepper.take(now -> {
            boolean wasClosed = isClosed;
            isClosed = true;
            return wasClosed ? List.of() : List.copyOf(localConnections.values());
        });
        CompletableFuture<?>[] closeFutures = connectionsToClose.stream()
                .map(stateManager -> stateManager.transitionToAsync(ConnectionState.CLOSED))
                .toArray(CompletableFuture<?>[]::new);
        // After a timeout, the other instances mark the connections as suspected
        Futures.await(CompletableFuture.allOf(closeFutures), SHUTDOWN_TIMEOUT);
        stepper.close();
    }
}
