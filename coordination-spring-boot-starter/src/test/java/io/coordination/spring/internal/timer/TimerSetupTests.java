package io.coordination.spring.internal.timer;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.CausalListener;
import io.coordination.jdbc.JdbcOutbox;
import io.coordination.jdbc.OutboxTable;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.state.SharedStateException;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests when an application needs the table of timers, and which of its instances fire them. */
@Timeout(120)
@Tag("system")
class TimerSetupTests {

    @RegisterExtension
    final Applications applications = new Applications();

    record Seller(Timers timers) {}

    static class Worker {

        final Queue<String> expired = new ConcurrentLinkedQueue<>();

        @CausalListener(topic = "expiry", oncePerApplication = true)
        void expire(String seat) {
            expired.add(seat);
        }
    }

    static class Door {

        @Bean
        StateDefinition<String, Void> definition() {
            return StateDefinition.<String, Void>named("door")
                    .initial("open")
                    .transition("open", "shut", shut -> shut.after(Duration.ofMillis(1)))
                    .build();
        }
    }

    @Test
    void workerSendsNothingUntilAnotherInstanceUsesTimers() {
        JdbcTemplate jdbc = applications.jdbc("H2");
        jdbc.batchUpdate("set query_statistics_max_entries 10000", "set query_statistics true");
        var worker = applications.start("H2", List.of(Worker.class, SimpleMeterRegistry.class));
        MeterRegistry meters = worker.getBean(MeterRegistry.class);
        eventually(() -> assertThat(jdbc.queryForList(
                        "select sql_statement from information_schema.query_statistics", String.class))
                .anyMatch(sql -> sql.contains("_cursor set seen_at"))
                .noneMatch(sql -> sql.contains("_timer")));
        assertThat(meters.find("coordination.timers.pending").gauge()).isNull();

        try (var seller = applications.start("H2", List.of(Seller.class, SimpleMeterRegistry.class))) {
            seller.getBean(Timers.class).publishAfter("expiry", "1", "A1", Duration.ofHours(1));
            assertThat(seller.getBean(MeterRegistry.class)
                            .get("coordination.timers.lateness")
                            .timer()
                            .count())
                    .isZero();
            seller.getBean(Timers.class).publishAfter("expiry", "2", "A2", Duration.ofHours(1));
        }
        jdbc.update("update coordination_outbox_timer set due_at = due_at - 3660000000 where timer_id = '1'");

        eventually(() -> {
            assertThat(worker.getBean(Worker.class).expired).containsExactly("A1");
            assertThat(meters.get("coordination.timers.pending").gauge().value())
                    .isOne();
            assertThat(meters.get("coordination.timers.overdue").timeGauge().value())
                    .isZero();
            assertThat(meters.get("coordination.timers.lateness")
                            .tag("topic", "expiry")
                            .timer()
                            .totalTime(TimeUnit.SECONDS))
                    .isGreaterThanOrEqualTo(60);
        });
    }

    static class OwnOutbox {

        @Bean
        DataSource first(@Value("${url}") String url) {
            return new DriverManagerDataSource(url);
        }

        @Bean
        DataSource second() {
            return new DriverManagerDataSource("jdbc:h2:mem:");
        }

        @Bean
        JdbcOutbox outbox(DataSource first) {
            return new JdbcOutbox(first, new OutboxTable(OutboxTable.DEFAULT_NAME, ""));
        }
    }

    @Test
    void timersFollowTheApplicationsOwnOutbox() {
        applications.start("H2", List.of(Worker.class)).close();
        var context = applications.start(
                "NONE",
                List.of(OwnOutbox.class, Seller.class),
                "url=" + applications.url("H2"),
                "coordination.store=local",
                "coordination.messages.topics.expiry.publish=durable");

        context.getBean(Timers.class).publishAfter("expiry", "1", "A1", Duration.ZERO);

        eventually(() -> assertThat(applications.jdbc("H2").queryForList("select id from coordination_outbox_log"))
                .hasSize(1));
    }

    @Test
    void missingTableFailsOnlyAnApplicationThatUsesTimers() {
        applications.start("H2", List.of(Worker.class)).close();
        String never = "coordination.jdbc.initialize-schema=never";

        Timers timers = applications.start("H2", List.of(Worker.class), never).getBean(Timers.class);

        assertThatThrownBy(() -> timers.cancel("expiry", "1"))
                .hasMessageContaining("coordination_outbox_timer is missing");
        assertThatThrownBy(() -> applications.start("H2", List.of(Seller.class), never))
                .hasMessageContainingAll("coordination_outbox_timer is missing", "R__coordination_tables.sql");
    }

    @Test
    void startFailsWithoutADatabaseForTimersOrStates() {
        assertThatThrownBy(() -> applications.start("NONE", List.of(Seller.class), "coordination.store=local"))
                .hasMessageContaining("Timers need a durable topic");
        assertThatThrownBy(() -> applications.start(
                        "H2", List.of(Door.class, Applications.Redis.class), "coordination.store=redis"))
                .hasMessageContaining("not in the application's database");
    }

    static class LateDatabase extends DelegatingDataSource {

        volatile boolean isAvailable;

        LateDatabase(@Value("${spring.datasource.url}") String url) {
            super(new DriverManagerDataSource(url));
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (!isAvailable) {
                throw new SQLTransientConnectionException("The database is starting.");
            }
            return super.getConnection();
        }
    }

    @Test
    void timeoutsWorkOnceTheDatabaseIsAvailable() {
        var context = applications.start(
                "H2", List.of(Door.class, Seller.class, LateDatabase.class), "coordination.store=local");
        StateDefinition<?, ?> door = context.getBean(StateDefinition.class);

        context.getBean(LateDatabase.class).isAvailable = true;

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(SharedStateException.class)
                .until(() -> context.getBean(SharedStates.class)
                        .start(door, "1")
                        .state()
                        .equals("shut"));
    }

    @Test
    void stateTimeoutNeedsOnlyItsBeanAndSurvivesARestartOfTheContext() {
        var context = applications.start("H2", List.of(Door.class));
        StateDefinition<?, ?> door = context.getBean(StateDefinition.class);
        SharedStates states = context.getBean(SharedStates.class);
        String key = "front door\n" + "😀".repeat(300);
        context.stop();
        context.start();

        states.start(door, key);

        eventually(() -> assertThat(states.of(door, key).state()).isEqualTo("shut"));
    }
}
