package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperations;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.groups.Tuple;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A sample of a tenant's finished operation and stuck rollback. The reader declares the parameters in another order, and
 * has a further one.
 */
final class NamedArgumentsSample {

    private static final String TENANT = "Süd 🔑";
    private static final String PAYER = "Zoë '界'";

    /** Without the header with the class of the number, JSON would return an {@code Integer}. */
    private static final Map<String, Object> AMOUNT = Map.of("cents", 7L);

    private NamedArgumentsSample() {}

    static void leaveBehind(Product product) {
        try (ConfigurableApplicationContext application = start(product, OldBank.class)) {
            OldBank bank = application.getBean(OldBank.class);
            Tenants.runAs(TENANT, () -> {
                bank.transfer("finished", PAYER, AMOUNT);
                assertThatThrownBy(() -> bank.transfer("stuck", PAYER, AMOUNT)).hasStackTraceContaining("offline");
            });
            DurableOperations operations = application.getBean(DurableOperations.class);
            Await.untilAsserted(() -> assertThat(operations.stuck(10)).hasSize(1));
        }
        // The result is retained, and the next try of the stuck rollback is not due
        new JdbcTemplate(product.database())
                .update("update coordination_operation set due_at = due_at + ? where name = 'transfer'", FIFTY_YEARS);
    }

    static void assertMatchedByName(Product product) {
        try (ConfigurableApplicationContext application = start(product, NewBank.class)) {
            NewBank bank = application.getBean(NewBank.class);
            Tenants.runAs(TENANT, () -> {
                assertThat(bank.transfer(PAYER, "finished", AMOUNT, null))
                        .as("result of a repeated call")
                        .isEqualTo("old receipt");
                assertThatThrownBy(() -> bank.transfer("Bob", "finished", AMOUNT, null), "call with other arguments")
                        .isInstanceOf(DurableOperationException.class);
            });
            Tenants.runAs(
                    "Nord",
                    () -> assertThatThrownBy(
                                    () -> bank.transfer(PAYER, "finished", AMOUNT, null), "call of another tenant")
                            .hasMessageContaining("tenant"));

            DurableOperations operations = application.getBean(DurableOperations.class);
            assertThat(operations.retry(operations.stuck(10).get(0).id())).isTrue();
            Await.untilAsserted(() -> assertThat(bank.refunds())
                    .as("arguments and tenant of the rollback")
                    .containsExactly(tuple(PAYER, "stuck", AMOUNT, null, TENANT)));
        }
    }

    private static ConfigurableApplicationContext start(Product product, Class<?> bank) {
        return Application.start(
                product,
                "named-arguments",
                List.of(Tenants.class, bank),
                "--coordination.operations.rollback-attempts=1",
                "--coordination.operations.durable.retry-backoff=15m");
    }

    static class OldBank {

        @AtomicOperation(name = "transfer", id = "#order", rollback = "refund", durable = true)
        public String transfer(String order, String payer, Map<String, Object> amount) {
            if (order.equals("stuck")) {
                throw new IllegalStateException("The bank is offline");
            }
            return "old receipt";
        }

        public void refund(String order, String payer, Map<String, Object> amount) {
            throw new IllegalStateException("The bank is offline for " + order);
        }
    }

    static class NewBank {

        private final List<Tuple> refunds = new CopyOnWriteArrayList<>();

        @AtomicOperation(name = "transfer", id = "#order", rollback = "refund", durable = true)
        public String transfer(String payer, String order, Map<String, Object> amount, @Nullable String note) {
            return "new receipt";
        }

        public void refund(String payer, String order, Map<String, Object> amount, @Nullable String note) {
            refunds.add(tuple(payer, order, amount, note, Tenants.current()));
        }

        List<Tuple> refunds() {
            return refunds;
        }
    }
}
