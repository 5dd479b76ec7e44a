package io.coordination.process;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperation;
import io.coordination.journal.DurableOperations;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationFailedException;
import io.coordination.process.Line.Kind;
import io.coordination.process.RecordedSteps.Step;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs durable operations that publish durable messages, a listener that runs once for the application, and a job. Each
 * process also leaves one operation open. {@link DurableWork} checks the recorded steps. Uses only the API of release
 * 0.3.
 */
@EnableScheduling
@Import({DurableLoad.Steps.class, DurableLoad.Shipping.class, DurableLoad.Job.class})
class DurableLoad {

    static final List<String> ARGUMENTS = List.of(
            "--coordination.messages.topics.sales.publish=durable",
            "--coordination.messages.topics.sales.first-backoff=500ms",
            "--coordination.messages.topics.sales.longest-backoff=500ms",
            "--coordination.operations.concurrency=4",
            "--coordination.operations.durable.lease=" + Cluster.LEASE);

    /** The number of the operation that a process leaves open. */
    static final long LEFT_OPEN = 0;

    private static final int PAUSE_MILLIS = 250;
    private static final int DECLINE_ONE_IN = 4;

    /**
     * The argument of an operation, and the payload of its message.
     *
     * @param key the node id, or the process for an operation that is left open
     * @param number the {@link System#nanoTime} at the start, which all processes on a Linux machine share
     */
    record Sale(String key, long number) {}

    /** An expected failure. It has no stack trace, to keep the logs short. */
    private static final class Declined extends RuntimeException {

        private static final long serialVersionUID = 1;

        Declined(String message) {
            super(message, null, false, false);
        }
    }

    private final DurableOperations durable;
    private final DurableOperation<Sale, Boolean> sell;
    private final AtomicOperationExecutor operations;
    private final CrossInstanceSynchronizer messages;
    private final TransactionTemplate transactions;
    private final Steps steps;
    private final Reporter reporter;
    private final String node;
    private final String process;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread worker = new Thread(this::sellUntilStopped, "sales");

    DurableLoad(
            DurableOperations durable,
            AtomicOperationExecutor operations,
            CrossInstanceSynchronizer messages,
            TransactionTemplate transactions,
            Steps steps,
            Reporter reporter,
            @Value("${coordination.node-id}") String node,
            @Value("${process.writer}") String process) {
        this.durable = durable;
        this.operations = operations;
        this.messages = messages;
        this.transactions = transactions;
        this.steps = steps;
        this.reporter = reporter;
        this.node = node;
        this.process = process;
        this.sell = durable.define("sell", Sale.class, Boolean.class)
                .rollback((sale, context) -> steps.add(Step.UNDONE, sale.key(), sale.number()))
                .register();
    }

    @EventListener
    void onApplicationReady(ApplicationReadyEvent event) {
        worker.start();
    }

    /** Waits for the last sale, because the database is closed afterwards. */
    @EventListener
    void onContextClosed(ContextClosedEvent event) throws InterruptedException {
        stopped.countDown();
        worker.join();
    }

    private void sellUntilStopped() {
        try {
            leaveOpen(new Sale(process, LEFT_OPEN));
            for (int count = 1; !stopped.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS); count++) {
                sell(new Sale(node, System.nanoTime()), count % DECLINE_ONE_IN);
            }
        } catch (InterruptedException | RuntimeException failure) {
            reporter.report(Kind.BROKEN, "sales: " + failure);
        }
    }

    /** Uses an executor that is never closed, because the application's would undo the operation at shutdown. */
    private void leaveOpen(Sale sale) throws InterruptedException {
        Object unused = new OperationExecutorBuilder()
                .build()
                .submit(sell.ofAsync(sale, context -> {
                            steps.add(Step.BEGUN, sale.key(), sale.number());
                            return new CompletableFuture<Boolean>();
                        })
                        .withTimeout(null));
    }

    /** A sale of no seats fails after it has published its message. */
    private void sell(Sale sale, int seats) throws InterruptedException {
        try {
            operations.execute(sell.of(sale, context -> {
                steps.add(Step.BEGUN, sale.key(), sale.number());
                return transactions.execute(transaction -> {
                    steps.add(Step.COMPLETED, sale.key(), sale.number());
                    messages.publish("sales", sale);
                    if (seats == 0) {
                        throw new Declined("The sale has no seats.");
                    }
                    durable.succeedWithTransaction(true);
                    return true;
                });
            }));
        } catch (Declined | OperationFailedException failure) {
            if (seats > 0) {
                throw failure;
            }
        }
    }

    /** Records each step with the version of the starter that has run it, in the current transaction if there is one. */
    static class Steps {

        private final JdbcTemplate jdbc;
        private final String product;

        Steps(JdbcTemplate jdbc, @Value("${process.product:today}") String product) {
            this.jdbc = jdbc;
            this.product = product;
        }

        void add(Step step, String key, long number) {
            jdbc.update(
                    "insert into step (kind, work_key, work_number, product) values (?, ?, ?, ?)",
                    step.name(),
                    key,
                    number,
                    product);
        }
    }

    static class Shipping {

        /** The listener rejects younger messages, so that it always has a backlog. */
        private static final Duration DELAY = Duration.ofSeconds(3);

        private final Steps steps;

        Shipping(Steps steps) {
            this.steps = steps;
        }

        @CausalListener(
                topic = "sales",
                name = "shipping",
                oncePerApplication = true,
                key = "#sale.key",
                attempts = 100)
        void ship(Sale sale) {
            steps.add(Step.HANDLED, sale.key(), sale.number());
            if (System.nanoTime() - sale.number() < DELAY.toNanos()) {
                throw new Declined("The sale is not ready for shipping.");
            }
        }
    }

    static class Job {

        private final Steps steps;
        private final ScheduledJobs jobs;

        Job(Steps steps, ScheduledJobs jobs) {
            this.steps = steps;
            this.jobs = jobs;
        }

        @Scheduled(cron = "* * * * * *")
        @SchedulerLock(name = "invoices")
        void sendInvoices() {
            steps.add(
                    Step.TICK,
                    "invoices",
                    jobs.currentTick().orElseThrow().time().toEpochMilli());
        }
    }
}
