package io.coordination.compatibility.data;

import io.coordination.ProcessId;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.PostgresWakeUps;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.awaitility.Awaitility;

/**
 * An instance of any {@link Build} on PostgreSQL, which requests one lock with a fixed {@link Ticket} (its position in
 * the queue). It never polls.
 */
final class NotifiedInstance implements AutoCloseable {

    static final String KEY = "ada-lovelace-4711";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Resource ACCOUNT = Resource.of("account", KEY);

    private final PostgresWakeUps postgres;
    private final JdbcLeaseStore store;
    private final LeaseRequest request;
    private final Set<Resource> received = ConcurrentHashMap.newKeySet();

    NotifiedInstance(DataSource database, String application, long ticket) {
        ProcessId self = new ProcessId("box-" + ticket, 1);
        postgres = new PostgresWakeUps(database, self, TIMEOUT);
        store = new JdbcLeaseStore(
                database, new Product(database, application).lockTable(), TIMEOUT, postgres.wakeUps());
        request = new LeaseRequest(
                ACCOUNT, new Ticket(ticket, self), Duration.ofHours(1), new Holder(self, "main"), new Moment(0, 0));
        Object unused = postgres.wakeUps().subscribe(received::add);
        awaitNotifications();
    }

    boolean acquire() throws SQLException {
        return store.acquire(request) instanceof AcquireAnswer.Granted;
    }

    void release() throws SQLException {
        store.release(ACCOUNT, request.ticket());
    }

    /** Returns whether a wake-up for the lock has arrived since the last call. */
    boolean wasWoken() {
        awaitNotifications();
        return received.remove(ACCOUNT);
    }

    /**
     * Waits until all notifications sent so far have arrived. Notifications keep their order, so it is sufficient to
     * send a marker and wait for it.
     */
    private void awaitNotifications() {
        Resource marker = Resource.of("marker", UUID.randomUUID().toString());
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
            postgres.wakeUps().free(marker);
            return received.contains(marker);
        });
    }

    @Override
    public void close() {
        postgres.close();
    }
}
