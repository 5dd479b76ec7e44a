package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.Ticket;
import io.coordination.state.SharedStates;
import io.coordination.state.StateManagers;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests two applications that use the same tables in one database. */
@ParameterizedClass
@StoreSource
class ApplicationsTests {

    private static final String ADDED = ",\n    application varchar(255)";

    private final Resource seat = Resource.of("seat", UUID.randomUUID().toString());
    private final DataSource data;

    ApplicationsTests(RealDatabase database) {
        data = database.dataSource();
    }

    @Test
    void haveLocksTokensAndStatesOfTheirOwn() throws Exception {
        List<Boolean> apart = sellInBoth("apart_", "");
        assertThat(apart).containsExactly(true, true, true);
    }

    @Test
    void shareThemInTablesOfTheFirstRelease() throws Exception {
        List<Boolean> apart = sellInBoth("shared_", ADDED);
        assertThat(apart).containsExactly(false, false, false);
    }

    /** Returns, for locks, tokens and states, whether the second application can repeat what the first one did. */
    private List<Boolean> sellInBoth(String prefix, String removed) throws Exception {
        for (String script : List.of(LockTable.SCRIPT, FenceTable.SCRIPT, StateTable.SCRIPT)) {
            RealDatabase.run(
                    data, script, sql -> sql.replace("coordination_", prefix).replace(removed, ""));
        }
        return List.of(
                locks(prefix, "shop", 1) && locks(prefix, "bar", 2),
                writes(prefix, "shop", 9) && writes(prefix, "bar", 8),
                changes(prefix, "shop") && changes(prefix, "bar"));
    }

    private boolean locks(String prefix, String application, long ticket) throws Exception {
        JdbcLeaseStore store =
                new JdbcLeaseStore(data, new LockTable(prefix + "lock", application), Duration.ofSeconds(30), null);
        ProcessId self = new ProcessId(application, 1);
        LeaseRequest request = new LeaseRequest(
                seat, new Ticket(ticket, self), Duration.ofHours(1), new Holder(self, "test"), new Moment(0, 0));
        boolean isGranted = store.acquire(request) instanceof AcquireAnswer.Granted;
        assertThat(store.renew(request) instanceof RenewAnswer.Renewed).isEqualTo(isGranted);
        assertThat(store.free(List.of(seat))).isEmpty();
        return isGranted;
    }

    private boolean writes(String prefix, String application, long token) {
        JdbcFencingGuard guard = new JdbcFencingGuard(data, new FenceTable(prefix + "fence", application));
        try {
            Place.transaction(data).executeWithoutResult(status -> guard.check(seat, new FencingToken(token)));
            return true;
        } catch (StaleTokenException stale) {
            return false;
        }
    }

    private boolean changes(String prefix, String application) throws Exception {
        try (StateManagers managers = StateManagers.create()) {
            return new SharedStates(managers, new JdbcStateStore(data, new StateTable(prefix + "state", application)))
                    .of(CallersTransactionTests.ORDER, seat.key())
                    .fire("pay")
                    .isDone();
        }
    }
}
