package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.spring.adapter.MinimumHoldCases;
import io.coordination.test.StoreUnderTest;
import io.coordination.time.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;

@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcMinimumHoldTests extends MinimumHoldCases {

    private static final long START_MICROS = 1_700_000_000_000_000L;
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Ticket TICKET = new Ticket(1, new ProcessId("box-c", 1));

    private final RealDatabase database;
    private final LockTable table;

    JdbcMinimumHoldTests(RealDatabase database) {
        this.database = database;
        this.table = StoppedClock.newTable(database.dataSource());
    }

    @Override
    protected StoreUnderTest newStore() {
        return StoppedClock.createStore(database, table);
    }

    @Override
    protected void endNewsletterHold() {
        String statement = """
                update coordination_lock set owner = '', lease_until = 0
                where lock_name = 'newsletter' and lock_key = '' and owner like 'box-a/%'""";
        assertThat(new JdbcTemplate(database.dataSource())
                        .update(statement.replace(LockTable.DEFAULT_NAME, table.name())))
                .isOne();
    }

    @Override
    protected void assertNewsletterIsNotRemoved(Moment now) throws SQLException {
        assertThat(storeAt(now.micros() + TimeUnit.DAYS.toMicros(364)).sweep(Duration.ofDays(1)))
                .isZero();
    }

    @Test
    void holdOfOnePermitDoesNotAffectAnother() throws Exception {
        Resource held = Resource.of("exports", "0");
        Resource other = Resource.of("exports", "1");
        JdbcLeaseStore store = storeAt(START_MICROS);
        store.acquire(request(held, LEASE));
        store.acquire(request(other, LEASE));

        store.batches()
                .renew(List.of(request(held, LockOptions.LONGEST), request(other, LEASE)))
                .forEach(CompletableFuture::join);

        assertThat(storeAt(START_MICROS + TimeUnit.SECONDS.toMicros(31)).free(List.of(held, other)))
                .containsExactly(other);
    }

    @Test
    void eachHoldInFullBatchKeepsItsOwnDuration() throws Exception {
        List<LeaseRequest> holds = IntStream.range(0, LeaseBatches.MAXIMUM_SIZE)
                .mapToObj(tenant -> request(Resource.named("billing-" + tenant), Duration.ofHours(tenant + 1)))
                .toList();
        List<Resource> locks = holds.stream().map(LeaseRequest::resource).toList();
        LeaseBatches batches = storeAt(START_MICROS).batches();
        batches.acquire(locks.stream().map(lock -> request(lock, LEASE)).toList())
                .forEach(CompletableFuture::join);

        batches.renew(holds).forEach(CompletableFuture::join);

        assertThat(storeAt(START_MICROS + TimeUnit.HOURS.toMicros(600)).free(locks))
                .isEqualTo(locks.subList(0, 600));
    }

    private JdbcLeaseStore storeAt(long micros) {
        return new JdbcLeaseStore(
                StoppedClock.withTimeExpression(database.dataSource(), Long.toString(micros)),
                table,
                Duration.ofSeconds(60),
                null);
    }

    private static LeaseRequest request(Resource resource, Duration lease) {
        return new LeaseRequest(resource, TICKET, lease, new Holder(TICKET.owner(), "test"), new Moment(0, 0));
    }
}
