package io.coordination.compatibility.data;

import io.coordination.ProcessId;
import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.StateTable;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.SharedWakeUps;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.redis.RedisStateStore;
import io.coordination.state.SharedStateStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Creates the starter's components on the connections that {@link Store#connections()} provides. */
record Product(Object connections, String application) {

    static final ProcessId BOX_A = new ProcessId("box-a", 1_783_000_000_000L);
    static final ProcessId BOX_B = new ProcessId("Kasse Süd", 1_783_000_100_000L);

    String prefix() {
        return "coordination:" + application;
    }

    LockTable lockTable() {
        return new LockTable(LockTable.DEFAULT_NAME, application);
    }

    JdbcFencingGuard guard() {
        return new JdbcFencingGuard(database(), new FenceTable(FenceTable.DEFAULT_NAME, application));
    }

    BlockingLeaseStore leases() throws SQLException {
        if (connections instanceof RedisConnectionFactory redis) {
            return new RedisLeaseStore(redis, prefix(), 0);
        }
        JdbcLeaseStore leases = new JdbcLeaseStore(
                database(),
                lockTable(),
                Duration.ofSeconds(30),
                // Without wake-ups, the store does not report whether others are waiting
                new SharedWakeUps(BOX_A, text -> {}));
        // The starter runs this check at every startup
        leases.check();
        return leases;
    }

    SharedStateStore states() {
        if (connections instanceof RedisConnectionFactory redis) {
            return new RedisStateStore(redis, prefix());
        }
        return new JdbcStateStore(database(), new StateTable(StateTable.DEFAULT_NAME, application));
    }

    DataSource database() {
        return (DataSource) connections;
    }

    Path directory() {
        return (Path) connections;
    }
}
