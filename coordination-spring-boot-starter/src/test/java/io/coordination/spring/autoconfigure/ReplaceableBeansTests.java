package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.SpringTransactions;
import io.coordination.job.JobStore;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.MessageHistory;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.actuate.OperationTotals;
import io.coordination.spring.metrics.LockMeters;
import io.coordination.spring.metrics.ObservedOperations;
import io.coordination.spring.metrics.OperationMeters;
import io.coordination.spring.surroundings.LogKeys;
import io.coordination.spring.surroundings.PropagatedContext;
import io.coordination.state.SharedStateStore;
import io.coordination.time.TimeSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Covers the beans that the manual lets an application replace, and that no test of their feature replaces. */
@Tag("integration")
class ReplaceableBeansTests {

    private static final List<Class<?>> REPLACEABLE = List.of(
            CoordinationEndpoint.class,
            CoordinationNode.class,
            JobStore.class,
            LockHistory.class,
            LogKeys.class,
            MessageHistory.class,
            ObservedOperations.class,
            OperationHistory.class,
            OperationTotals.class,
            PropagatedContext.class,
            SharedStateStore.class,
            SpringTransactions.class,
            TimeSource.class);

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withUserConfiguration(Application.class)
            .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
            .withBean(ObservationRegistry.class, ObservationRegistry::create)
            .withPropertyValues(
                    "spring.application.name=shop",
                    "coordination.peers.enabled=false",
                    "management.endpoints.web.exposure.include=coordination");

    /** The second application takes its beans from the first, which saves building each one by hand. */
    @Test
    void ownBeansReplaceThoseOfTheStarter() {
        runner.run(first -> {
            ApplicationContextRunner withOwnBeans = runner;
            for (Class<?> type : REPLACEABLE) {
                withOwnBeans = withBeanOf(first, type, withOwnBeans);
            }

            withOwnBeans.run(second -> assertThat(REPLACEABLE)
                    .allSatisfy(type -> assertThat(second).getBeanNames(type).containsExactly(ownName(type))));
        });
    }

    @Test
    void ownMetersReplaceThoseOfTheStarter() {
        LockMeters locks = new LockMeters();
        OperationMeters operations = new OperationMeters("sales");

        runner.withBean(LockMeters.class, () -> locks)
                .withBean(OperationMeters.class, () -> operations)
                .run(app -> {
                    assertThat(app.getBeansOfType(LockMeters.class).values()).containsExactly(locks);
                    assertThat(app.getBeansOfType(OperationMeters.class).values())
                            .containsExactly(operations);
                });
    }

    private static <T> ApplicationContextRunner withBeanOf(
            ApplicationContext source, Class<T> type, ApplicationContextRunner runner) {
        T bean = source.getBean(type);
        return runner.withBean(ownName(type), type, () -> bean);
    }

    private static String ownName(Class<?> type) {
        return "own" + type.getSimpleName();
    }

    @EnableStarter(with = {"DataSource", "DataSourceTransactionManager", "Transaction"})
    static class Application {}
}
