package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.Product.BOX_A;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.discovery.Mailbox;
import io.coordination.jdbc.FallbackMailbox;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.redis.RedisMailbox;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Verifies the names of the channels for mailbox packets, which the store does not persist. Instances of releases 0.2
 * and 0.3 send to these channels and listen on them.
 */
@Tag("integration")
class MailboxChannelsTests {

    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void postgresUsesReleasedChannelName() throws Exception {
        DataSource database = (DataSource) StoreKind.POSTGRESQL.create().connections();
        try (PostgresWakeUps wakeUps = new PostgresWakeUps(database, BOX_A, Duration.ofSeconds(30))) {
            assertArrives(
                    wakeUps.mailbox(),
                    address -> new JdbcTemplate(database)
                            .queryForList("select pg_notify(?, 'released')", "coordination_" + address));
        }
    }

    @Test
    void postgresTableReaderAnnouncesItselfAsReleased() throws Exception {
        Store store = StoreKind.POSTGRESQL.create();
        store.createTables(Build.CURRENT);
        DataSource database = (DataSource) store.connections();
        Mailbox reader = FallbackMailbox.withoutListening(
                database, new MailboxTable(MailboxTable.DEFAULT_NAME), Duration.ofSeconds(30), () -> {});
        try (PostgresWakeUps wakeUps = new PostgresWakeUps(database, BOX_A, Duration.ofSeconds(30))) {
            Mailbox mailbox = wakeUps.mailbox();
            mailbox.open(received::add);
            Await.untilAsserted(() -> {
                reader.send(List.of(new Mailbox.Packet(mailbox.address(), "current")));
                assertThat(received).contains("reads-table " + reader.address());
            });
        }
    }

    /** Release 0.3 sends this text before its packets if it gets no notifications. */
    @Test
    void postgresAnnouncementOfTableReaderIsUnderstood() throws Exception {
        Store store = StoreKind.POSTGRESQL.create();
        store.createTables(Build.CURRENT);
        DataSource database = (DataSource) store.connections();
        JdbcTemplate jdbc = new JdbcTemplate(database);
        String reader = "b".repeat(32);
        try (PostgresWakeUps wakeUps = new PostgresWakeUps(database, BOX_A, Duration.ofSeconds(30))) {
            Mailbox mailbox = wakeUps.mailbox(new MailboxTable(MailboxTable.DEFAULT_NAME), () -> {});
            mailbox.open(received::add);
            Await.untilAsserted(() -> {
                jdbc.queryForList(
                        "select pg_notify(?, ?)", "coordination_" + mailbox.address(), "reads-table " + reader);
                mailbox.send(List.of(new Mailbox.Packet(reader, "current")));
                assertThat(jdbc.queryForList("select receiver from coordination_mailbox", String.class))
                        .contains(reader);
            });
        }
    }

    @Test
    void redisUsesReleasedChannelName() throws Exception {
        var redis = (RedisConnectionFactory) StoreKind.REDIS.create().connections();
        RedisMailbox mailbox = new RedisMailbox(redis, "coordination:box-office");
        mailbox.start();
        try {
            assertArrives(
                    mailbox,
                    address -> new StringRedisTemplate(redis)
                            .convertAndSend("coordination:box-office:mailbox:" + address, "released"));
        } finally {
            mailbox.stop();
        }
    }

    private void assertArrives(Mailbox mailbox, Consumer<String> sendAsReleased) {
        mailbox.open(received::add);
        // Packets are lost until the mailbox is listening
        Await.untilAsserted(() -> {
            sendAsReleased.accept(mailbox.address());
            mailbox.send(List.of(new Mailbox.Packet(mailbox.address(), "current")));
            assertThat(received).contains("released", "current");
        });
    }
}
