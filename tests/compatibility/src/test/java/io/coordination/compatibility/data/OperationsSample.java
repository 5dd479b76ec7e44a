package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.StuckOperation;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.operation.RollbackContext;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A sample of the journal of a killed instance. It has a finished operation, a stuck one, an open one, and an open saga
 * under a lock.
 */
final class OperationsSample {

    private static final Order FINISHED = order("finished");
    private static final Order STUCK = order("stuck");
    private static final Order OPEN = order("open");
    private static final Order SAGA = order("saga");

    record Order(String id, String seat, BigDecimal price, LocalDate day, List<String> guests) {}

    record Receipt(String order, long number) {}

    private OperationsSample() {}

    private static Order order(String name) {
        return new Order(
                name + " für 界",
                "'" + name + "' \\ 🔑",
                new BigDecimal("12.50"),
                LocalDate.of(2026, 7, 2),
                List.of("Süd", "\"Nord\"\n"));
    }

    static void leaveBehind(Product product) {
        AtomicReference<RowSnapshot> rowsWhenKilled = new AtomicReference<>();
        Payments payments = new Payments();
        try (ConfigurableApplicationContext application = start(product, "Kasse Süd", "1h", payments)) {
            Steps steps = application.getBean(Steps.class);
            DurableOperations operations = application.getBean(DurableOperations.class);
            steps.charge(FINISHED);
            operations.flush().join();

            payments.onCharge = payments.onRefund = () -> {
                throw new IllegalStateException("Die Bank für 'Süd' ist offline");
            };
            assertThatThrownBy(() -> steps.charge(STUCK)).hasStackTraceContaining("offline");
            Await.untilAsserted(() -> assertThat(operations.stuck(10)).hasSize(1));

            payments.onRefund = () -> {};
            payments.onCharge = () -> {
                payments.onCharge = () -> rowsWhenKilled.set(new RowSnapshot(
                        product.database(),
                        "coordination_operation",
                        "coordination_operation_end",
                        "coordination_operation_lock",
                        "coordination_operation_owner"));
                CompletableFuture.runAsync(() -> steps.charge(OPEN)).join();
            };
            application.getBean(Sale.class).sell(SAGA);
        }
        rowsWhenKilled.get().restore();
        JdbcTemplate jdbc = new JdbcTemplate(product.database());
        // The result is retained, the next try of the stuck rollback is not due, and the owner seems to be alive
        jdbc.update("update coordination_operation set due_at = due_at + ? where owner = ''", FIFTY_YEARS);
        jdbc.update("update coordination_operation set due_at = due_at - ? where owner <> ''", FIFTY_YEARS);
        jdbc.update("update coordination_operation_owner set expires_at = expires_at + ?", FIFTY_YEARS);
    }

    static void assertRecovered(Product product) throws Exception {
        JdbcTemplate jdbc = new JdbcTemplate(product.database());
        // The owners of other samples expire much earlier
        String killed = jdbc.queryForObject(
                "select id from coordination_operation_owner order by expires_at desc limit 1", String.class);
        Payments payments = new Payments();
        try (ConfigurableApplicationContext application = start(product, "box-a", "200ms", payments)) {
            assertStoredResult(application.getBean(Steps.class), payments);

            application.getBean(DistributedLockManager.class).run(Resource.of("seat", SAGA.seat()), lease -> {});
            assertThat(payments.calls)
                    .as("rollbacks before the next holder of the saga's lock")
                    .containsExactly(
                            List.of("refund", SAGA), List.of("free", SAGA, receipt(SAGA)), List.of("cancel", SAGA));
            payments.calls.clear();

            jdbc.update("update coordination_operation_owner set expires_at = 1 where id = ?", killed);
            Await.untilAsserted(() -> assertThat(payments.calls)
                    .as("rollbacks after the lease of the killed instance has expired")
                    .containsExactly(List.of("refund", OPEN)));
            payments.calls.clear();

            assertStuck(application.getBean(DurableOperations.class), payments);
        }
    }

