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
class PostgresWakeUpsTests {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Resource SEAT = Resource.of("seat", "ünïcödé 'quoted'");

    @Test
    void oneInstanceWakesAnotherAndOnlyTheHolderIsToldThatItsLockIsWanted() {
        DataSource pool = RealDatabase.POSTGRESQL.dataSource();
        try (PostgresWakeUps here = new PostgresWakeUps(pool, new ProcessId("here", 1), PATIENCE);
                PostgresWakeUps there = new PostgresWakeUps(pool, new ProcessId("there", 1), PATIENCE)) {
            List<Resource> heardHere = heard(here.wakeUps());
            List<Resource> heardThere = heard(there.wakeUps());
            // Notifications sent before the listener has started are lost
            Awaitility.await().until(() -> {
                here.wakeUps().free(SEAT);
                return heardThere.contains(SEAT) && heardHere.contains(SEAT);
            });
            Resource wanted = Resource.named("wanted");

            here.wakeUps().wanted(wanted, "there/1");

            Awaitility.await().until(() -> heardThere.contains(wanted));
            assertThat(heardHere).doesNotContain(wanted);
        }
    }

    @Test
    void aConnectionThatBreaksIsMadeAnew() {
        DataSource pool = RealDatabase.POSTGRESQL.dataSource();
        try (PostgresWakeUps wakeUps = new PostgresWakeUps(pool, new ProcessId("here", 1), PATIENCE)) {
            List<Resource> heard = heard(wakeUps.wakeUps());
            awaitWakeUp(wakeUps, heard);

            new JdbcTemplate(pool)
                    .queryForList(
                            "select pg_terminate_backend(pid) from pg_stat_activity where query like 'listen%' or query = ''"
                                    + " and pid <> pg_backend_pid()");
            heard.clear();

            awaitWakeUp(wakeUps, heard);
        }
    }

    @Test
    void theyGoToTheChannelOfVersion1() {
        assertThat(PostgresWakeUps.CHANNEL).isEqualTo("coordination_lock");
    }

    private static void awaitWakeUp(PostgresWakeUps wakeUps, List<Resource> heard) {
        Awaitility.await().atMost(PATIENCE).until(() -> {
            wakeUps.wakeUps().free(SEAT);
            return heard.contains(SEAT);
        });
    }

    private static List<Resource> heard(SharedWakeUps wakeUps) {
        List<Resource> heard = new CopyOnWriteArrayList<>();
        Object unused = wakeUps.subscribe(heard::add);
        return heard;
    }
}
