package io.coordination.evening;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Channel;
import io.coordination.channel.PausingChannel;
import io.coordination.channel.SimulatedLinks;
import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.GroupSettings;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.PausingTime;
import io.coordination.evening.Purchase.RefusedException;
import io.coordination.evening.Theatre.Reservation;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationHandle;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import io.coordination.time.HybridClock;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One process of the {@link BoxOfficeSimulation}, with everything an application would have: a voter, locks,
 * operations, states, messages and leader election.
 */
final class BoxOfficeInstance {

    private static final String EXPIRY = "expiry";
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final LockOptions SEAT_OPTIONS =
            LockOptions.defaults().withLease(LEASE).withWaitAtMost(Duration.ofSeconds(4));

    final ProcessId self;
    final PausingTime time;
    final SimulatedLinks.Endpoint endpoint;

    /** The orders for which this process has received a sale message. */
    final Set<String> receivedSales = new HashSet<>();

    private final BoxOfficeSimulation simulation;
    private final PeerLeaseStore leaseStore;
    private final DistributedLockManager locks;
    private final AtomicOperationExecutor operations;
    private final CrossInstanceSynchronizer synchronizer;
    private final InstanceCoordinator coordinator;
    private final SharedStates states;
    private int orderCount;

    BoxOfficeInstance(ProcessId self, BoxOfficeSimulation simulation) {
        this.self = self;
        this.simulation = simulation;
        this.time = new PausingTime(simulation.time);
        this.endpoint = simulation.links.join(self, false);
        Channel channel = new PausingChannel(endpoint, time::execute);
        HybridClock clock = new HybridClock();
        leaseStore = PeerLeaseStoreBuilder.over(channel, self, BoxOfficeSimulation.GROUP, time, time)
                .clock(clock)
                .build();
        locks = new LockManagerBuilder()
                .process(self)
                .clock(clock)
                .store(leaseStore)
                .wakeUps(leaseStore)
                .timeSource(time)
                .scheduler(time)
                .executor(time::execute)
                .build();
        operations = new OperationExecutorBuilder()
                .concurrency(4)
                .timeSource(time)
                .scheduler(time)
                .workers(time::execute)
                .callbacks(time::execute)
                .locks(locks)
                .build();
        states = new SharedStates(
                StateManagers.builder()
                        .timeSource(time)
                        .scheduler(time)
                        .workers(time::execute)
                        .build(),
                simulation.states);
        synchronizer = new SynchronizerBuilder(self, new StringCodec())
                .channel(channel)
                .timeSource(time)
                .scheduler(time)
                .workers(time::execute)
                .farewell(Duration.ZERO)
                .observer(new TracingObserver())
                .build();
        coordinator = new CoordinatorBuilder(self, locks)
                .group(EXPIRY, GroupSettings.defaults().withLease(LEASE))
                .channel(channel)
                .timeSource(time)
                .scheduler(time)
                .callbacks(time::execute)
                .build();
        Object unused =
                synchronizer.subscribe(Subscriber.of("sold", String.class, message -> onSale(message.payload())));
    }

    void start() {
        leaseStore.start();
        synchronizer.start();
        coordinator.start();
        time.execute(this::expireReservations);
    }

    // ---- buyers

    /** Simulates a buyer who requests a seat. */
    void buy(int seat) {
        time.execute(() -> {
            String order = self + "#" + ++orderCount;
            Object unused = locks.acquireAsync(seat(seat), SEAT_OPTIONS).whenComplete((lease, exception) -> {
                if (lease == null) {
                    simulation.recordOutcome(order, exception);
                } else {
                    sell(seat, order, lease);
                }
            });
        });
    }

    private void sell(int seat, String order, Lease lease) {
        Purchase purchase = new Purchase(simulation, this, seat, order, lease);
        OperationHandle<String> handle = operations.submit(Operation.ofAsync("purchase", purchase::begin)
                .withKey(Integer.toString(seat))
                .withTimeout(Duration.ofSeconds(5))
                // A backoff before another attempt would block all processes, because they share one thread
                .withOptions(options -> options.withRollbackAttempts(1))
                .withRollback(purchase::undo));
        lease.onLost(loss -> handle.cancel("its lease was lost"));
        Object unused = handle.result().whenComplete((soldOrder, failure) -> {
            simulation.recordOutcome(order, failure);
            if (failure == null) {
                publishSale(seat, order);
            }
        });
        Object unusedLeaseClose = handle.settled().thenRun(lease::close);
    }

    void transitionOrder(String order, OrderState to, Lease lease) {
        try {
            if (!states.of(OrderState.ORDER, order, lease).transitionTo(to).isDone()) {
                throw new RefusedException(order + " is " + state(order) + ", and cannot be " + to);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    OrderState state(String order) {
        return states.of(OrderState.ORDER, order).state();
    }

    // ---- the leader

    private void expireReservations() {
        if (coordinator.isLeader(EXPIRY)) {
            simulation
                    .theatre
                    .expiredReservations(simulation.time.now().nanos())
                    .forEach((seat, reservation) -> locks.acquireAsync(
                                    seat(seat), SEAT_OPTIONS.withWaitAtMost(Duration.ZERO))
                            .thenAccept(lease -> simulation.runTransaction(
                                    this,
                                    () -> releaseReservation(seat, reservation, lease),
                                    failure -> lease.close())));
        }
        time.at(time.now().nanos() + Duration.ofSeconds(1).toNanos(), this::expireReservations);
    }

    private void releaseReservation(int seat, Reservation expired, Lease lease) {
        simulation.theatre.checkFencingToken(lease);
        String order = expired.order();
        if (simulation.theatre.isReservedFor(seat, order)) {
            transitionOrder(order, state(order) == OrderState.PAID ? OrderState.REFUNDED : OrderState.EXPIRED, lease);
            simulation.theatre.refund(order);
            simulation.theatre.releaseSeat(seat, order);
            simulation.count("expired");
        }
    }

    // ---- messages

    private void publishSale(int seat, String order) {
        try {
            Object unused = synchronizer.publish(
                    "sold", seat + " " + order, PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
            simulation.recordPublished(order);
        } catch (MessageRefusedException exception) {
            simulation.count("messages refused");
        }
    }

    private void onSale(String payload) {
        String[] parts = payload.split(" ", 2);
        if (!receivedSales.add(parts[1])) {
            simulation.reportProblem(self + " was notified twice that " + parts[1] + " is sold");
        }
        if (!simulation.theatre.tickets(Integer.parseInt(parts[0])).contains(parts[1])) {
            simulation.reportProblem(self + " was notified that " + parts[1] + " is sold, but it is not");
        }
    }

    /** Returns a human-readable status of message delivery. */
    String describeMessageStatus() {
        return synchronizer.status().toString();
    }

    boolean isIdle() {
        return locks.locks().stream().allMatch(lock -> lock.resource().name().equals("leader"))
                && operations.operations().isEmpty();
    }

    private static Resource seat(int seatNumber) {
        return Resource.of("seat", Integer.toString(seatNumber));
    }

    private final class TracingObserver implements MessageObserver {

        @Override
        public void joined() {
            simulation.log(self + " joins");
        }

        @Override
        public void left(MemberLeft left) {
            simulation.log(self + " continues without " + left);
        }

        @Override
        public void skipped(MessagesSkipped skipped) {
            simulation.log(self + " skips " + skipped);
        }
    }

    private static final class StringCodec implements PayloadCodec {

        @Override
        public byte[] write(Object value) {
            return value.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public @Nullable Object read(byte[] bytes, Type type) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
