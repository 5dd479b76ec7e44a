package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperation;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperations;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.RollbackContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Tests the ways to declare a durable operation, and their recovery by an application that starts later. */
@Tag("integration")
class DurableMethodsTests {

    private static final String SHORT_LEASE = "coordination.operations.durable.lease=500ms";

    @AutoClose
    private final DurableApplications applications = new DurableApplications();

    record Order(long id, List<String> seats) {}

    static class CallLog {
        final List<String> entries = new CopyOnWriteArrayList<>();
    }

    static class Steps {

        final CallLog calls;
        private final CompletableFuture<String> neverCompleted = new CompletableFuture<>();

        Steps(CallLog calls) {
            this.calls = calls;
        }

        @AtomicOperation(name = "stage", id = "#order.id", rollback = "undo", durable = true)
        public CompletableFuture<String> stage(Order order) {
            calls.entries.add("stage " + order.id());
            return order.id() < 0 ? neverCompleted : CompletableFuture.supplyAsync(() -> "staged");
        }

        @AtomicOperation(name = "mono", id = "#order.id", rollback = "undo", durable = true)
        public Mono<String> mono(Order order) {
            calls.entries.add("mono " + order.id());
            return order.id() < 0 ? Mono.never() : Mono.just("emitted").publishOn(Schedulers.parallel());
        }

        @AtomicOperation(name = "step", rollback = "undo", durable = true)
        public String step(Order order) {
            return "receipt " + order.id();
        }

        Mono<Void> undo(Order order, RollbackContext context) {
            return Mono.fromRunnable(
                    () -> calls.entries.add("undo " + context.name() + " " + order + " " + context.result()));
        }

        @AtomicOperation(name = "plain", rollback = "undo")
        public void plain(Order order) {}
    }

    static class Outer {

        private final Steps steps;

        Outer(Steps steps) {
            this.steps = steps;
        }

        @AtomicOperation
        @Transactional
        public void runNonDurable(Order order, Runnable remainingWork) {
            steps.step(order);
            remainingWork.run();
        }

        @AtomicOperation
        public CompletableFuture<String> runStepAndHang(Order order) {
            steps.step(order);
            return new CompletableFuture<>();
        }

        @AtomicOperation(name = "saga", durable = true)
        public void runNonDurableStep(Order order) {
            steps.plain(order);
        }
    }

    private ConfigurableApplicationContext start(String... properties) {
        return applications.start(List.of(CallLog.class, Steps.class, Outer.class), properties);
    }

    private static List<String> calls(ConfigurableApplicationContext application) {
        return application.getBean(CallLog.class).entries;
    }

    private static Order order(long id) {
        return new Order(id, List.of("ä1"));
    }

    @Test
    void asynchronousMethodsReturnTheirStoredResults() {
        ConfigurableApplicationContext application = start();
        Steps steps = application.getBean(Steps.class);
        for (int call = 0; call < 2; call++) {
            assertThat(steps.stage(order(1)).join()).isEqualTo("staged");
            assertThat(steps.mono(order(1)).block()).isEqualTo("emitted");
        }
        assertThat(calls(application)).containsExactly("stage 1", "mono 1");
    }

    @Test
    void restartRollsBackAsyncMethodsAndNestedSteps() {
        ConfigurableApplicationContext first = start(SHORT_LEASE, "coordination.operations.concurrency=8");
        Object unused = first.getBean(Steps.class).stage(order(-1));
        unused = first.getBean(Outer.class).runStepAndHang(order(3));
        // Closing the context would cancel the Mono, which would then be rolled back in this application
        first.getBean(DurableOperations.class).stopRecovery();
        unused = first.getBean(Steps.class).mono(order(-2)).subscribe(value -> {}, failure -> {});
        Awaitility.await().until(() -> calls(first).contains("mono -2"));
        first.getBean(DurableOperations.class).close();

        ConfigurableApplicationContext second = start(SHORT_LEASE);
        Awaitility.await()
                .untilAsserted(() -> assertThat(calls(second))
                        .containsExactlyInAnyOrder(
                                "undo stage " + order(-1) + " null",
                                "undo mono " + order(-2) + " null",
                                "undo step " + order(3) + " receipt 3"));
    }

