package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.connection.ConnectionState;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.connection.ConnectionStatus;
import io.coordination.spring.actuate.ConnectionRow;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationReport;
import io.coordination.spring.event.StateChanged;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

class CoordinationStateAutoConfigurationTests {

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues(
                    "coordination.store=local",
                    "coordination.node-id=box",
                    "management.endpoints.web.exposure.include=*")
            .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationMessagesAutoConfiguration.class,
                    CoordinationStateAutoConfiguration.class,
                    CoordinationEndpointAutoConfiguration.class,
                    CoordinationMetricsAutoConfiguration.class))
            .withUserConfiguration(Door.class);

    @Test
    @SuppressWarnings("unchecked")
    void stateBeanIsExposedInEndpointMetersAndEvents() {
        contextRunner.run(applicationContext -> {
            AtomicStateManager<String, String> door = applicationContext.getBean("door", AtomicStateManager.class);
            assertThat(door.fire("open").status()).isEqualTo(TransitionStatus.COMMITTED);
            assertThat(door.fire("open").status()).isEqualTo(TransitionStatus.NOT_PERMITTED);

            CoordinationReport report =
                    applicationContext.getBean(CoordinationEndpoint.class).report(null, null);
            assertThat(Objects.requireNonNull(report.states())).singleElement().satisfies(row -> {
                assertThat(row.name()).isEqualTo("front door");
                assertThat(row.machine()).isEqualTo("door");
                assertThat(row.state()).isEqualTo("opened");
                assertThat(row.history()).extracting("outcome").containsExactly("not-permitted", "committed");
                assertThat(row.diagram()).startsWith("stateDiagram-v2");
            });
            assertThat(applicationContext
                            .getBean(MeterRegistry.class)
                            .get("coordination.state.transition")
                            .tags("machine", "door", "from", "closed", "to", "opened", "event", "open")
                            .tag("outcome", "committed")
                            .timer()
                            .count())
                    .isOne();
            List<Object> events = applicationContext.getBean(Door.class).events;
            await().until(() -> events.stream()
                    .anyMatch(event -> event instanceof StateChanged changed
                            && changed.name().equals("front door")
                            && changed.transition().version() == 1));
        });
    }

    @Test
    void connectionsAreExposedInEndpointAndEvents() {
        contextRunner.run(applicationContext -> {
            applicationContext
                    .getBean(ConnectionStateSynchronizer.class)
                    .register("bank")
                    .transitionTo(ConnectionState.CONNECTING);

            CoordinationReport report =
                    applicationContext.getBean(CoordinationEndpoint.class).report(null, null);
            assertThat(Objects.requireNonNull(report.connections()))
                    .singleElement()
                    .extracting(ConnectionRow::name, ConnectionRow::state, ConnectionRow::suspected)
                    .containsExactly("bank", "connecting", false);
            List<Object> events = applicationContext.getBean(Door.class).events;
            await().until(() -> events.stream().anyMatch(ConnectionStatus.class::isInstance));
        });
    }

    @Configuration(proxyBeanMethods = false)
    static class Door {

        final List<Object> events = new CopyOnWriteArrayList<>();

        @Bean
        AtomicStateManager<String, String> door(StateManagers managers) {
            return managers.start(
                    StateDefinition.<String, String>named("door")
                            .initial("closed")
                            .transition("closed", "opened", transition -> transition.on("open"))
                            .transition("opened", "closed", transition -> transition.on("close"))
                            .build(),
                    "front door");
        }

        @EventListener
        void onEvent(StateChanged changed) {
            events.add(changed);
        }

        @EventListener
        void onEvent(ConnectionStatus changed) {
            events.add(changed);
        }
    }
}
