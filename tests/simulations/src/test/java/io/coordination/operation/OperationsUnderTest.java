package io.coordination.operation;

import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** An executor whose time passes when the test says so, with bodies that stay inside until they are let go. */
final class OperationsUnderTest implements AutoCloseable {

    static final Duration SECOND = Duration.ofSeconds(1);

    final VirtualTime time;
    final List<String> log = Collections.synchronizedList(new ArrayList<>());
    final AtomicOperationExecutor executor;
    private final CountDownLatch leave = new CountDownLatch(1);
    private final Semaphore inside = new Semaphore(0);

    OperationsUnderTest() {
        this(new OperationExecutorBuilder());
    }

    OperationsUnderTest(OperationExecutorBuilder builder) {
        this(new VirtualTime(), builder);
    }

    OperationsUnderTest(VirtualTime time, OperationExecutorBuilder builder) {
        this.time = time;
        executor = builder.timeSource(time).scheduler(time).build();
    }

    /** Lets those go that stay inside. */
    void letGo() {
        leave.countDown();
    }

    /** Returns when it is let go, or interrupted. */
    void awaitGo() throws InterruptedException {
        leave.await();
    }

    /** Stays inside until it is let go, whatever it is told. */
    String stay() {
        inside.release();
        while (true) {
            try {
                leave.await();
                return "late";
            } catch (InterruptedException heard) {
                log.add("interrupted");
            }
        }
    }

    /** Stays inside until it is interrupted. */
    String waitForInterrupt() throws InterruptedException {
        inside.release();
        new CountDownLatch(1).await();
        return "never";
    }

    Operation<Boolean> logs(String name) {
        return Operation.of(name, context -> log.add(name));
    }

    /** Has one inside until it is let go or cancelled. */
    OperationHandle<String> occupy() throws InterruptedException {
        return submitAndEnter(Operation.of("occupies", context -> {
                    inside.release();
                    leave.await();
                    return "done";
                })
                .withId("occupies")
                .withTimeout(null));
    }

    /** Says that a body, or a rollback, is inside. */
    void enter() {
        inside.release();
    }

    /** Returns when one has said that it is inside. */
    void awaitEntry() throws InterruptedException {
        inside.acquire();
    }

    /** Whether one has said that it is inside. */
    boolean hasEntered() {
        return inside.tryAcquire();
    }

    /** Gives an operation and returns when its body is inside, as it says. */
    <T> OperationHandle<T> submitAndEnter(Operation<T> operation) throws InterruptedException {
        OperationHandle<T> handle = executor.submit(operation);
        awaitEntry();
        return handle;
    }

    static void awaitState(OperationHandle<?> handle, OperationState state) {
        while (handle.state() != state) {
            Thread.onSpinWait();
        }
    }

    static OperationReport report(OperationHandle<?> handle) throws Exception {
        return handle.settled().get(30, TimeUnit.SECONDS);
    }

    /** Lets operations go and closes the executor. */
    @Override
    public void close() {
        letGo();
        executor.close();
    }
}
