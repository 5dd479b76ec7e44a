package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.journal.Script.RollbackCall;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.WhenDuplicate;
import io.coordination.work.internal.WorkContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * A process that runs the production executor and durable operations in virtual time. Its bodies, rollbacks and journal
 * calls report to a {@link Script}. An order is a string, and each operation returns the node id.
 */
final class ScriptedInstance extends VirtualProcess {

    static final JournalSettings SETTINGS = new JournalSettings(
            Duration.ofSeconds(10),
            Duration.ofMinutes(10),
            1_000,
            1_000,
            Duration.ofSeconds(20),
            Duration.ofMinutes(1));

    private static final Duration PAUSE = Duration.ofMinutes(1);

    final DurableOperations durableOperations;
    final DistributedLockManager locks;
    final AtomicOperationExecutor executor;

    /** The attempt id that the last call of {@link #charge} has read. */
    String lastAttemptId = "";

    private final String node;
    private final Scenario scenario;
    private final Map<String, DurableOperation<String, String>> operations = new HashMap<>();
    private String ownerId = "";
    private boolean isScanning = true;

    ScriptedInstance(String node, Scenario scenario) {
        super(scenario.scheduler);
        this.node = node;
        this.scenario = scenario;
        Journal journal = scripted(new InMemoryJournal(scenario.tables, node));
        durableOperations = new DurableOperations(new JournalContext(
                SETTINGS,
                () -> journal,
                StringCodec::new,
                this::executor,
                this::locks,
                List::of,
                this::execute,
                this,
                this,
                WorkContext.NONE,
                lock -> false));
        locks = new LockManagerBuilder()
                .nodeId(node)
                .store(scenario.lockStore)
                .listener(durableOperations.leaseGuard())
                .timeSource(this)
                .scheduler(this)
                .executor(this::execute)
                .build();
        executor = new OperationExecutorBuilder()
                .concurrency(1_000)
                .locks(locks)
                .timeSource(this)
                .scheduler(this)
                .workers(this::execute)
                .callbacks(Runnable::run)
                .build();
        Stream.of("charge", "pay", "reserve", "ship", "saga").forEach(this::register);
        durableOperations.startRecovery();
    }

    private AtomicOperationExecutor executor() {
        return executor;
    }

    private DistributedLockManager locks() {
        return locks;
    }

    /** A call that needs an id or a lock would block until a worker has undone an earlier call, so it does so itself. */
    private void execute(Runnable task) {
        Class<?> origin = task.getClass().getNestHost();
        if (origin == LockGuard.class
                || (origin == FutureTask.class && executor.current().isPresent())) {
            task.run();
        } else {
            scenario.scheduler.start(tasks, 0, task);
        }
    }

    private Journal scripted(Journal journal) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("renew")) {
                ownerId = (String) arguments[0];
            } else if (method.getName().equals("due") && !isScanning) {
                return Map.of();
            }
            reach("before " + method.getName());
            Object result = method.invoke(journal, arguments);
            reach("after " + method.getName());
            return result;
        };
        return (Journal) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Journal.class}, handler);
    }

    private void register(String name) {
        DurableRollback<String> refund = (order, context) -> {
            ensureAlive();
            scenario.script.rollbacks.add(new RollbackCall(node, name, order, context));
            reach("refunds");
        };
        operations.put(
                name,
                durableOperations
                        .define(name, String.class, String.class)
                        .rollback(refund)
                        .register());
    }

    void reach(String event) {
        scenario.script.reach(this, node + " " + event);
    }

    /** Creates a durable operation without an id, whose body reaches the given event. */
    Operation<String> operation(String name, String order, String event) {
        return operations.get(name).of(order, context -> {
            if (name.equals("charge")) {
                lastAttemptId = context.attemptId();
            }
            reach(event);
            return node;
        });
    }

    String run(Operation<String> operation) {
        try {
            return executor.execute(operation.withOptions(
                    options -> options.withTimeout(Duration.ofHours(1)).withRollbackAttempts(1)));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs an operation with an id, whose body reads its attempt id. */
    String charge(String order) {
        return run(operation("charge", order, "charges").withId("charge:" + order));
    }

    String chargeOrJoin(String order) {
        return run(operation("charge", order, "charges")
                .withId("charge:" + order)
                .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.JOIN)));
    }

    /** Like {@link #charge}, but the body does not read its attempt id. */
    String pay(String order) {
        return run(operation("pay", order, "charges").withId("pay:" + order));
    }

    String reserve(String order) {
        return run(operation("reserve", order, "reserves"));
    }

    String ship(String order) {
        return run(operation("ship", order, "ships"));
    }

    String saga(String order) {
        return run(operation("saga", order, "runs steps"));
    }

    /** From now on, the instance rolls back an operation only for a caller that needs its lock or id. */
    void stopScans() {
        isScanning = false;
    }

    void startScans() {
        isScanning = true;
    }

    /** Runs none of the instance's tasks for a minute, which is longer than its leases. */
    void pause() {
        tasks.pausedUntil = nanos() + PAUSE.toNanos();
    }

    /**
     * Pauses briefly, and ends the lease in the journal although it is still valid on the instance's own clock. Only
     * the unique key on the verdict then prevents the instance from succeeding.
     */
    void pauseUnnoticed() {
        tasks.pausedUntil = nanos() + SETTINGS.lease().toNanos() / 4;
        scenario.tables.renew(ownerId, Duration.ZERO);
    }

    /** Lets time pass until the pause ends. */
    void awaitResume() {
        assertThat(nanos()).as("the pause must last until here").isLessThan(tasks.pausedUntil);
        scenario.advance(Duration.ofNanos(tasks.pausedUntil - nanos()));
    }

    private static final class StringCodec implements ValueCodec {

        @Override
        public void requireReadable(Type type) {}

        @Override
        public String write(List<?> values, List<Type> types) {
            return fingerprint(values);
        }

        @Override
        public List<Object> read(String text, List<Type> types) {
            return List.of(text);
        }

        @Override
        public String fingerprint(List<?> values) {
            return String.valueOf(values.get(0));
        }
    }
}
