package io.coordination.jdbc.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.TopicLog;
import io.coordination.jdbc.JdbcDurableStore;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.RealDatabase;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.support.server.Postgres;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("integration")
class FloorKeeperTests {

    private static final String TOPIC = "sales";
    private static final OutboxTable OUTBOX = new OutboxTable(OutboxTable.DEFAULT_NAME, "shop");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String MOVE_FLOORS =
            "update coordination_outbox_cursor set seen_at = seen_at + ? where kind = 'FLOOR'";
    private static final String INSERT_BELOW_FLOOR =
            "insert into coordination_outbox_log select ?, id, 0, 1, 'web/1', 1, null, null, '', null from coordination_outbox_cursor where kind = 'HEAD'";

    @Test
    void messageIsFoundAfterTheClockWasSetBack() {
        DataSource database = Postgres.start();
        Stream.of(OutboxTable.SCRIPT, JdbcDurableStore.SCRIPT)
                .forEach(script -> RealDatabase.runScript(database, script, sql -> sql));
        JdbcTemplate jdbc = new JdbcTemplate(database);
        Connections connections = BorrowedConnections.ofCaller(database);
        DurableTables tables = new DurableTables(OUTBOX, "", OwnConnections.of(database), connections, connections);
        TopicLog log = new JdbcTopicLog(tables, new OutboxWriter(database, OUTBOX, ""));
        new JdbcCursors(tables).change(TOPIC, progress -> new Changes(List.of(), List.of()));
        AtomicLong nanos = new AtomicLong();
        FloorKeeper keeper = new FloorKeeper(tables, nanos::get);
        Runnable heartbeat = () -> keeper.maintain(new PostgresDialect(), 1_000);
        await().untilAsserted(() -> {
            heartbeat.run();
            assertThat(jdbc.update(MOVE_FLOORS, Sql.toMicros(HOUR))).isOne();
        });

        jdbc.update(INSERT_BELOW_FLOOR, "while the clock is behind");
        assertThat(log.assignPositions(TOPIC, 9)).isOne();

        jdbc.update(INSERT_BELOW_FLOOR, "committed after it has caught up");
        jdbc.update(MOVE_FLOORS, -2 * Sql.toMicros(HOUR));
        assertThat(log.assignPositions(TOPIC, 9)).isZero();

        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        heartbeat.run();
        assertThat(log.assignPositions(TOPIC, 9)).isOne();
    }
}
