package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.metrics.LockMeters;
import io.coordination.spring.metrics.OperationMeters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class OptionalBeansTests {

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withPropertyValues(
                    "management.endpoints.web.exposure.include=*", "spring.datasource.generate-unique-name=true")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationEndpointAutoConfiguration.class,
                    CoordinationHealthAutoConfiguration.class,
                    CoordinationMetricsAutoConfiguration.class,
                    CoordinationOperationsAutoConfiguration.class,
                    JdbcFencingAutoConfiguration.class));

    @Test
    void allBeansAreCreatedWithAllDependencies() {
        contextRunner
                .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                .run(app -> assertThat(app)
                        .hasSingleBean(CoordinationEndpoint.class)
                        .hasSingleBean(LockHistory.class)
                        .hasSingleBean(OperationHistory.class)
                        .hasSingleBean(HealthIndicator.class)
                        .hasSingleBean(LockMeters.class)
                        .hasSingleBean(OperationMeters.class)
                        .hasSingleBean(JdbcFencingGuard.class));
    }

    @Test
    void noMetersWithoutMeterRegistry() {
        contextRunner.run(
                app -> assertThat(app).doesNotHaveBean(LockMeters.class).doesNotHaveBean(OperationMeters.class));
    }

    @Test
    void unexposedEndpointKeepsNoHistory() {
        contextRunner
                .withPropertyValues("management.endpoints.web.exposure.exclude=coordination")
                .run(app -> assertThat(app)
                        .doesNotHaveBean(CoordinationEndpoint.class)
                        .doesNotHaveBean(LockHistory.class)
                        .doesNotHaveBean(OperationHistory.class));
    }

    @Test
    void healthCanBeDisabled() {
        contextRunner
                .withPropertyValues("management.health.coordination.enabled=false")
                .run(app -> assertThat(app).doesNotHaveBean(HealthIndicator.class));
    }

    @Test
    void indicatorSettingOverridesHealthDefault() {
        ApplicationContextRunner healthDisabledRunner =
                contextRunner.withPropertyValues("management.health.defaults.enabled=false");
        healthDisabledRunner.run(app -> assertThat(app).doesNotHaveBean(HealthIndicator.class));
        healthDisabledRunner
                .withPropertyValues("management.health.coordination.enabled=true")
                .run(app -> assertThat(app).hasSingleBean(HealthIndicator.class));
    }

    @Test
    void customIndicatorReplacesTheDefault() {
        HealthIndicator custom = () -> Health.unknown().build();
        contextRunner
                .withBean("coordinationHealthIndicator", HealthIndicator.class, () -> custom)
                .run(app -> assertThat(app).getBean(HealthIndicator.class).isSameAs(custom));
    }
}
