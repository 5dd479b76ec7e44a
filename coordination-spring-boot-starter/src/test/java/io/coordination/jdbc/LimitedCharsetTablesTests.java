package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests for tables whose columns cannot store every character. Names that look the same in such a table must still be
 * distinct.
 */
@ParameterizedClass
@StoreSource({"MARIADB", "MYSQL"})
@Tag("integration")
class LimitedCharsetTablesTests {

    private static final List<Resource> CITIES = List.of(Resource.of("city", "Łódź"), Resource.of("city", "Ąódź"));

    private final DataSource dataSource;

    LimitedCharsetTablesTests(RealDatabase database) {
        dataSource = database.dataSource();
    }

    @BeforeEach
    void createTables() {
        for (String script : List.of(LockTable.SCRIPT, FenceTable.SCRIPT, StateTable.SCRIPT)) {
            RealDatabase.runScript(
                    dataSource,
                    script,
                    sql -> sql.replace("coordination_", "narrow_").replace("utf8mb4 collate utf8mb4_bin", "latin1"));
        }
    }

    @Test
    void locksAreAcquired() throws Exception {
        JdbcLeaseStore store =
                new JdbcLeaseStore(dataSource, new LockTable("narrow_lock"), Duration.ofSeconds(30), null);
        ProcessId self = new ProcessId("a", 1);
        for (Resource city : CITIES) {
            LeaseRequest request = new LeaseRequest(
                    city, new Ticket(1, self), Duration.ofHours(1), new Holder(self, "Łukasz"), new Moment(0, 0));
            assertThat(store.acquire(request)).isInstanceOf(AcquireAnswer.Granted.class);
        }
        assertThat(new JdbcTemplate(dataSource).queryForList("select lock_key from narrow_lock", String.class))
                .containsExactly("?ód?", "?ód?");
    }

    @Test
    void tokensAreChecked() {
        JdbcFencingGuard guard = new JdbcFencingGuard(dataSource, new FenceTable("narrow_fence"));
        long token = 9;
        for (Resource city : CITIES) {
            long currentToken = token--;
            TransactionScenario.transaction(dataSource)
                    .executeWithoutResult(status -> guard.check(city, new FencingToken(currentToken)));
        }
        assertThat(new JdbcTemplate(dataSource).queryForList("select token from narrow_fence", Long.class))
                .containsExactlyInAnyOrder(9L, 8L);
    }

    @Test
    void sharedStatesAreStored() throws Exception {
        try (StateManagers managers = StateManagers.create()) {
            SharedStates states =
                    new SharedStates(managers, new JdbcStateStore(dataSource, new StateTable("narrow_state")));
            for (Resource city : CITIES) {
                assertThat(states.of(CallersTransactionTests.ORDER, city.key())
                                .fire("pay")
                                .isDone())
                        .isTrue();
            }
            StateDefinition<String, String> journey = StateDefinition.<String, String>named("journey")
                    .initial("Łódź")
                    .transition("Łódź", "Ąódź")
                    .transition("Ąódź", "Łódź")
                    .build();
            states.of(journey, "1").transitionTo("Ąódź").orThrow();
            assertThat(states.of(journey, "1").state()).isEqualTo("Ąódź");
        }
    }
}