    private static void assertStoredResult(Steps steps, Payments payments) {
        assertThat(steps.charge(FINISHED)).as("stored result").isEqualTo(receipt(FINISHED));
        Order other = new Order(FINISHED.id(), "B-1", FINISHED.price(), FINISHED.day(), FINISHED.guests());
        assertThatThrownBy(() -> steps.charge(other))
                .as("call with the same id and other arguments")
                .isInstanceOfSatisfying(
                        DurableOperationException.class,
                        refusal -> assertThat(refusal.reason())
                                .isEqualTo(DurableOperationException.Reason.OTHER_ARGUMENTS));
        assertThat(payments.calls).as("calls for a finished operation").isEmpty();
    }

    private static void assertStuck(DurableOperations operations, Payments payments) {
        List<StuckOperation> stuck = operations.stuck(10);
        assertThat(stuck).as("stuck operations").singleElement().satisfies(operation -> {
            assertThat(operation.name()).isEqualTo("charge");
            assertThat(operation.operationId()).isEqualTo("charge:" + STUCK.id());
            assertThat(operation.steps()).containsExactly("charge");
            assertThat(operation.nodeId()).isEqualTo("Kasse Süd");
            assertThat(operation.tries()).isEqualTo(1);
            assertThat(operation.nextTryIn()).isPositive();
            assertThat(operation.problem()).contains("Die Bank für 'Süd' ist offline");
            assertThat(operation.isUnknown()).isFalse();
        });
        assertThat(operations.retry(stuck.get(0).id())).as("retry").isTrue();
        Await.untilAsserted(() -> assertThat(operations.stuck(10))
                .as("stuck operations after the retry")
                .isEmpty());
        assertThat(payments.calls).as("rollbacks after the retry").containsExactly(List.of("refund", STUCK));
    }

    private static Receipt receipt(Order order) {
        return new Receipt(order.id(), Long.MAX_VALUE);
    }

    private static ConfigurableApplicationContext start(Product product, String node, String lease, Payments payments) {
        return Application.start(
                List.of(Sale.class, Steps.class),
                Map.of("database", product.database(), "payments", payments),
                "--spring.application.name=" + product.application(),
                "--coordination.node-id=" + node,
                "--coordination.store=local",
                // A lock with the default lease would get the short lease of the journal
                "--coordination.locks.lease=1m",
                "--coordination.operations.concurrency=4",
                "--coordination.operations.rollback-attempts=1",
                "--coordination.operations.durable.retry-backoff=15m",
                "--coordination.operations.durable.lease=" + lease);
    }

    /** Records the calls of the operations, each as its name and its arguments. */
    static final class Payments {

        final List<List<Object>> calls = new CopyOnWriteArrayList<>();
        volatile Runnable onCharge = () -> {};
        volatile Runnable onRefund = () -> {};
    }

    static class Sale {

        private final Steps steps;
        private final Payments payments;

        Sale(Steps steps, Payments payments) {
            this.steps = steps;
            this.payments = payments;
        }

        @WithLock(name = "seat", key = "#order.seat")
        @AtomicOperation(name = "sell", key = "#order.seat", rollback = "cancel", durable = true)
        public void sell(Order order) {
            steps.reserve(order);
            steps.charge(order);
        }

        public void cancel(Order order) {
            payments.calls.add(List.of("cancel", order));
        }
    }

    static class Steps {

        private final Payments payments;

        Steps(Payments payments) {
            this.payments = payments;
        }

        @AtomicOperation(name = "reserve", rollback = "free", durable = true)
        public Receipt reserve(Order order) {
            return receipt(order);
        }

        public void free(Order order, RollbackContext context) {
            payments.calls.add(List.of("free", order, context.result()));
        }

        @AtomicOperation(name = "charge", id = "#order.id", rollback = "refund", durable = true)
        public Receipt charge(Order order) {
            payments.calls.add(List.of("charge", order));
            payments.onCharge.run();
            return receipt(order);
        }

        public void refund(Order order) {
            payments.calls.add(List.of("refund", order));
            payments.onRefund.run();
        }
    }
}
