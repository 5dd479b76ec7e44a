package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Runs three instances on PostgreSQL while an unprivileged role listens. No instance polls, so only wake-ups notify an
 * instance of a free lock.
 */
@Timeout(120)
@Tag("servers")
class EncryptedWakeUpsTests {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Resource ACCOUNT = Resource.of("account", "ada-lovelace-4711");

    private final DataSource database = RealDatabase.POSTGRESQL.dataSource();
    private final LockTable table = StoppedClock.newTable(database);
    private final List<Instance> instances = new ArrayList<>();
    private final Connection guest = connectWithoutRights();
    private final JdbcTemplate asGuest = new JdbcTemplate(new SingleConnectionDataSource(guest, true));
    private final Instance holder = new Instance("holder");
    private final Instance first = new Instance("first");
    private final Instance second = new Instance("second");

    EncryptedWakeUpsTests() throws SQLException {
        asGuest.execute("listen " + PostgresWakeUps.CHANNEL);
    }

    @AfterEach
    void close() throws SQLException {
        instances.forEach(instance -> instance.postgres.close());
        guest.close();
    }

    @Test
    void aHandOverWakesOneInstanceAndShowsNoName() throws Exception {
        assertThatThrownBy(() -> asGuest.execute("select * from " + table.name()))
                .rootCause()
                .hasMessageContaining("permission denied");
        LeaseRequest held = holder.take(ACCOUNT);
        LeaseRequest next = first.waitFor(ACCOUNT);
        second.waitFor(ACCOUNT);
        assertWoken(holder);

        holder.release(held);
        assertWoken(first);
        first.take(next);
        first.release(next);
        assertWoken(second);

        assertShowNothing(notifications(), 3);
    }

    @Test
    void aMissedTurnWakesAllAndShowsNoName() throws Exception {
        LeaseRequest held = holder.take(ACCOUNT);
        first.waitFor(ACCOUNT);
        LeaseRequest living = second.waitFor(ACCOUNT);
        assertWoken(holder);
        holder.release(held);
        assertWoken(first);

        Awaitility.await().atMost(PATIENCE).until(() -> second.store.acquire(living) instanceof AcquireAnswer.Granted);

        assertWoken(holder, first, second);
        assertShowNothing(notifications(), 3);
    }

    @Test
    void batchesOfPermitsShowNoName() throws Exception {
        List<Resource> permits = List.of(new Permit(ACCOUNT, 0, 2).resource(), new Permit(ACCOUNT, 1, 2).resource());
        List<LeaseRequest> held = permits.stream().map(holder::request).toList();
        holder.store.batches().acquire(held);
        first.store.batches().acquire(permits.stream().map(first::request).toList());
        assertThat(holder.wakeUps()).containsExactlyInAnyOrderElementsOf(permits);

        holder.store.batches().release(held.stream().map(StoreAtHand::releaseOf).toList());

        assertThat(first.wakeUps()).containsExactlyInAnyOrderElementsOf(permits);
        assertShowNothing(notifications(), 4);
    }

    @Test
    void theLongestKeyFitsIntoANotification() throws Exception {
        Resource longest = Resource.of("界", "界".repeat(Resource.LONGEST - 1));
        holder.take(longest);
        first.waitFor(longest);

        assertThat(holder.wakeUps()).containsExactly(longest);
    }

    @Test
    void aGuessedKeyCausesNoNotification() throws Exception {
        holder.take(ACCOUNT);
        LeaseRequest next = first.waitFor(ACCOUNT);
        assertShowNothing(notifications(), 1);

        String guess = SharedWakeUps.text(SharedWakeUps.EVERYBODY, ACCOUNT);
        asGuest.queryForList("select pg_notify(?, ?)", PostgresWakeUps.CHANNEL, guess);
        assertThat(first.wakeUps()).containsExactly(ACCOUNT);
        assertThat(first.store.acquire(next)).isInstanceOf(AcquireAnswer.Busy.class);

        assertThat(notifications()).containsExactly(guess);
    }

