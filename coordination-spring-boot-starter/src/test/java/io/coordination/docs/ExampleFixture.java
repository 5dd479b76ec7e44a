package io.coordination.docs;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.job.JobScheduler;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import io.coordination.timer.Timers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.messaging.simp.SimpMessagingTemplate;

/** Provides the names that {@linkplain ExampleClass examples} use without defining them. */
public abstract class ExampleFixture {
    static final Order ORDER = new Order(17, "ada");

    @Autowired
    protected DistributedLockManager locks;

    @Autowired
    protected JdbcFencingGuard guard;

    @Autowired
    protected AtomicOperationExecutor operations;

    @Autowired
    protected DurableOperations durable;

    @Autowired
    protected CrossInstanceSynchronizer messages;

    @Autowired
    protected InstanceCoordinator coordinator;

    @Autowired
    protected ConnectionStateSynchronizer connections;

    @Autowired
    protected ScheduledJobs jobs;

    @Autowired
    protected JobScheduler scheduler;

    @Autowired
    protected SharedStates shared;

    @Autowired
    protected StateManagers managers;

    @Autowired
    protected Timers timers;

    @Autowired
    protected SimpMessagingTemplate template;

    @Autowired
    protected Shop orders;

    @Autowired
    protected Shop payments;

    @Autowired
    protected Shop seats;

    @Autowired
    protected Shop flights;

    @Autowired
    protected Shop hotels;

    @Autowired
    protected Shop support;

    @Autowired
    protected Shop settings;

    protected final Executor executor = task -> new Thread(task).start();

    protected final Order order = ORDER;

    public record Order(long id, String customer) {}

    public record Receipt(long order) {}

    @SuppressWarnings("serial")
    public static class AlreadyPaidException extends RuntimeException {}

    public enum Status {
        RESERVED,
        PAID,
        EXPIRED,
        SHIPPED
    }

    public enum Event {
        PAY,
        SHIP
    }

    /** The business logic of the application. Records the calls that examples make. */
    public static class Shop {

        final List<String> calls = new CopyOnWriteArrayList<>();
        final Map<Long, Object> paid = new ConcurrentHashMap<>();
        final AtomicBoolean refusesNextBooking = new AtomicBoolean();
        volatile boolean isDeclining;

        public void ship(long id) {
            calls.add("ship " + id);
        }

        public void invoice() {
            calls.add("invoice");
        }

        public void bill(long tenant) {
            calls.add("bill " + tenant);
        }

        public void settleUntil(Instant time) {
            calls.add("settleUntil " + time);
        }

        public boolean expire() {
            return calls.add("expire");
        }

        public boolean accepts(String id) {
            return calls.add("accepts " + id);
        }

        public Receipt charge(String id, Object paymentId) {
            return charge(Long.parseLong(id), paymentId);
        }

        public boolean accepts(Order order) {
            return calls.add("accepts " + order);
        }

        public Receipt charge(Order order) {
            calls.add("charge " + order);
            return new Receipt(order.id());
        }

        public Receipt charge(Order order, String key) {
            return charge(order);
        }

        public Receipt charge(long id, Object paymentId) {
            calls.add("charge " + id);
            if (isDeclining) {
                throw new IllegalStateException("The card was declined.");
            }
            if (paid.putIfAbsent(id, paymentId) != null) {
                throw new AlreadyPaidException();
            }
            return new Receipt(id);
        }

        public void refund(Object paymentId) {
            calls.add("refund " + paymentId);
            paid.values().remove(paymentId);
        }

        public Order find(long id) {
            calls.add("find " + id);
            return ORDER;
        }

        public Status findStatus(long id) {
            calls.add("findStatus " + id);
            return Status.RESERVED;
        }

        public void saveStatus(long id, Status status) {
            calls.add("saveStatus " + id + " " + status);
        }

        public void book(Object bookingId) {
            calls.add("book " + bookingId);
            if (refusesNextBooking.getAndSet(false)) {
                throw new IllegalStateException("No seat is left.");
            }
        }

        public void cancel(Object bookingId) {
            calls.add("cancel " + bookingId);
        }

        public void sell(String seat, FencingToken token) {
            calls.add("sell " + seat + " " + token);
        }

        public void release(Order order) {
            calls.add("release " + order);
        }

        public void review(Order order) {
            calls.add("review " + order);
        }

        public void saveCron(String job, String cron) {
            calls.add("saveCron " + job + " " + cron);
        }

        public String findCron(String job) {
            calls.add("findCron " + job);
            return "0 0 12 * * *";
        }

        public void mark(String seat) {
            calls.add("mark " + seat);
        }
    }
}
