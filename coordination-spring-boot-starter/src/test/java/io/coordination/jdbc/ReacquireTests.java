package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.support.server.RealRedis;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

@Tag("integration")
class ReacquireTests {
    private static final ProcessId SELF = new ProcessId("a", 1);
    private final Resource seat = Resource.of("seat", UUID.randomUUID().toString());

    private LeaseRequest request(long ticket) {
        return new LeaseRequest(
                seat, new Ticket(ticket, SELF), Duration.ofHours(1), new Holder(SELF, "main"), new Moment(0, 0));
    }

    private static BlockingLeaseStore store(String storeName) {
        if (storeName.equals("REDIS")) {
            return new RedisLeaseStore(RealRedis.connections(), "again", 0);
        }
        DataSource database = RealDatabase.valueOf(storeName).dataSource();
        RealDatabase.runScript(
                database, LockTable.SCRIPT, script -> script.replace(LockTable.DEFAULT_NAME, "taken_again"));
        return new JdbcLeaseStore(database, new LockTable("taken_again"), Duration.ofMinutes(1), null);
    }

    @ParameterizedTest
    @StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS"})
    void reacquireSucceedsOnlyForHolderWithoutWaiters(String storeName) throws Exception {
        BlockingLeaseStore store = store(storeName);
        assertThat(store.reacquire(request(1).ticket(), request(2)))
                .as("never acquired")
                .isNull();
        long firstTokenBase = ((AcquireAnswer.Granted) store.acquire(request(1))).tokenBase();

        assertThat(store.reacquire(request(1).ticket(), request(2)).tokenBase()).isGreaterThan(firstTokenBase);

        assertThat(store.reacquire(request(1).ticket(), request(3))).as("stale").isNull();
        assertThat(store.renew(request(1))).isInstanceOf(RenewAnswer.NotHeld.class);
        assertThat(store.acquire(request(4))).isInstanceOf(AcquireAnswer.Busy.class);
        assertThat(store.reacquire(request(2).ticket(), request(5)))
                .as("another instance is waiting")
                .isNull();
        assertThat(store.renew(request(2))).isInstanceOf(RenewAnswer.Renewed.class);
    }
}
