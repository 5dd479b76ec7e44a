package io.coordination.jdbc;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.ProcessId;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.Mailbox.Packet;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Resource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Tests for {@link FallbackMailbox}. A connection to another database on the same server simulates a connection pooler:
 * it accepts LISTEN but receives no notifications.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class FallbackMailboxTests {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final DataSource database = RealDatabase.POSTGRESQL.dataSource();
    private final MailboxTable table =
            new MailboxTable("mailbox_" + UUID.randomUUID().toString().replace("-", ""));
    private final List<PostgresWakeUps> activeWakeUps = new ArrayList<>();

    private record Instance(Mailbox mailbox, List<String> received) {
        Instance(Mailbox mailbox) {
            this(mailbox, new CopyOnWriteArrayList<>());
            mailbox.open(received::add);
        }

        void send(Instance to, String payload) {
            mailbox.send(List.of(new Packet(to.mailbox.address(), payload)));
        }

        List<String> poll() {
            mailbox.poll();
            return received;
        }
    }

    @AfterEach
    void close() {
        activeWakeUps.forEach(PostgresWakeUps::close);
    }

    private DataSource dataSourceWithNotifications() {
        return RealDatabase.POSTGRESQL.unpooledDataSource();
    }

    private DataSource dataSourceWithoutNotifications() {
        PGSimpleDataSource otherDatabase = new PGSimpleDataSource();
        otherDatabase.setUrl(((PGSimpleDataSource) dataSourceWithNotifications()).getUrl());
        otherDatabase.setUser("postgres");
        otherDatabase.setDatabaseName("postgres");
        return otherDatabase;
    }

    private PostgresWakeUps listen(DataSource listenerDataSource) {
        PostgresWakeUps wakeUps = new PostgresWakeUps(database, listenerDataSource, new ProcessId("node", 1), TIMEOUT);
        activeWakeUps.add(wakeUps);
        return wakeUps;
    }

    private Instance instance(PostgresWakeUps wakeUps) {
        return new Instance(wakeUps.mailbox(table, this::createTable));
    }

    private void createTable() {
        RealDatabase.runScript(
                database, MailboxTable.SCRIPT, sql -> sql.replace(MailboxTable.DEFAULT_NAME, table.name()));
    }

    private static void awaitReceiving(PostgresWakeUps wakeUps, boolean expected) {
        eventually(() -> assertThat(wakeUps.wakeUps().isReceiving()).isEqualTo(expected));
    }

    private static void awaitListening(Instance instance) {
        eventually(() -> {
            instance.send(instance, "own");
            assertThat(instance.received).contains("own");
        });
    }

    @Test
    void packetsArriveOnceInOrderWithOrWithoutNotifications() {
        PostgresWakeUps behindPooler = listen(dataSourceWithoutNotifications());
        Instance direct = instance(listen(dataSourceWithNotifications()));
        Instance pooled = instance(behindPooler);
        Instance withoutDriver =
                new Instance(FallbackMailbox.withoutListening(database, table, TIMEOUT, this::createTable));
        awaitListening(direct);
        awaitReceiving(behindPooler, false);
        pooled.poll();
        List<String> payloads =
                IntStream.range(0, 20).mapToObj(i -> "packet " + i).toList();

        for (List<Instance> pair : List.of(
                List.of(pooled, direct),
                List.of(direct, pooled),
                List.of(pooled, withoutDriver),
                List.of(withoutDriver, pooled),
                List.of(withoutDriver, direct),
                List.of(direct, withoutDriver))) {
            Instance receiver = pair.get(1);
            receiver.received.clear();
            payloads.forEach(payload -> pair.get(0).send(receiver, payload));
            eventually(() -> assertThat(receiver.poll())
                    .filteredOn(payload -> !payload.equals("own"))
                    .isEqualTo(payloads));
        }
    }

    @Test
    @Tag("servers")
    void notificationsReachLegacyInstanceWithoutTable() {
        Instance legacy = new Instance(listen(dataSourceWithNotifications()).mailbox());
        Instance current = instance(listen(dataSourceWithNotifications()));
        awaitListening(legacy);
        awaitListening(current);

        current.send(legacy, "there");
        legacy.send(current, "back");

        eventually(() -> assertThat(current.poll()).contains("back"));
        eventually(() -> assertThat(legacy.received).contains("there"));
        assertThat(new JdbcTemplate(database)
                        .queryForObject("select to_regclass(?) is null", Boolean.class, table.name()))
                .isTrue();
    }

    @Test
    void missingTableIsReportedOnceWithCauseAndRemedy(CapturedOutput output) {
        Instance instance = new Instance(FallbackMailbox.withoutListening(database, table, TIMEOUT, () -> {}));

        assertThatIllegalStateException().isThrownBy(() -> instance.send(instance, "lost"));
        assertThatIllegalStateException().isThrownBy(instance::poll);

        assertThat(output)
                .containsOnlyOnce("Messages reach only instances with a direct link")
                .containsPattern(
                        "WARN.*PgBouncer.*" + table.name() + ".*R__coordination_tables.sql.*initialize-schema");
        createTable();
        instance.send(instance, "later");
        assertThat(instance.poll()).containsExactly("later");
    }

    @Test
    @Tag("system")
    void tableIsUsedWhileNotificationsAreDown() throws SQLException {
        List<Connection> openedConnections = new CopyOnWriteArrayList<>();
        DelegatingDataSource listenerDataSource = new DelegatingDataSource(dataSourceWithNotifications()) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                openedConnections.add(connection);
                return connection;
            }
        };
        PostgresWakeUps wakeUps = listen(listenerDataSource);
        Instance instance = instance(wakeUps);
        awaitListening(instance);

        listenerDataSource.setTargetDataSource(dataSourceWithoutNotifications());
        try (Statement statement =
                openedConnections.get(openedConnections.size() - 1).createStatement()) {
            statement.execute("unlisten *");
        }
        eventually(() -> {
            instance.send(instance, "in the table");
            assertThat(instance.poll()).contains("in the table");
        });

        listenerDataSource.setTargetDataSource(dataSourceWithNotifications());
        openedConnections.get(openedConnections.size() - 1).abort(Runnable::run);
        awaitReceiving(wakeUps, true);
        instance.send(instance, "notified");
        eventually(() -> assertThat(instance.received).contains("notified"));
    }

    @Test
    void grantAssumesWaitersWhenNotificationsAreUnavailable() throws SQLException {
        PostgresWakeUps wakeUps = listen(dataSourceWithoutNotifications());
        JdbcLeaseStore store =
                new JdbcLeaseStore(database, StoppedClock.newTable(database), TIMEOUT, wakeUps.wakeUps());
        store.check();
        awaitReceiving(wakeUps, false);

        assertThat(store.acquire(LeaseStoreFixture.request(Resource.named("seat"), "node")))
                .isInstanceOfSatisfying(
                        AcquireAnswer.Granted.class,
                        granted -> assertThat(granted.othersMayWait()).isTrue());
    }
}
