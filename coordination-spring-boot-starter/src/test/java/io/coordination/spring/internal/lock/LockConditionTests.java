package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

class LockConditionTests {

    private static final String ADVISED_CONDITION = "#p0?.toString()?.isBlank() == false";

    static class Orders {
        @Autowired
        DistributedLockManager locks;

        private List<String> held() {
            return locks.locks().stream()
                    .map(lock -> lock.resource().name())
                    .sorted()
                    .toList();
        }

        @WithLock(name = "order", key = "#p0", condition = "#p0 != null")
        @WithLock(name = "audit", condition = "'${mode}' == 'strict'")
        public List<String> save(Long id) {
            return held();
        }

        @WithLock(name = "order", key = "#p0", condition = "#p0 != null")
        public Mono<List<String>> saveLater(Long id) {
            return Mono.fromSupplier(this::held);
        }

        @WithLock(name = "order", key = "#p0", condition = "#p0 != null")
        @AtomicOperation
        public List<String> saveAsOperation(Long id) {
            return held();
        }

        @WithLock(name = "order", key = "#p0")
        public void withoutCondition(Object id) {}

        @WithLock(name = "order", key = "#p0", condition = ADVISED_CONDITION)
        public List<String> withAdvisedCondition(Object id) {
            return held();
        }

        @WithLock(name = "order", condition = "#p0")
        public void withNumber(Long id) {}
    }

    static class Misspelled {
        @WithLock(name = "order", condition = "#result != null")
        public void save(Long id) {}
    }

    private final ApplicationContextRunner runner = LockContext.with(Orders.class)
            .withConfiguration(AutoConfigurations.of(CoordinationOperationsAutoConfiguration.class))
            .withPropertyValues("mode=strict");

    @Test
    void callTakesOnlyTheLocksWhoseConditionsAreTrue() {
        runner.run(context -> {
            Orders orders = context.getBean(Orders.class);
            assertThat(orders.save(1L)).containsExactly("audit", "order");
            assertThat(orders.save(null)).containsExactly("audit");
            assertThat(orders.saveLater(1L).block()).containsExactly("order");
            assertThat(orders.saveLater(null).block()).isEmpty();
            assertThat(orders.saveAsOperation(1L)).containsExactly("order");
            assertThat(orders.saveAsOperation(null)).isEmpty();
        });
    }

    @Test
    void errorsNameTheAttribute() {
        runner.run(context -> {
            Orders orders = context.getBean(Orders.class);
            for (String missing : new String[] {null, "", " "}) {
                assertThatThrownBy(() -> orders.withoutCondition(missing))
                        .hasMessageContaining("condition = \"" + ADVISED_CONDITION + "\"");
                assertThat(orders.withAdvisedCondition(missing)).isEmpty();
            }
            assertThat(List.of(7L, "seven"))
                    .allMatch(id -> orders.withAdvisedCondition(id).contains("order"));
            assertThatThrownBy(() -> orders.withNumber(1L))
                    .hasMessageContainingAll("The condition", "neither true nor false");
        });
        LockContext.with(Misspelled.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("condition", "unknown variable #result"));
    }
}