    @Test
    void instancesAgreeOnANewKeyAfterTheTableIsEmptied() throws Exception {
        holder.release(holder.take(ACCOUNT));
        new JdbcTemplate(database).execute("truncate " + table.name());
        LeaseRequest held = holder.take(ACCOUNT);
        first.waitFor(ACCOUNT);
        assertThat(holder.wakeUps()).as("the holder still uses the deleted key").isEmpty();

        holder.release(held);

        assertThat(first.wakeUps()).containsExactly(ACCOUNT);
    }

    @Test
    void aSweepKeepsTheKey() throws Exception {
        holder.release(holder.take(ACCOUNT));

        assertThat(holder.store.sweep(Duration.ofDays(-1))).isEqualTo(1);

        holder.take(ACCOUNT);
        first.waitFor(ACCOUNT);
        assertWoken(holder);
    }

    private void assertWoken(Instance... expected) {
        assertThat(instances.stream().filter(each -> each.wakeUps().contains(ACCOUNT)))
                .containsExactly(expected);
    }

    private static void assertShowNothing(List<String> notifications, int count) {
        assertThat(notifications).hasSize(count).doesNotHaveDuplicates().allSatisfy(text -> {
            assertThat(text).hasSize(380);
            assertThat(text + new String(Base64.getDecoder().decode(text), StandardCharsets.ISO_8859_1))
                    .doesNotContain(ACCOUNT.name(), ACCOUNT.key(), "holder", "second");
        });
    }

    /**
     * Returns the notifications that the unprivileged role has received since the last call, excluding this test's
     * markers.
     */
    private List<String> notifications() throws SQLException {
        String end = SharedWakeUps.text(SharedWakeUps.EVERYBODY, holder.sendMarker());
        List<String> texts = new ArrayList<>();
        while (!texts.contains(end)) {
            for (PGNotification each : guest.unwrap(PGConnection.class).getNotifications(1_000)) {
                texts.add(each.getParameter());
            }
        }
        texts.removeIf(text -> text.startsWith("\nmarker\n"));
        return texts;
    }

    private Connection connectWithoutRights() throws SQLException {
        String role = "guest_of_" + table.name();
        new JdbcTemplate(database).execute("create role " + role + " login");
        try (Connection owner = database.getConnection()) {
            return DriverManager.getConnection(owner.getMetaData().getURL().split("\\?", 2)[0], role, "");
        }
    }

    private final class Instance {
        private final String node;
        private final PostgresWakeUps postgres;
        private final JdbcLeaseStore store;
        private final List<Resource> heard = new CopyOnWriteArrayList<>();

        Instance(String node) {
            this.node = node;
            postgres = new PostgresWakeUps(database, new ProcessId(node, 1), PATIENCE);
            store = new JdbcLeaseStore(database, table, PATIENCE, postgres.wakeUps());
            Object unused = postgres.wakeUps().subscribe(heard::add);
            instances.add(this);
            // Notifications are lost until the instance is listening
            Awaitility.await().atMost(PATIENCE).until(() -> {
                sendMarker();
                return !heard.isEmpty();
            });
        }

        LeaseRequest request(Resource resource) {
            return StoreAtHand.request(resource, node);
        }

        LeaseRequest take(Resource resource) throws SQLException {
            return take(request(resource));
        }

        LeaseRequest take(LeaseRequest request) throws SQLException {
            assertThat(store.acquire(request)).isInstanceOf(AcquireAnswer.Granted.class);
            return request;
        }

        LeaseRequest waitFor(Resource resource) throws SQLException {
            LeaseRequest request = request(resource);
            assertThat(store.acquire(request)).isInstanceOf(AcquireAnswer.Busy.class);
            return request;
        }

        void release(LeaseRequest request) throws SQLException {
            store.release(request.resource(), request.ticket());
        }

        /**
         * Returns the wake-ups since the last call. Notifications keep their order, so all of them have arrived once a
         * later marker has.
         */
        List<Resource> wakeUps() {
            Resource end = sendMarker();
            Awaitility.await()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> heard.contains(end));
            List<Resource> wakeUps =
                    heard.stream().filter(each -> !each.name().equals("marker")).toList();
            heard.clear();
            return wakeUps;
        }

        Resource sendMarker() {
            Resource marker = Resource.of("marker", UUID.randomUUID().toString());
            postgres.wakeUps().free(marker);
            return marker;
        }

        @Override
        public String toString() {
            return node;
        }
    }
}