    @Test
    void nonDurableOperationRecordsStepsInItsTransaction() {
        ConfigurableApplicationContext application = start();
        Outer outer = application.getBean(Outer.class);
        JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
        List<Long> endRowCountsAtCommit = new ArrayList<>();
        outer.runNonDurable(
                order(1),
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        endRowCountsAtCommit.add(
                                jdbc.queryForObject("select count(*) from coordination_operation_end", Long.class));
                    }
                }));
        assertThat(endRowCountsAtCommit).as("end rows of the step and the root").containsExactly(2L);

        // The annotation records the success too
        outer.runNonDurable(
                order(3), () -> application.getBean(DurableOperations.class).succeedWithTransaction(null));

        assertThatIllegalStateException()
                .isThrownBy(() -> outer.runNonDurable(order(2), () -> {
                    throw new IllegalStateException();
                }));
        assertThat(calls(application)).containsExactly("undo step " + order(2) + " receipt 2");
        Awaitility.await()
                .until(() -> jdbc.queryForList("select id from coordination_operation")
                        .isEmpty());
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void nonDurableStepIsReportedOnce(CapturedOutput output) {
        Outer outer = start().getBean(Outer.class);
        outer.runNonDurableStep(order(1));
        outer.runNonDurableStep(order(2));
        assertThat(output).containsOnlyOnce("\"plain\" runs within the durable operation \"saga\", but is not durable");
    }

    @Test
    void programmaticOperationIsRolledBackUnderFormerName() throws InterruptedException {
        ConfigurableApplicationContext first = applications.start(List.of(), SHORT_LEASE);
        DurableOperation<Order, String> pay = first.getBean(DurableOperations.class)
                .define("pay", Order.class, String.class)
                .rollback((order, context) -> {})
                .register();
        AtomicOperationExecutor executor = first.getBean(AtomicOperationExecutor.class);
        assertThat(executor.execute(pay.of(order(1), context -> "paid").withId("one")))
                .isEqualTo("paid");
        List<String> attempts = new CopyOnWriteArrayList<>();
        Object unused = executor.start(pay.ofAsync(order(2), context -> {
            attempts.add(context.attemptId() + order(2));
            return new CompletableFuture<>();
        }));
        first.close();

        ConfigurableApplicationContext second = applications.start(List.of(), SHORT_LEASE);
        List<String> undone = new CopyOnWriteArrayList<>();
        DurableOperation<Order, String> charge = second.getBean(DurableOperations.class)
                .define("charge", Order.class, String.class)
                .formerNames("pay")
                .rollback((order, context) -> undone.add(context.attemptId() + order))
                .register();
        assertThat(second.getBean(AtomicOperationExecutor.class)
                        .execute(charge.of(order(1), context -> "again").withId("one")))
                .isEqualTo("paid");
        Awaitility.await().untilAsserted(() -> assertThat(undone).hasSize(1).isEqualTo(attempts));
    }

    @Test
    void hangingRecoveryReleasesExecutionSlot() throws InterruptedException {
        ConfigurableApplicationContext application = applications.start(List.of(), SHORT_LEASE);
        AtomicOperationExecutor executor = application.getBean(AtomicOperationExecutor.class);
        Semaphore lockedRow = new Semaphore(0);
        DurableOperation<Order, Void> pay = application
                .getBean(DurableOperations.class)
                .define("pay", Order.class, Void.class)
                .rollback((order, context) -> {
                    if (executor.current().orElseThrow().name().equals("pay")) {
                        throw new IllegalStateException("Left to recovery");
                    }
                    lockedRow.acquireUninterruptibly();
                })
                .register();
        Operation<Void> failing = pay.of(order(1), context -> {
                    throw new IllegalArgumentException();
                })
                .withOptions(options -> options.withRollbackAttempts(1).withRollbackTimeout(Duration.ofMillis(100)));
        try {
            assertThatIllegalArgumentException().isThrownBy(() -> executor.execute(failing));
            Awaitility.await().until(lockedRow::hasQueuedThreads);
            assertThat(executor.submit(Operation.of("next", context -> "ran")).result())
                    .succeedsWithin(Duration.ofSeconds(30));
        } finally {
            lockedRow.release();
        }
    }

    @Test
    void oversizedArgumentsAreRejectedBeforeTheBodyRuns() {
        ConfigurableApplicationContext application = start("coordination.operations.durable.maximum-size=1KB");
        Steps steps = application.getBean(Steps.class);
        int available = 1_024 - "[{\"id\":1,\"seats\":[\"\"]}]".length();
        assertThat(steps.mono(new Order(1, List.of("x".repeat(available)))).block())
                .isEqualTo("emitted");
        assertThatExceptionOfType(DurableOperationException.class)
                .isThrownBy(() -> steps.mono(new Order(2, List.of("x".repeat(available + 1))))
                        .block())
                .withMessageContaining("must have at most 1024 bytes as JSON, but had 1025");
        assertThat(calls(application)).containsExactly("mono 1");
    }
}
