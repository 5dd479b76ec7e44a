package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("servers")
@Tag("integration")
class PostgresWakeUpsTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Resource SEAT = Resource.of("seat", "ünïcödé 'quoted'");

    @Test
    void releaseWakesAllInstancesButRequestNotifiesOnlyHolder() {
        DataSource pool = RealDatabase.POSTGRESQL.dataSource();
        try (PostgresWakeUps local = new PostgresWakeUps(pool, new ProcessId("here", 1), TIMEOUT);
                PostgresWakeUps remote = new PostgresWakeUps(pool, new ProcessId("there", 1), TIMEOUT)) {
            List<Resource> receivedLocally = recordWakeUps(local.wakeUps());
            List<Resource> receivedRemotely = recordWakeUps(remote.wakeUps());
            // Notifications sent before the listener has started are lost
            Awaitility.await().until(() -> {
                local.wakeUps().free(SEAT);
                return receivedRemotely.contains(SEAT) && receivedLocally.contains(SEAT);
            });
            Resource wanted = Resource.named("wanted");

            local.wakeUps().wanted(wanted, "there/1");

            Awaitility.await().until(() -> receivedRemotely.contains(wanted));
            assertThat(receivedLocally).doesNotContain(wanted);
        }
    }

    @Test
    void brokenConnectionIsReplaced() {
        DataSource pool = RealDatabase.POSTGRESQL.dataSource();
        try (PostgresWakeUps wakeUps = new PostgresWakeUps(pool, new ProcessId("here", 1), TIMEOUT)) {
            List<Resource> received = recordWakeUps(wakeUps.wakeUps());
            awaitWakeUp(wakeUps, received);

            new JdbcTemplate(pool)
                    .queryForList(
                            "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database()"
                                    + " and (query like 'listen%' or query = '') and pid <> pg_backend_pid()");
            received.clear();

            awaitWakeUp(wakeUps, received);
        }
    }

    @Test
    void channelNameIsUnchangedSinceFirstRelease() {
        assertThat(PostgresWakeUps.CHANNEL).isEqualTo("coordination_lock");
    }

    private static void awaitWakeUp(PostgresWakeUps wakeUps, List<Resource> received) {
        Awaitility.await().atMost(TIMEOUT).until(() -> {
            wakeUps.wakeUps().free(SEAT);
            return received.contains(SEAT);
        });
    }

    private static List<Resource> recordWakeUps(SharedWakeUps wakeUps) {
        List<Resource> received = new CopyOnWriteArrayList<>();
        Object unused = wakeUps.subscribe(received::add);
        return received;
    }
}
