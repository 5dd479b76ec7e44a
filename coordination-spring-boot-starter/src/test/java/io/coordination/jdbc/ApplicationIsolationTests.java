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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests two applications that use the same tables in one database. */
@ParameterizedClass
@StoreSource
@Tag("integration")
class ApplicationIsolationTests {

    private static final String APPLICATION_COLUMN = ",\n    application varchar(255)";

    private final Resource seat = Resource.of("seat", UUID.randomUUID().toString());
    private final DataSource dataSource;

    ApplicationIsolationTests(RealDatabase database) {
        dataSource = database.dataSource();
    }

    @Test
    void applicationsHaveSeparateLocksTokensAndStates() throws Exception {
        List<Boolean> isolated = checkIsolation("apart_", "");
        assertThat(isolated).containsExactly(true, true, true);
    }

    @Test
    void applicationsShareRowsWithoutApplicationColumn() throws Exception {
        List<Boolean> isolated = checkIsolation("shared_", APPLICATION_COLUMN);
        assertThat(isolated).containsExactly(false, false, false);
    }

    /** Returns, for locks, tokens and states, whether the second application can repeat what the first one did. */
    private List<Boolean> checkIsolation(String prefix, String omittedColumn) throws Exception {
        for (String script : List.of(LockTable.SCRIPT, FenceTable.SCRIPT, StateTable.SCRIPT)) {
            RealDatabase.runScript(
                    dataSource,
                    script,
                    sql -> sql.replace("coordination_", prefix).replace(omittedColumn, ""));
        }
        return List.of(
                canLock(prefix, "shop", 1) && canLock(prefix, "bar", 2),
                canWrite(prefix, "shop", 9) && canWrite(prefix, "bar", 8),
                canChangeState(prefix, "shop") && canChangeState(prefix, "bar"));
    }

    private boolean canLock(String prefix, String application, long ticket) throws Exception {
        JdbcLeaseStore store = new JdbcLeaseStore(
                dataSource, new LockTable(prefix + "lock", application), Duration.ofSeconds(30), null);
        ProcessId self = new ProcessId(application, 1);
        LeaseRequest request = new LeaseRequest(
                seat, new Ticket(ticket, self), Duration.ofHours(1), new Holder(self, "test"), new Moment(0, 0));
        boolean isGranted = store.acquire(request) instanceof AcquireAnswer.Granted;
        assertThat(store.renew(request) instanceof RenewAnswer.Renewed).isEqualTo(isGranted);
        assertThat(store.free(List.of(seat))).isEmpty();
        return isGranted;
    }

    private boolean canWrite(String prefix, String application, long token) {
        JdbcFencingGuard guard = new JdbcFencingGuard(dataSource, new FenceTable(prefix + "fence", application));
        try {
            TransactionScenario.transaction(dataSource)
                    .executeWithoutResult(status -> guard.check(seat, new FencingToken(token)));
            return true;
        } catch (StaleTokenException stale) {
            return false;
        }
    }

    private boolean canChangeState(String prefix, String application) throws Exception {
        try (StateManagers managers = StateManagers.create()) {
            return new SharedStates(
                            managers, new JdbcStateStore(dataSource, new StateTable(prefix + "state", application)))
                    .of(CallersTransactionTests.ORDER, seat.key())
                    .fire("pay")
                    .isDone();
        }
    }
}
