package io.coordination.jdbc;

import static io.coordination.jdbc.CopiesOnAStore.eventually;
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
 * Simulates a connection pooler with a connection to another database on the server, which accepts LISTEN but receives
 * nothing.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("servers")
class FallbackMailboxTests {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final DataSource database = RealDatabase.POSTGRESQL.dataSource();
    private final MailboxTable table =
            new MailboxTable("mailbox_" + UUID.randomUUID().toString().replace("-", ""));
    private final List<PostgresWakeUps> running = new ArrayList<>();

    private record Copy(Mailbox mailbox, List<String> received) {
        Copy(Mailbox mailbox) {
            this(mailbox, new CopyOnWriteArrayList<>());
            mailbox.open(received::add);
        }

        void send(Copy to, String text) {
            mailbox.send(List.of(new Packet(to.mailbox.address(), text)));
        }

        List<String> polled() {
            mailbox.poll();
            return received;
        }
    }

    @AfterEach
    void close() {
        running.forEach(PostgresWakeUps::close);
    }

    private DataSource hearing() {
        return RealDatabase.POSTGRESQL.unpooled();
    }

    private DataSource deaf() {
        PGSimpleDataSource other = new PGSimpleDataSource();
        other.setUrl(((PGSimpleDataSource) hearing()).getUrl());
        other.setUser("postgres");
        other.setDatabaseName("template1");
        return other;
    }

    private PostgresWakeUps listen(DataSource listening) {
        PostgresWakeUps wakeUps = new PostgresWakeUps(database, listening, new ProcessId("copy", 1), PATIENCE);
        running.add(wakeUps);
        return wakeUps;
    }

    private Copy copy(PostgresWakeUps wakeUps) {
        return new Copy(wakeUps.mailbox(table, this::createTable));
    }

    private void createTable() {
        RealDatabase.run(database, MailboxTable.SCRIPT, sql -> sql.replace(MailboxTable.DEFAULT_NAME, table.name()));
    }

    private static void awaitReceiving(PostgresWakeUps wakeUps, boolean expected) {
        eventually(() -> assertThat(wakeUps.wakeUps().isReceiving()).isEqualTo(expected));
    }

    private static void awaitListening(Copy copy) {
        eventually(() -> {
            copy.send(copy, "own");
            assertThat(copy.received).contains("own");
        });
    }

    @Test
    void copiesWithAndWithoutNotificationsGetAllPacketsOnceAndInOrder() {
        PostgresWakeUps behindPooler = listen(deaf());
        Copy direct = copy(listen(hearing()));
        Copy pooled = copy(behindPooler);
        Copy withoutDriver = new Copy(FallbackMailbox.withoutListening(database, table, PATIENCE, this::createTable));
        awaitListening(direct);
        awaitReceiving(behindPooler, false);
        pooled.polled();
        List<String> texts = IntStream.range(0, 20).mapToObj(i -> "packet " + i).toList();

        for (List<Copy> pair : List.of(
                List.of(pooled, direct),
                List.of(direct, pooled),
                List.of(pooled, withoutDriver),
                List.of(withoutDriver, pooled),
                List.of(withoutDriver, direct),
                List.of(direct, withoutDriver))) {
            Copy receiver = pair.get(1);
            receiver.received.clear();
            texts.forEach(text -> pair.get(0).send(receiver, text));
            eventually(() -> assertThat(receiver.polled())
                    .filteredOn(text -> !text.equals("own"))
                    .isEqualTo(texts));
        }
    }

    @Test
    void copiesWithNotificationsNeedNoTableAndReachOneThatKnowsNoOtherWay() {
        Copy released = new Copy(listen(hearing()).mailbox());
        Copy current = copy(listen(hearing()));
        awaitListening(released);
        awaitListening(current);

        current.send(released, "there");
        released.send(current, "back");

        eventually(() -> assertThat(current.polled()).contains("back"));
        eventually(() -> assertThat(released.received).contains("there"));
        assertThat(new JdbcTemplate(database)
                        .queryForObject("select to_regclass(?) is null", Boolean.class, table.name()))
                .isTrue();
    }

    @Test
    void aMissingTableIsReportedOnceWithCauseAndRemedy(CapturedOutput output) {
        Copy copy = new Copy(FallbackMailbox.withoutListening(database, table, PATIENCE, () -> {}));

        assertThatIllegalStateException().isThrownBy(() -> copy.send(copy, "lost"));
        assertThatIllegalStateException().isThrownBy(copy::polled);

        assertThat(output)
                .containsOnlyOnce("Messages reach only instances with a direct link")
                .containsPattern(
                        "WARN.*PgBouncer.*" + table.name() + ".*R__coordination_tables.sql.*initialize-schema");
        createTable();
        copy.send(copy, "later");
        assertThat(copy.polled()).containsExactly("later");
    }

    @Test
    void aCopyUsesTheTableWhileNotificationsHaveStopped() throws SQLException {
        List<Connection> opened = new CopyOnWriteArrayList<>();
        DelegatingDataSource listening = new DelegatingDataSource(hearing()) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                opened.add(connection);
                return connection;
            }
        };
        PostgresWakeUps wakeUps = listen(listening);
        Copy copy = copy(wakeUps);
        awaitListening(copy);

        listening.setTargetDataSource(deaf());
        try (Statement statement = opened.get(opened.size() - 1).createStatement()) {
            statement.execute("unlisten *");
        }
        eventually(() -> {
            copy.send(copy, "in the table");
            assertThat(copy.polled()).contains("in the table");
        });

        listening.setTargetDataSource(hearing());
        opened.get(opened.size() - 1).abort(Runnable::run);
        awaitReceiving(wakeUps, true);
        copy.send(copy, "notified");
        eventually(() -> assertThat(copy.received).contains("notified"));
    }

    @Test
    void aHolderWithoutNotificationsAssumesThatOthersWait() throws SQLException {
        PostgresWakeUps wakeUps = listen(deaf());
        JdbcLeaseStore store =
                new JdbcLeaseStore(database, StoppedClock.newTable(database), PATIENCE, wakeUps.wakeUps());
        store.check();
        awaitReceiving(wakeUps, false);

        assertThat(store.acquire(StoreAtHand.request(Resource.named("seat"), "copy")))
                .isInstanceOfSatisfying(
                        AcquireAnswer.Granted.class,
                        granted -> assertThat(granted.othersMayWait()).isTrue());
    }
}
