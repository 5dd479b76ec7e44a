package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.journal.Intent;
import io.coordination.journal.Journal;
import io.coordination.journal.Progress;
import io.coordination.lock.Resource;
import io.coordination.support.contract.JournalContract;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;

/** Runs the contract of the journal on each database, and tests what only the JDBC journal does. */
@Timeout(120)
@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcJournalContractTests {

    private final JdbcJournalTables tables;
    private final Journal journal;

    JdbcJournalContractTests(RealDatabase database) {
        tables = JdbcJournalTables.empty(database);
        journal = tables.journal();
    }

    @AfterAll
    static void closeConnections() {
        JdbcJournalTables.closeConnections();
    }

    @Nested
    class JournalPort extends JournalContract {
        JournalPort() {
            super(tables);
        }
    }

    @Test
    void leasesAreDeletedAnHourAfterTheyExpire() {
        journal.renew("gone", Duration.ofMinutes(1));
        journal.renew("recent", Duration.ofMinutes(90));
        tables.advance(Duration.ofHours(2));

        journal.cleanUp();

        assertThat(tables.jdbc.queryForList("select id from contract_operation_owner", String.class))
                .containsExactly("recent");
    }

    @Test
    void applicationsSharingTablesHaveSeparateOperations() {
        List<Resource> locks = List.of(Resource.of("seat", "1"));
        String id = Intent.stepIdOf("0".repeat(32), 0);
        journal.begin(new Intent(id, id, "charge", "order", true, "", locks, "", "", true, Duration.ZERO), "owner");

        try (JdbcJournal bank = tables.open(new JournalTable(JdbcJournalTables.TABLE.name(), "bank"), "c")) {
            assertThat(bank.findStepId("charge", "order")).isNull();
            assertThat(bank.attemptsHoldingLocks(locks)).isEmpty();
            assertThat(bank.due(Progress.State.OPEN, "other", "", 9)).isEmpty();
            assertThat(bank.survey()).isEqualTo(new Journal.Statistics(Set.of(), 0, 0, 0));
        }
    }
}
