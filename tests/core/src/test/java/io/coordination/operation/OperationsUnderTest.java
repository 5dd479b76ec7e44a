package io.coordination.operation;

import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** An executor on virtual time, with helper bodies that block until the test releases them. */
final class OperationsUnderTest implements AutoCloseable {

    static final Duration SECOND = Duration.ofSeconds(1);

    final VirtualTime time;
    final List<String> log = Collections.synchronizedList(new ArrayList<>());
    final AtomicOperationExecutor executor;
    private final CountDownLatch released = new CountDownLatch(1);
    private final Semaphore entered = new Semaphore(0);

    /** Returns a builder for an executor in which operations queue up behind one another, and wait without a limit. */
    static OperationExecutorBuilder oneSlot() {
        return new OperationExecutorBuilder()
                .concurrency(1)
                .defaultOptions(OperationOptions.defaults().withQueueTimeout(null));
    }

    OperationsUnderTest() {
        this(oneSlot());
    }

    OperationsUnderTest(OperationExecutorBuilder builder) {
        this(new VirtualTime(), builder);
    }

    OperationsUnderTest(VirtualTime time, OperationExecutorBuilder builder) {
        this.time = time;
        executor = builder.timeSource(time).scheduler(time).build();
    }

    /** Releases all blocked bodies. */
    void release() {
        released.countDown();
    }

    /** Blocks until released or interrupted. */
    void awaitRelease() throws InterruptedException {
        released.await();
    }

    /** Blocks until released, ignoring interrupts. */
    String blockUntilReleased() {
        entered.release();
        while (true) {
            try {
                released.await();
                return "late";
            } catch (InterruptedException ignored) {
                log.add("interrupted");
            }
        }
    }

    /** Blocks until interrupted. */
    String blockUntilInterrupted() throws InterruptedException {
        entered.release();
        new CountDownLatch(1).await();
        return "never";
    }

    Operation<Boolean> loggingOperation(String name) {
        return Operation.of(name, context -> log.add(name));
    }

    /** Occupies an execution slot with an operation that blocks until it is released or cancelled. */
    OperationHandle<String> occupySlot() throws InterruptedException {
        return submitAndAwaitEntry(Operation.of("occupies", context -> {
                    entered.release();
                    released.await();
                    return "done";
                })
                .withId("occupies")
                .withTimeout(null));
    }

    /** Signals that a body or rollback has started. */
    void signalEntry() {
        entered.release();
    }

    /** Waits until a body or rollback has signaled that it started. */
    void awaitEntry() throws InterruptedException {
        entered.acquire();
    }

    /** Whether a body or rollback has signaled that it started. Consumes the signal. */
    boolean tryConsumeEntrySignal() {
        return entered.tryAcquire();
    }

    /** Submits an operation and waits until its body signals that it has started. */
    <T> OperationHandle<T> submitAndAwaitEntry(Operation<T> operation) throws InterruptedException {
        OperationHandle<T> handle = executor.submit(operation);
        awaitEntry();
        return handle;
    }

    static void awaitState(OperationHandle<?> handle, OperationState state) {
        while (handle.state() != state) {
            Thread.onSpinWait();
        }
    }

    static OperationReport awaitReport(OperationHandle<?> handle) throws Exception {
        return handle.settled().get(30, TimeUnit.SECONDS);
    }

    /** Releases blocked operations and closes the executor. */
    @Override
    public void close() {
        release();
        executor.close();
    }
}
