package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Tests the case where an operator has updated the row of one lock without committing. */
@ParameterizedClass
@StoreSource
@Timeout(120)
@Tag("integration")
class BlockedRowTests {

    private final RealDatabase database;

    BlockedRowTests(RealDatabase database) {
        this.database = database;
    }

    @Test
    void onlyTheBlockedLockFailsUntilItsRowIsReleased() throws Exception {
        LockTable table = StoppedClock.newTable(database.dataSource());
        List<LeaseRequest> requests = IntStream.range(0, 10)
                .mapToObj(seat -> LeaseStoreFixture.request(Resource.of("seat", "" + seat), "a"))
                .toList();
        try (DedicatedConnections connections = new DedicatedConnections(database.dataSource(), table);
                Connection operatorConnection = database.dataSource().getConnection()) {
            LeaseBatches batches = new JdbcLeaseStore(connections, table, Duration.ofSeconds(60), null).batches();
            batches.acquire(requests);
            JdbcTemplate operatorJdbc = new JdbcTemplate(new SingleConnectionDataSource(operatorConnection, true));
            String id = operatorJdbc.queryForObject(
                    "select id from " + table.name() + " where lock_key = '3'", String.class);
            operatorConnection.setAutoCommit(false);
            operatorJdbc.update("update " + table.name() + " set thread = 'operator' where id = ?", id);

            assertOnlyBlockedLockFails(batches.renew(requests));
            assertOnlyBlockedLockFails(batches.acquire(requests));
            assertOnlyBlockedLockFails(batches.release(
                    requests.stream().map(LeaseStoreFixture::releaseOf).toList()));

            operatorConnection.rollback();
            assertThat(batches.renew(requests))
                    .map(answer -> answer.join() instanceof RenewAnswer.Renewed)
                    .containsOnlyOnce(true);
        }
    }

    private static void assertOnlyBlockedLockFails(List<? extends CompletableFuture<?>> answers) {
        assertThat(answers)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(1);
        assertThatException()
                .isThrownBy(answers.get(3)::join)
                .withMessageContaining("Another transaction has locked the row of the lock \"seat\" [3]");
    }
}
