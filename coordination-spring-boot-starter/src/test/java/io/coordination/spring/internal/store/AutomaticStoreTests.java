package io.coordination.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.SchedulerLock;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.JdbcLocksAutoConfiguration;
import io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration;
import io.coordination.spring.internal.lifecycle.Applications;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests which store and which tables the defaults v2 require. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class AutomaticStoreTests {

    @RegisterExtension
    final Applications applications = new Applications();

    @ParameterizedTest
    @CsvSource({"H2, auto, jdbc", "H2, '', jdbc", "H2, redis, redis", "H2, local, local", "NONE, auto, redis"})
    void databaseComesBeforeRedisUnlessAStoreIsNamed(String database, String setting, String expected) {
        ApplicationContext instance =
                applications.start(database, List.of(Applications.Redis.class), "coordination.store=" + setting);

        assertThat(instance.getBean(CoordinationNode.class).store()).isEqualTo(expected);
    }

    /** Has the place of Spring Boot's own. */
    @AutoConfiguration(after = JdbcLocksAutoConfiguration.class, before = RedisLocksAutoConfiguration.class)
    @Import(Applications.Redis.class)
    static class RedisAutoConfiguration {}

    @ImportAutoConfiguration(RedisAutoConfiguration.class)
    static class AutoConfiguredRedis {}

    @Test
    void autoConfiguredRedisIsChosenWithoutADataSource() {
        ApplicationContext instance = applications.start("NONE", List.of(AutoConfiguredRedis.class));

        assertThat(instance.getBean(CoordinationNode.class).store()).isEqualTo("redis");
    }

    @Test
    void startFailsWithoutAStore() {
        assertThatThrownBy(() -> applications.start("NONE", List.of()))
                .rootCause()
                .hasMessageContainingAll(
                        "neither a DataSource nor a RedisConnectionFactory", "coordination.store=local");
    }

    @Test
    void databaseInMemoryGetsAWarning(CapturedOutput output) {
        applications.start("H2", List.of(), "coordination.store=jdbc");
        assertThat(output).doesNotContain("database is in memory");

        applications.start("H2", List.of());
        assertThat(output).contains("database is in memory");
    }

    @ParameterizedTest
    @CsvSource({"'', v1, true", "v1, v1, false", "v2, v2, false"})
    void endpointShowsTheDefaults(String setting, String shown, boolean isRecommended, CapturedOutput output) {
        ApplicationContext instance = applications.start(
                "NONE",
                List.of(),
                "coordination.defaults=" + setting,
                "coordination.store=local",
                "management.endpoints.web.exposure.include=coordination");

        assertThat(instance.getBean(CoordinationEndpoint.class)
                        .report(null, null)
                        .defaults())
                .isEqualTo(shown);
        assertThat(output.getAll().contains("Set coordination.defaults=v2")).isEqualTo(isRecommended);
    }

    @EnableScheduling
    static class Invoices {

        @Scheduled(cron = "0 0 3 29 2 *")
        @SchedulerLock(name = "invoices")
        public void send() {}
    }

    @ParameterizedTest
    @CsvSource({"job, false", "mailbox, true", "outbox_cursor, true"})
    void missingTableOfAUsedFeatureFailsTheStart(String table, boolean isDurable) {
        String topic = "coordination.messages.topics.orders.publish=" + (isDurable ? "durable" : "now");
        String never = "coordination.jdbc.initialize-schema=never";
        List<Class<?>> beans = List.of(Invoices.class);
        applications.start("H2", beans, topic).close();
        applications.jdbc("H2").execute("drop table coordination_" + table);

        assertThatThrownBy(() -> applications.start("H2", beans, topic, never))
                .rootCause()
                .hasMessageContaining("coordination_" + table);

        assertThat(applications
                        .start("H2", beans, topic, never, "coordination.jdbc.require-tables=false")
                        .isRunning())
                .isTrue();
    }
}
