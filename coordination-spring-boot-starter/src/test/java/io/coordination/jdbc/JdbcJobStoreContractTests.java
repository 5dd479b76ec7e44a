package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.JdbcJobStore.UnusableTableException;
import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.test.JobStoreContract;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;

@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcJobStoreContractTests extends JobStoreContract {

    private static final List<String> JOB_NAMES = List.of("invoices");

    private final DataSource pool;

    JdbcJobStoreContractTests(RealDatabase database) {
        pool = database.dataSource();
        createTable("jobs_of_the_contract");
    }

    @Override
    protected JobStore store() {
        return store("jobs_of_the_contract", "");
    }

    private JobStore store(String table, String application) {
        return new JdbcJobStore(pool, new JobTable(table, application), Duration.ofMinutes(1));
    }

    private void createTable(String table) {
        RealDatabase.runScript(pool, JobTable.SCRIPT, sql -> sql.replace(JobTable.DEFAULT_NAME, table));
    }

    private static List<Change> initialChange(String state) {
        return List.of(new Change(JOB_NAMES.get(0), 0, new Row(1, state), state + "\n"));
    }

    @Test
    void applicationsSharingTableHaveSeparateJobs() {
        createTable("jobs_of_two");
        for (String application : List.of("shop", "bank's")) {
            assertThat(store("jobs_of_two", application).replace(initialChange(application)))
                    .hasSize(1);
        }
        assertThat(store("jobs_of_two", "shop").read(JOB_NAMES).rows())
                .isEqualTo(Map.of("invoices", new Row(1, "shop")));
        assertThat(store("jobs_of_two", "bank's").histories(JOB_NAMES)).isEqualTo(Map.of("invoices", "bank's\n"));
        assertThat(new JdbcTemplate(pool).queryForList("select job_name from jobs_of_two", String.class))
                .containsExactly("invoices", "invoices");
    }

    @Test
    void cleanupDeletesOnlyTheOldRowsOfItsApplication() {
        createTable("old_jobs");
        List<JobStore> stores = List.of(store("old_jobs", ""), store("old_jobs", "bank's"), store("old_jobs", "shop"));
        for (JobStore store : stores) {
            store.replace(
                    List.of(new Change("old", 0, new Row(1, ""), "run\n"), new Change("new", 0, new Row(2, ""), "")));
        }

        for (JobStore store : stores) {
            assertThat(store.read(List.of("old", "new")).rows()).containsOnlyKeys("old", "new");
            store.deleteOlderThan(2);
            assertThat(store.read(List.of("old", "new")).rows()).containsOnlyKeys("new");
        }
    }

    @Test
    void missingTableErrorNamesTheScript() {
        JobStore store = store("late_jobs", "");
        assertUnusable(store);
        createTable("late_jobs");
        assertThat(store.replace(initialChange("first"))).hasSize(1);
        new JdbcTemplate(pool).execute("drop table late_jobs");
        assertUnusable(store);
    }

    private static void assertUnusable(JobStore store) {
        List<Runnable> calls = List.of(
                () -> store.read(JOB_NAMES),
                () -> store.histories(JOB_NAMES),
                () -> store.replace(initialChange("first")));
        calls.forEach(call -> assertThatThrownBy(call::run)
                .isInstanceOf(UnusableTableException.class)
                .hasMessageContainingAll("late_jobs", "R__coordination_tables.sql"));
    }

    @Test
    void changeSurvivesRollbackOfCallersTransaction() {
        List<String> jobNames = List.of(UUID.randomUUID().toString());
        JobStore store = store();
        TransactionScenario.IN_ROLLED_BACK_TRANSACTION.execute(
                () -> store.replace(List.of(new Change(jobNames.get(0), 0, new Row(1, "state"), ""))), pool, pool);
        assertThat(store.read(jobNames).rows()).hasSize(1);
    }
}
