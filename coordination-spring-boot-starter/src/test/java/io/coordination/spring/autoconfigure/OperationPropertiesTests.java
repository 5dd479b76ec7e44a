package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OnAbandoned;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.Priority;
import io.coordination.operation.WhenFull;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

@ExtendWith(OutputCaptureExtension.class)
class OperationPropertiesTests {

    private final ApplicationContextRunner contextRunner =
            new ApplicationContextRunner().withUserConfiguration(Properties.class);

    @Test
    void defaultsMatchCoreDefaults() {
        withBoundProperties(operations -> {
            assertThat(operations.options()).isEqualTo(OperationOptions.defaults());
            assertThat(operations.concurrency()).isEqualTo(256);
            assertThat(operations.queueCapacity()).isEqualTo(1024);
            assertThat(operations.reservedForCritical()).isNull();
            assertThat(operations.whenFull()).isEqualTo(WhenFull.REJECT);
            assertThat(operations.shutdown())
                    .isEqualTo(new OperationProperties.Shutdown(Duration.ofSeconds(20), false));
        });
    }

    @Test
    void everyOptionCanBeSet() {
        withBoundProperties(
                operations -> assertThat(operations.options())
                        .isEqualTo(OperationOptions.defaults()
                                .withPriority(Priority.LOW)
                                .withTimeout(Duration.ofSeconds(1))
                                .withQueueTimeout(Duration.ofSeconds(2))
                                .withDeadline(Duration.ofSeconds(3))
                                .withInterrupt(false)
                                .withCancelGrace(Duration.ZERO)
                                .withOnAbandoned(OnAbandoned.RELEASE_SLOT)
                                .withRetries(4, Duration.ZERO)
                                .withRollbackTimeout(Duration.ofSeconds(5))
                                .withRollbackAttempts(6)),
                "coordination.operations.priority=low",
                "coordination.operations.timeout=1s",
                "coordination.operations.queue-timeout=2s",
                "coordination.operations.deadline=3s",
                "coordination.operations.interrupt=false",
                "coordination.operations.cancel-grace=0",
                "coordination.operations.on-abandoned=release-slot",
                "coordination.operations.retries=4",
                "coordination.operations.retry-backoff=0",
                "coordination.operations.rollback-timeout=5s",
                "coordination.operations.rollback-attempts=6");
    }

    @Test
    void allInvalidValuesAreReportedTogether(CapturedOutput output) {
        assertStartupFails(Map.ofEntries(
                Map.entry("concurrency", "0"),
                Map.entry("queue-capacity", "-1"),
                Map.entry("reserved-for-critical", "-2"),
                Map.entry("offer-timeout", "0"),
                Map.entry("aging-interval", "-1s"),
                Map.entry("remembered-ids", "0"),
                Map.entry("remember-for", "0s"),
                Map.entry("stall-threshold", "-3s"),
                Map.entry("timeout", "0"),
                Map.entry("queue-timeout", "0s"),
                Map.entry("deadline", "-1ms"),
                Map.entry("cancel-grace", "-1s"),
                Map.entry("retries", "-1"),
                Map.entry("retry-backoff", "-5s"),
                Map.entry("rollback-timeout", "366d"),
                Map.entry("rollback-attempts", "0"),
                Map.entry("shutdown.timeout", "0s")));

        assertThat(output)
                .contains("APPLICATION FAILED TO START")
                .contains("coordination.operations.concurrency", "concurrency must be positive, but was 0.")
                .contains("coordination.operations.queue-capacity", "queueCapacity must be positive, but was -1.")
                .contains("coordination.operations.reserved-for-critical", "must not be negative, but was -2.")
                .contains("coordination.operations.offer-timeout", "offerTimeout must be positive")
                .contains("coordination.operations.aging-interval", "agingInterval must be from 0 ms to 365 d")
                .contains("coordination.operations.remembered-ids", "the number of remembered ids must be positive")
                .contains(
                        "coordination.operations.remember-for",
                        "the time for which ids are remembered must be positive")
                .contains("coordination.operations.stall-threshold", "stallThreshold must be positive")
                .contains(
                        "coordination.operations.timeout", "timeout must be positive and at most 365 d, but was 0 ms.")
                .contains("coordination.operations.queue-timeout", "queueTimeout must be positive")
                .contains("coordination.operations.deadline", "deadline must be positive")
                .contains("coordination.operations.cancel-grace", "cancelGrace must be from 0 ms")
                .contains("coordination.operations.retries", "retries must be from 0 to 1000, but was -1.")
                .contains("coordination.operations.retry-backoff", "retryBackoff must be from 0 ms")
                .contains("coordination.operations.rollback-timeout", "at most 365 d, but was 366 d.")
                .contains(
                        "coordination.operations.rollback-attempts",
                        "rollbackAttempts must be from 1 to 1000, but was 0.")
                .contains("coordination.operations.shutdown.timeout", "shutDownTimeout must be positive");
    }

    @Test
    void criticalReservationMustBeLessThanQueueCapacity(CapturedOutput output) {
        assertStartupFails(Map.of("queue-capacity", "10", "reserved-for-critical", "10"));

        assertThat(output)
                .contains("coordination.operations.reserved-for-critical")
                .contains("At least one of the queue's 10 slots must remain available to all operations.");
    }

    private static void assertStartupFails(Map<String, Object> operations) {
        SpringApplication application = new SpringApplication(Properties.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        Map<String, Object> settings = new HashMap<>();
        operations.forEach((name, value) -> settings.put("coordination.operations." + name, value));
        application.setDefaultProperties(settings);
        assertThatThrownBy(application::run).isInstanceOf(Exception.class);
    }

    private void withBoundProperties(Consumer<OperationProperties> assertions, String... settings) {
        contextRunner
                .withPropertyValues(settings)
                .run(app -> assertions.accept(
                        app.getBean(CoordinationProperties.class).operations()));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(CoordinationProperties.class)
    static class Properties {}
}
