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
    void listen() {
        logged.start();
        log.addAppender(logged);
        log.setAdditive(false);
        log.setLevel(Level.WARN);
    }

    @AfterEach
    void listenNoMore() {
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
                .filter(warning -> !warningsOfSlots().contains(warning.getFormattedMessage()))
                .toList();
    }

    private List<String> warningsOfSlots() {
        return logged.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(text -> text.contains("coordination.operations.concurrency"))
                .toList();
    }

    /** Queues an operation behind one with the key "anna", and lets it wait for the given time. */
    private void waitBehindAnna(String key, Duration time) throws Exception {
        CountDownLatch leave = new CountDownLatch(1);
        ops.submitAndEnter(Operation.of("first", context -> {
                    ops.enter();
                    leave.await();
                    return "done";
                })
                .withKey("anna")
                .withTimeout(null));
        OperationHandle<Boolean> second = ops.executor.submit(ops.logs("second").withKey(key));
        ops.time.advance(time);
        leave.countDown();
        OperationsUnderTest.report(second);
    }

    @Test
    void longWaitsForASlotAreReportedOnce() throws Exception {
        waitBehindAnna("bob", SECOND);
        waitBehindAnna("carl", SECOND);

        assertThat(warningsOfSlots()).singleElement().asString().contains("runs 1 at a time");
    }

    @Test
    void shortWaitsForASlotAndLongOnesForAKeyAreNotReported() throws Exception {
        waitBehindAnna("bob", SECOND.dividedBy(2));
        waitBehindAnna("carl", SECOND.dividedBy(2));
        waitBehindAnna("anna", SECOND.multipliedBy(10));

        assertThat(warningsOfSlots()).isEmpty();
    }

    private static boolean isInside(ILoggingEvent warning, String method) {
        for (StackTraceElementProxy line : warning.getThrowableProxy().getStackTraceElementProxyArray()) {
            if (line.getStackTraceElement().getMethodName().equals(method)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void whereABodyIsThatDoesNotLeave() throws Exception {
        ops.submitAndEnter(Operation.of("stuck", context -> ops.stay()));
        ops.time.advance(SECOND.multipliedBy(2));
        assertThat(onlyWarning().getFormattedMessage())
                .contains("stuck#1", "is still running", "PT1S", "HOLD", "coordination-operations-");
        assertThat(isInside(onlyWarning(), "stay")).isTrue();
    }

    @Test
    void whereARollbackIsThatDoesNotLeave() throws Exception {
        ops.submitAndEnter(Operation.of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(undo -> ops.stay()));
        ops.time.advance(SECOND.multipliedBy(2));
        assertThat(onlyWarning().getFormattedMessage())
                .startsWith("The rollback of fails")
                .contains("is still running");
        assertThat(isInside(onlyWarning(), "stay")).isTrue();
    }

    @Test
    void thatABodyWaitsForAnOperationInAWayThatLendsNoTurn() throws Exception {
        CompletableFuture<Thread> body = new CompletableFuture<>();
        OperationHandle<Void> outer = ops.executor.submit(Operation.of("outer", context -> {
                    CompletableFuture<Boolean> one =
                            ops.executor.submit(ops.logs("one")).result();
                    CompletableFuture<Boolean> other =
                            ops.executor.submit(ops.logs("other")).result();
                    body.complete(Thread.currentThread());
                    return CompletableFuture.allOf(one, other).get();
                })
                .withTimeout(SECOND.multipliedBy(10)));
        while (body.get(30, TimeUnit.SECONDS).getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        ops.time.advance(SECOND.multipliedBy(5));
        assertThat(onlyWarning().getFormattedMessage())
                .startsWith("The operation outer#1 (outer) seems to wait for one#2 (one)");
        assertThat(isInside(onlyWarning(), "get")).isTrue();
        assertThat(outer.result()).isNotDone();
        // The timeout frees the turn, and both operations run
        ops.time.advance(SECOND.multipliedBy(5));
        assertThat(ops.executor.execute(ops.logs("last"))).isTrue();
        assertThat(ops.log).containsExactly("one", "other", "last");
    }

    @Test
    void nothingOfOneThatIsToRunAfterwards() throws Exception {
        OperationHandle<String> outer = ops.submitAndEnter(Operation.of("outer", context -> {
                    ops.executor.submit(ops.logs("afterwards"));
                    return ops.stay();
                })
                .withTimeout(SECOND.multipliedBy(10)));
        ops.time.advance(SECOND.multipliedBy(9));
        ops.letGo();
        assertThat(outer.await()).isEqualTo("late");
        assertThat(otherWarnings()).isEmpty();
    }

    @Test
    void thatAStageDoesNotComplete() throws Exception {
        ops.executor.start(Operation.ofAsync("async", context -> new CompletableFuture<>()));
        ops.time.advance(SECOND.multipliedBy(2));
        assertThat(onlyWarning().getFormattedMessage()).contains("async#1", "stage");
        assertThat(onlyWarning().getThrowableProxy()).isNull();
    }
}
