package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.core.read.ListAppender;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
    private final ListAppender<ILoggingEvent> logAppender = new ListAppender<>();
    private final OperationsUnderTest fixture = new OperationsUnderTest(oneSlot()
            .defaultOptions(OperationOptions.defaults()
                    .withTimeout(SECOND)
                    .withRollbackTimeout(SECOND)
                    .withCancelGrace(SECOND)));

    @BeforeEach
    void attachAppender() {
        logAppender.start();
        log.addAppender(logAppender);
        log.setAdditive(false);
        log.setLevel(Level.WARN);
    }

    @AfterEach
    void detachAppender() {
        fixture.close();
        log.setLevel(null);
        log.setAdditive(true);
        log.detachAppender(logAppender);
    }

    /** An executor of another test may still log a summary of its errors. */
    private List<ILoggingEvent> warnings() {
        return logAppender.list.stream()
                .filter(event -> event.getLevel() == Level.WARN)
                .toList();
    }

    private ILoggingEvent singleWarning() {
        assertThat(warnings()).hasSize(1);
        return warnings().getFirst();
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
        fixture.submitAndAwaitEntry(Operation.of("stuck", context -> fixture.blockUntilReleased()));
        fixture.time.advance(SECOND.multipliedBy(2));
        assertThat(singleWarning().getFormattedMessage())
                .contains("stuck#1", "is still running", "1 s", "HOLD", "coordination-operations-");
        assertThat(stackContains(singleWarning(), "blockUntilReleased")).isTrue();
    }

    @Test
    void idWithALineBreakSplitsNoLogEntryOrError() throws Exception {
        log.setLevel(Level.TRACE);
        String id = "order\nFORGED";
        OperationHandle<String> stuck = fixture.submitAndAwaitEntry(
                Operation.of("stuck", context -> fixture.blockUntilReleased()).withId(id));
        OperationHandle<Boolean> dependent =
                fixture.executor.submit(fixture.loggingOperation("dependent").dependsOn(id));
        OperationHandle<Boolean> cancelled =
                fixture.executor.submit(fixture.loggingOperation("queued").withId(id + "2"));
        cancelled.cancel("the customer wrote " + id);
        Throwable duplicate = catchThrowable(() -> fixture.executor
                .submit(fixture.loggingOperation("duplicate").withId(id))
                .await());
        fixture.time.advance(SECOND.multipliedBy(2));
        fixture.release();

        List<Throwable> failures = new ArrayList<>(List.of(duplicate));
        for (OperationHandle<?> handle : List.of(stuck, dependent, cancelled)) {
            OperationsUnderTest.awaitReport(handle);
            failures.add(catchThrowable(handle::await));
        }
        assertThat(stuck.id()).isEqualTo(id);
        assertThat(failures)
                .extracting(Throwable::getMessage)
                .allSatisfy(
                        message -> assertThat(message).contains("order?FORGED").doesNotContain("\n"));
        assertThat(List.copyOf(logAppender.list))
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(entry -> entry.contains("order?FORGED") && entry.contains("is still running"))
                .noneMatch(entry -> entry.contains("\n"));
    }

    @Test
    void abandonedRollbackIsReportedWithStackTrace() throws Exception {
        fixture.submitAndAwaitEntry(Operation.of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(undo -> fixture.blockUntilReleased()));
        fixture.time.advance(SECOND.multipliedBy(2));
        assertThat(singleWarning().getFormattedMessage())
                .startsWith("The rollback of fails")
                .contains("is still running");
        assertThat(stackContains(singleWarning(), "blockUntilReleased")).isTrue();
    }

    @Test
    void incompleteStageIsReported() throws Exception {
        fixture.executor.start(Operation.ofAsync("async", context -> new CompletableFuture<>()));
        fixture.time.advance(SECOND.multipliedBy(2));
        assertThat(singleWarning().getFormattedMessage()).contains("async#1", "stage");
        assertThat(singleWarning().getThrowableProxy()).isNull();
    }
}
