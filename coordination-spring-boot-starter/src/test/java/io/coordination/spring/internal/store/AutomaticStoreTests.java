package io.coordination.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.SchedulerLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.JdbcLocksAutoConfiguration;
import io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration;
import io.coordination.spring.internal.lifecycle.Applications;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests which store and which tables an application requires. */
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
    void annotationFailsTheStartWithoutAStore() {
        assertThatThrownBy(() -> applications.start("NONE", List.of(Invoices.class)))
                .hasMessageContainingAll(
                        "neither a DataSource nor a RedisConnectionFactory", "coordination.store: local");
    }

    @Test
    void contextWithoutAStoreStartsAndRefusesEachUse() {
        ApplicationContext instance = applications.start("NONE", List.of());
        CrossInstanceSynchronizer messages = instance.getBean(CrossInstanceSynchronizer.class);

        List.<ThrowingCallable>of(
                        () -> instance.getBean(DistributedLockManager.class).tryAcquire(Resource.named("order")),
                        () -> messages.publish("orders", "sold"),
                        () -> messages.subscribe(Subscriber.of("orders", String.class, message -> {})))
                .forEach(use -> assertThatThrownBy(use).hasMessageContaining("needs a store"));
    }

    static class OwnHsqldb {
        @Bean
        DataSource dataSource() {
            return new EmbeddedDatabaseBuilder().generateUniqueName(true).build();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unsupportedDatabaseInMemorySelectsLocal(boolean isOwnBean, CapturedOutput output) throws Exception {
        ApplicationContext instance = applications.start(
                "H2",
                isOwnBean ? List.of(Invoices.class, OwnHsqldb.class) : List.of(Invoices.class),
                "spring.datasource.url=jdbc:hsqldb:mem:" + applications.name);
        CrossInstanceSynchronizer messages = instance.getBean(CrossInstanceSynchronizer.class);
        CompletableFuture<String> received = new CompletableFuture<>();
        messages.subscribe(Subscriber.of("orders", String.class, message -> received.complete(message.payload())));

        instance.getBean(DistributedLockManager.class)
                .run(
                        Resource.named("order"),
                        lease -> instance.getBean(TransactionTemplate.class)
                                .executeWithoutResult(status -> messages.publish("orders", "sold")));

        assertThat(received.get(30, TimeUnit.SECONDS)).isEqualTo("sold");
        assertThat(instance.getBean(CoordinationNode.class).store()).isEqualTo("local");
        assertThat(output).containsOnlyOnce("uses the store local");
    }

    @Test
    void unsupportedDatabaseInAFileBlamesNoValue(@TempDir Path folder) {
        assertThatThrownBy(() -> applications.start(
                        "H2",
                        List.of(),
                        "spring.datasource.url=jdbc:hsqldb:file:" + folder.resolve("shop") + ";shutdown=true"))
                .rootCause()
                .hasMessageContaining("PostgreSQL")
                .hasMessageNotContaining("is invalid");
    }

    @Test
    void h2InAFileGetsAWarningThatNamesRedis(@TempDir Path folder, CapturedOutput output) {
        applications
                .start("H2", List.of(), "spring.datasource.url=jdbc:h2:" + folder.resolve("shop"))
                .close();

        assertThat(output).contains("H2 database", "coordination.store=redis");
    }

    @Test
    void databaseInMemoryGetsAWarning(CapturedOutput output) {
        applications.start("H2", List.of(), "coordination.store=jdbc");
        assertThat(output).doesNotContain("database is in memory");

        applications.start("H2", List.of());
        assertThat(output).contains("database is in memory");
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
    }
}
