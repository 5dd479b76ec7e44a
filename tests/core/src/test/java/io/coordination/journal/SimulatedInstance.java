package io.coordination.journal;

import io.coordination.Mutant;
import io.coordination.Transactions;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationSurroundings;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * A process that runs the production executor and durable operations, with {@link VirtualTimeScheduler} as its threads.
 */
final class SimulatedInstance extends VirtualProcess implements OperationSurroundings.Surrounding {

    /** Makes the production code wait in virtual time. Must be installed while a {@link VirtualProcess} runs. */
    static final Mutant VIRTUAL_WAITS = Mutant.of(
                    JournalContext.class,
                    "void sleep(Duration delay) throws InterruptedException {",
                    "$0 if (scheduler instanceof VirtualProcess it) { it.sleep(delay.toNanos()); it.ensureAlive(); return; }")
            .and(
                    NextHolder.class,
                    "wait.breakDeadlocks();",
                    "if (components.context().scheduler() instanceof VirtualProcess it) it.await(result); else $0");

    final ThreadLocal<SimulatedTransaction> transaction = new ThreadLocal<>();
    final SimulatedJournal journal;
    final AtomicOperationExecutor executor;
    final DurableOperations durableOperations;
    final SimulatedApplication application;

    /** The instance's id in the journal, known after its first renewal. */
    String owner = "";

    long disconnectedUntil;

    private final JournalWalk walk;
    private final int number;
    private final DistributedLockManager locks;

    SimulatedInstance(JournalWalk walk, int number) {
        super(walk.scheduler);
        this.walk = walk;
        this.number = number;
        journal = new SimulatedJournal(walk, this);
        JournalSettings settings = new JournalSettings(
                Duration.ofNanos(JournalWalk.LEASE),
                walk.hasLongRetention ? Duration.ofDays(1) : Duration.ofNanos(JournalWalk.RETENTION),
                1_000,
                1_000,
                Duration.ofSeconds(1),
                Duration.ofSeconds(8));
        MarkingValueCodec codec = new MarkingValueCodec(() -> walk.shouldInjectFault(30));
        durableOperations = new DurableOperations(new JournalContext(
                settings,
                () -> journal,
                () -> codec,
                this::executor,
                this::locks,
                List::of,
                this::execute,
                this,
                this,
                WorkContext.NONE,
                lock -> false));
        locks = new LockManagerBuilder()
                .nodeId("i" + number)
                .store(walk.lockStore)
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
                .surroundings((id, operation) -> this)
                .build();
        application = new SimulatedApplication(walk, this);
        durableOperations.startRecovery();
    }

    private AtomicOperationExecutor executor() {
        return executor;
    }

    private DistributedLockManager locks() {
        return locks;
    }

    /**
     * Runs a task on a simulated thread. A call that needs an id or a lock would block until a worker has undone an
     * earlier call, so the calling task runs such work itself, outside its transaction.
     */
    private void execute(Runnable task) {
        Class<?> origin = task.getClass().getNestHost();
        if (origin != FutureTask.class && origin != LockGuard.class
                || executor.current().isEmpty()) {
            walk.scheduler.start(tasks, 0, task);
            return;
        }
        walk.count(origin == FutureTask.class ? "recoveries for a duplicate" : "checks of a lock");
        SimulatedTransaction callerTransaction = transaction.get();
        transaction.remove();
        task.run();
        transaction.set(callerTransaction);
    }

    /**
     * Lets other tasks run between two actions of this task. Time may pass, and the process may be paused or killed.
     */
    void yieldToScheduler() {
        ensureAlive();
        if (walk.shouldInjectFault(100)) {
            walk.injectFault(this);
            sleep(0);
        } else if (walk.random.nextInt(4) == 0) {
            sleep(walk.randomUpTo(JournalWalk.LEASE / 30));
        }
        ensureAlive();
    }

    boolean isDisconnected() {
        return tasks.isDead || Math.max(disconnectedUntil, walk.outageUntil) > nanos();
    }

    @Override
    public OperationSurroundings.Scope enter() {
        return OperationSurroundings.Scope.NONE;
    }

    @Override
    public Transactions transactions() {
        return onCompletion ->
                transaction.get() == null ? null : transaction.get().join(onCompletion);
    }

    @Override
    public String toString() {
        return "i" + number;
    }
}
