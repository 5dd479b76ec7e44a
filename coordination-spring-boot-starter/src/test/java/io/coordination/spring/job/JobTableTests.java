package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JdbcJobStore;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.LockTable;
import io.coordination.job.JobRun;
import io.coordination.job.JobStore;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskSchedulerRouter;

/** Tests for applications whose job table is missing, inaccessible or not needed. Each test uses an empty database. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class JobTableTests {

    @AutoClose
    private final JobInstances instances = new JobInstances();

    private final RecordedRuns runs = instances.runs;
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final DataSource database = new DriverManagerDataSource(url + ";DB_CLOSE_DELAY=-1", "sa", "");
    private final JdbcTemplate jdbc = new JdbcTemplate(database);

    static class Jobs extends RecordingBean {

        @Scheduled(fixedRate = 50)
        @SchedulerLock(name = "frequent")
        public void frequent() {
            recorder.record("frequent");
        }

        @Scheduled(fixedRate = 50)
        @SchedulerLock(name = "held", minimumHold = "1h")
        public void held() {
            recorder.record("held");
        }
    }

    private JobInstance start(Class<?> beanClass, String user, String property) {
        return instances.start(
                "H2",
                List.of(beanClass),
                "coordination.jdbc.require-tables=false",
                "spring.datasource.url=" + url,
                "spring.datasource.username=" + user,
                property);
    }

    private void runScript(String script) {
        new ResourceDatabasePopulator(new ClassPathResource(script)).execute(database);
    }

    private List<String> tableNames() {
        return jdbc.queryForList(
                "select lower(table_name) from information_schema.tables where table_schema = 'PUBLIC'", String.class);
    }

    @Test
    void missingTableCausesLocalSchedulingAndOneWarning(CapturedOutput output) {
        runScript(LockTable.SCRIPT);
        start(Jobs.class, "sa", "coordination.jdbc.initialize-schema=never");
        JobInstance second = start(Jobs.class, "sa", "coordination.jdbc.initialize-schema=never");

        assertThat(second.awaitHistory("frequent", 3))
                .extracting(JobRun::instance)
                .containsOnly("b");
        second.awaitHistory("held", 1);
        assertThat(runs.runsOf("held")).hasSize(1);
        assertThat(second.jobs().warning().orElseThrow())
                .contains("minimumHold", "coordination_job", "R__coordination_tables.sql");
        assertThat(output.getAll().lines().filter(line -> line.contains("R__coordination_tables.sql")))
                .hasSize(2);
        assertThat(tableNames()).doesNotContain("coordination_job");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "select"})
    void jobsRunWithoutPrivilegesOnTable(String onlyPrivilege) {
        runScript(LockTable.SCRIPT);
        runScript(JobTable.SCRIPT);
        jdbc.execute("create user shop password ''");
        jdbc.execute("grant all on coordination_lock to shop; grant " + onlyPrivilege + " on coordination_job to shop");
        JobInstance instance = start(Jobs.class, "shop", "coordination.jdbc.initialize-schema=never");

        runs.awaitRuns("frequent", 3);
        assertThat(instance.jobs().warning().orElseThrow()).contains("coordination_job", "Grant");
    }

    private JobStore store(VirtualTime time) {
        return new FallbackJobStore(
                new JdbcJobStore(database, new JobTable(JobTable.DEFAULT_NAME, ""), Duration.ofMinutes(1)),
                () -> false,
                time);
    }

    @Test
    void historyReadDetectsMissingTable() {
        JobStore store = store(new VirtualTime());

        assertThat(store.histories(List.of("invoices"))).isEmpty();
        assertThat(store.warning()).contains("R__coordination_tables.sql");
    }

    @Test
    void missingTableIsRecheckedEveryMinute() {
        VirtualTime time = new VirtualTime();
        JobStore store = store(time);
        List<String> jobNames = List.of("invoices");
        store.read(jobNames);
        store.replace(List.of(new JobStore.Change("invoices", 0, new JobStore.Row(1, "in memory"), "")));
        runScript(JobTable.SCRIPT);

        time.advance(Duration.ofSeconds(59));
        assertThat(store.read(jobNames).rows()).hasSize(1);
        assertThat(store.warning()).isNotNull();
        time.advance(Duration.ofSeconds(2));
        assertThat(store.read(jobNames).rows()).isEmpty();
        assertThat(store.warning()).isNull();
    }

    @Test
    void jobsUseConfiguredTableAndSurviveItsRemoval() {
        JobInstance instance = start(Jobs.class, "sa", "coordination.jdbc.job-table=shop_jobs");
        instance.awaitHistory("held", 1);
        instance.awaitHistory("frequent", 1);
        assertThat(tableNames()).doesNotContain("coordination_job");
        assertThat(jdbc.queryForList("select job_name from shop_jobs", String.class))
                .containsExactlyInAnyOrder("frequent", "held");

        jdbc.execute("drop table shop_jobs");
        runs.awaitMoreRuns("frequent", 3);
        assertThat(instance.jobs().warning().orElseThrow()).contains("shop_jobs");
    }

    static class NoJobs extends RecordingBean implements SchedulingConfigurer {

        private volatile ScheduledTaskRegistrar tasks;

        @Override
        public void configureTasks(ScheduledTaskRegistrar registrar) {
            tasks = registrar;
        }

        public TaskScheduler scheduler() {
            return tasks.getScheduler();
        }

        @Scheduled(fixedRate = 50)
        @WithLock(name = "withLock")
        public void withLock() {
            recorder.record("withLock");
        }

        @SchedulerLock(name = "direct")
        public void direct() {}
    }

    @Test
    void applicationWithoutJobsGetsNoTableOrThread() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        JobInstance instance = start(NoJobs.class, "sa", "spring.aop.proxy-target-class=true");
        runs.awaitRuns("withLock", 2);

        assertThat(instance.jobs().statuses()).isEmpty();
        assertThat(instance.jobs().histories()).isEmpty();
        assertThat(instance.jobs().warning()).isEmpty();
        assertThat(instance.bean(NoJobs.class).scheduler()).isInstanceOf(TaskSchedulerRouter.class);
        assertThat(tableNames()).contains("coordination_lock").doesNotContain("coordination_job");
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(
                        thread -> !before.contains(thread) && thread.getName().startsWith("coordination-jobs"));
    }
}
