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
@Tag("integration")
class EncryptedWakeUpsTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Resource ACCOUNT = Resource.of("account", "ada-lovelace-4711");

    private final DataSource database = RealDatabase.POSTGRESQL.dataSource();
    private final LockTable table = StoppedClock.newTable(database);
    private final List<Instance> instances = new ArrayList<>();
    private final Connection unprivilegedConnection = connectWithoutPrivileges();
    private final JdbcTemplate unprivilegedJdbc =
            new JdbcTemplate(new SingleConnectionDataSource(unprivilegedConnection, true));
    private final Instance holder = new Instance("holder");
    private final Instance first = new Instance("first");
    private final Instance second = new Instance("second");

    EncryptedWakeUpsTests() throws SQLException {
        unprivilegedJdbc.execute("listen " + PostgresWakeUps.CHANNEL);
    }

    @AfterEach
    void close() throws SQLException {
        instances.forEach(instance -> instance.postgres.close());
        unprivilegedConnection.close();
    }

    @Test
    void handoverWakesOneInstanceWithoutRevealingNames() throws Exception {
        assertThatThrownBy(() -> unprivilegedJdbc.execute("select * from " + table.name()))
                .rootCause()
                .hasMessageContaining("permission denied");
        LeaseRequest held = holder.acquire(ACCOUNT);
        LeaseRequest next = first.waitFor(ACCOUNT);
        second.waitFor(ACCOUNT);
        // The last waiter is woken by a broadcast, which ends the queue
        new Instance("last").waitFor(ACCOUNT);
        assertWoken(holder);

        holder.release(held);
        assertWoken(first);
        first.acquire(next);
        first.release(next);
        assertWoken(second);

        assertNoNamesRevealed(notifications(), 3);
    }

    @Test
    void missedReservationWakesAllWithoutRevealingNames() throws Exception {
        LeaseRequest held = holder.acquire(ACCOUNT);
        first.waitFor(ACCOUNT);
        LeaseRequest liveWaiter = second.waitFor(ACCOUNT);
        assertWoken(holder);
        holder.release(held);
        assertWoken(first);

        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> second.store.acquire(liveWaiter) instanceof AcquireAnswer.Granted);

        assertWoken(holder, first, second);
        assertNoNamesRevealed(notifications(), 3);
    }

    @Test
    void permitBatchesRevealNoNames() throws Exception {
        List<Resource> permits = List.of(new Permit(ACCOUNT, 0, 2).resource(), new Permit(ACCOUNT, 1, 2).resource());
        List<LeaseRequest> held = permits.stream().map(holder::request).toList();
        holder.store.batches().acquire(held);
        first.store.batches().acquire(permits.stream().map(first::request).toList());
        assertThat(holder.wakeUps()).containsExactlyInAnyOrderElementsOf(permits);

        holder.store
                .batches()
                .release(held.stream().map(LeaseStoreFixture::releaseOf).toList());

        assertThat(first.wakeUps()).containsExactlyInAnyOrderElementsOf(permits);
        assertNoNamesRevealed(notifications(), 4);
    }

    @Test
    void longestKeyFitsIntoNotification() throws Exception {
        Resource longest = Resource.of("界", "界".repeat(Resource.LONGEST - 1));
        holder.acquire(longest);
        first.waitFor(longest);

        assertThat(holder.wakeUps()).containsExactly(longest);
    }

    @Test
    void guessedKeyCausesNoNotification() throws Exception {
        holder.acquire(ACCOUNT);
        LeaseRequest next = first.waitFor(ACCOUNT);
        assertNoNamesRevealed(notifications(), 1);

        String guess = SharedWakeUps.text(SharedWakeUps.EVERYBODY, ACCOUNT);
        unprivilegedJdbc.queryForList("select pg_notify(?, ?)", PostgresWakeUps.CHANNEL, guess);
        assertThat(first.wakeUps()).containsExactly(ACCOUNT);
        assertThat(first.store.acquire(next)).isInstanceOf(AcquireAnswer.Busy.class);

        assertThat(notifications()).containsExactly(guess);
    }

    @Test
    void instancesAgreeOnNewKeyAfterTableIsTruncated() throws Exception {
        holder.release(holder.acquire(ACCOUNT));
        new JdbcTemplate(database).execute("truncate " + table.name());
        LeaseRequest held = holder.acquire(ACCOUNT);
        first.waitFor(ACCOUNT);
        assertThat(holder.wakeUps()).as("the holder still uses the deleted key").isEmpty();

        holder.release(held);

        assertThat(first.wakeUps()).containsExactly(ACCOUNT);
    }

    @Test
    void sweepKeepsEncryptionKey() throws Exception {
        holder.release(holder.acquire(ACCOUNT));

        assertThat(holder.store.sweep(Duration.ofDays(-1))).isEqualTo(1);

        holder.acquire(ACCOUNT);
        first.waitFor(ACCOUNT);
        assertWoken(holder);
    }

    private void assertWoken(Instance... expected) {
        assertThat(instances.stream().filter(instance -> instance.wakeUps().contains(ACCOUNT)))
                .containsExactly(expected);
    }

    private static void assertNoNamesRevealed(List<String> notifications, int count) {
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
        String endMarker = SharedWakeUps.text(SharedWakeUps.EVERYBODY, holder.sendMarker());
        List<String> payloads = new ArrayList<>();
        while (!payloads.contains(endMarker)) {
            for (PGNotification notification :
                    unprivilegedConnection.unwrap(PGConnection.class).getNotifications(1_000)) {
                payloads.add(notification.getParameter());
            }
        }
        payloads.removeIf(text -> text.startsWith("\nmarker\n"));
        return payloads;
    }

    private Connection connectWithoutPrivileges() throws SQLException {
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
        private final List<Resource> received = new CopyOnWriteArrayList<>();

        Instance(String node) {
            this.node = node;
            postgres = new PostgresWakeUps(database, new ProcessId(node, 1), TIMEOUT);
            store = new JdbcLeaseStore(database, table, TIMEOUT, postgres.wakeUps());
            Object unused = postgres.wakeUps().subscribe(received::add);
            instances.add(this);
            // Notifications are lost until the instance is listening
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> {
                        sendMarker();
                        return !received.isEmpty();
                    });
        }

        LeaseRequest request(Resource resource) {
            return LeaseStoreFixture.request(resource, node);
        }

        LeaseRequest acquire(Resource resource) throws SQLException {
            return acquire(request(resource));
        }

        LeaseRequest acquire(LeaseRequest request) throws SQLException {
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
         * Returns the wake-ups since the last call. Notifications keep their order, so all of them have arrived by the
         * time a marker sent after them arrives.
         */
        List<Resource> wakeUps() {
            Resource endMarker = sendMarker();
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> received.contains(endMarker));
            List<Resource> wakeUps = received.stream()
                    .filter(resource -> !resource.name().equals("marker"))
                    .toList();
            received.clear();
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
