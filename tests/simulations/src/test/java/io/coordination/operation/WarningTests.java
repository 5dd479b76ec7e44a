package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Tests the warnings about stuck operations, which must contain enough information to find the line of code where they
 * are stuck.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WarningTests {

    private final Logger log = (Logger) LoggerFactory.getLogger("io.coordination.operation");
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final OperationsUnderTest ops = new OperationsUnderTest(new OperationExecutorBuilder()
            .defaultOptions(OperationOptions.defaults()
                    .withTimeout(SECOND)
                    .withRollbackTimeout(SECOND)
                    .withCancelGrace(SECOND)));

    @BeforeEach
    void attachAppender() {
        logged.start();
        log.addAppender(logged);
        log.setAdditive(false);
        log.setLevel(Level.WARN);
    }

    @AfterEach
    void detachAppender() {
        ops.close();
        log.setLevel(null);
        log.setAdditive(true);
        log.detachAppender(logged);
    }

    private ILoggingEvent onlyWarning() {
        assertThat(otherWarnings()).hasSize(1);
        return otherWarnings().get(0);
    }

    private List<ILoggingEvent> otherWarnings() {
        return logged.list.stream()
                .filter(warning -> !slotWarnings().contains(warning.getFormattedMessage()))
                .toList();
    }

    private List<String> slotWarnings() {
        return logged.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(text -> text.contains("coordination.operations.concurrency"))
                .toList();
    }

    /** Queues an operation behind one with the key "anna", and lets it wait for the given time. */
    private void queueBehindBlockingOperation(String key, Duration time) throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        ops.submitAndAwaitEntry(Operation.of("first", context -> {
                    ops.signalEntry();
                    release.await();
                    return "done";
                })
                .withKey("anna")
                .withTimeout(null));
        OperationHandle<Boolean> second =
                ops.executor.submit(ops.logging("second").withKey(key));
        ops.time.advance(time);
        release.countDown();
        OperationsUnderTest.report(second);
    }

    @Test
    void longWaitsForSlotAreReportedOnce() throws Exception {
        queueBehindBlockingOperation("bob", SECOND);
        queueBehindBlockingOperation("carl", SECOND);

        assertThat(slotWarnings()).singleElement().asString().contains("runs 1 at a time");
    }

    @Test
    void shortSlotWaitsAndLongKeyWaitsAreNotReported() throws Exception {
        queueBehindBlockingOperation("bob", SECOND.dividedBy(2));
        queueBehindBlockingOperation("carl", SECOND.dividedBy(2));
        queueBehindBlockingOperation("anna", SECOND.multipliedBy(10));

        assertThat(slotWarnings()).isEmpty();
    }

    private static boolean stackContains(ILoggingEvent warning, String method) {
        for (StackTraceElementProxy line : warning.getThrowableProxy().getStackTraceElementProxyArray()) {
            if (line.getStackTraceElement().getMethodName().equals(method)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void abandonedBodyIsReportedWithStackTrace() throws Exception {
        ops.submitAndAwaitEntry(Operation.of("stuck", context -> ops.blockUntilReleased()));
        ops.time.advance(SECOND.multipliedBy(2));
        assertThat(onlyWarning().getFormattedMessage())
                .contains("stuck#1", "is still running", "PT1S", "HOLD", "coordination-operations-");
        assertThat(stackContains(onlyWarning(), "blockUntilReleased")).isTrue();
    }

    @Test
    void abandonedRollbackIsReportedWithStackTrace() throws Exception {
        ops.submitAndAwaitEntry(Operation.of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(undo -> ops.blockUntilReleased()));
        ops.time.advance(SECOND.multipliedBy(2));
        assertThat(onlyWarning().getFormattedMessage())
                .startsWith("The rollback of fails")
                .contains("is still running");
        assertThat(stackContains(onlyWarning(), "blockUntilReleased")).isTrue();
    }

    @Test
    void waitThatCannotLendTurnIsReported() throws Exception {
        CompletableFuture<Thread> body = new CompletableFuture<>();
        OperationHandle<Void> outer = ops.executor.submit(Operation.of("outer", context -> {
                    CompletableFuture<Boolean> first =
                            ops.executor.submit(ops.logging("one")).result();
                    CompletableFuture<Boolean> second =
                            ops.executor.submit(ops.logging("other")).result();
                    body.complete(Thread.currentThread());
                    return CompletableFuture.allOf(first, second).get();
                })
                .withTimeout(SECOND.multipliedBy(10)));
        while (body.get(30, TimeUnit.SECONDS).getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        ops.time.advance(SECOND.multipliedBy(5));
        assertThat(onlyWarning().getFormattedMessage())
                .startsWith("The operation outer#1 (outer) seems to wait for one#2 (one)");
        assertThat(stackContains(onlyWarning(), "get")).isTrue();
        assertThat(outer.result()).isNotDone();
        // The timeout frees the execution slot, and both operations run
        ops.time.advance(SECOND.multipliedBy(5));
        assertThat(ops.executor.execute(ops.logging("last"))).isTrue();
        assertThat(ops.log).containsExactly("one", "other", "last");
    }

    @Test
    void submissionWithoutWaitIsNotReported() throws Exception {
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
                    ops.executor.submit(ops.logging("afterwards"));
                    return ops.blockUntilReleased();
                })
                .withTimeout(SECOND.multipliedBy(10)));
        ops.time.advance(SECOND.multipliedBy(9));
        ops.release();
        assertThat(outer.await()).isEqualTo("late");
        assertThat(otherWarnings()).isEmpty();
    }

    @Test
    void incompleteStageIsReported() throws Exception {
        ops.executor.start(Operation.ofAsync("async", context -> new CompletableFuture<>()));
        ops.time.advance(SECOND.multipliedBy(2));
        assertThat(onlyWarning().getFormattedMessage()).contains("async#1", "stage");
        assertThat(onlyWarning().getThrowableProxy()).isNull();
    }
}
