package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.LockTable;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
    void missingTableFailsTheStart() {
        runScript(LockTable.SCRIPT);

        assertThatThrownBy(() -> start(Jobs.class, "sa", "coordination.jdbc.initialize-schema=never"))
                .rootCause()
                .hasMessageContainingAll("coordination_job", "R__coordination_tables.sql");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "select"})
    void missingPrivilegeFailsTheStart(String onlyPrivilege) {
        runScript(LockTable.SCRIPT);
        runScript(JobTable.SCRIPT);
        jdbc.execute("create user shop password ''");
        jdbc.execute("grant all on coordination_lock to shop; grant " + onlyPrivilege + " on coordination_job to shop");
        assertThatThrownBy(() -> start(Jobs.class, "shop", "coordination.jdbc.initialize-schema=never"))
                .rootCause()
                .hasMessageContainingAll("coordination_job", "Grant");
    }

    @Test
    void jobsUseConfiguredTable() {
        JobInstance instance = start(Jobs.class, "sa", "coordination.jdbc.job-table=shop_jobs");
        instance.awaitHistory("held", 1);
        instance.awaitHistory("frequent", 1);
        assertThat(tableNames()).doesNotContain("coordination_job");
        assertThat(jdbc.queryForList("select job_name from shop_jobs", String.class))
                .containsExactlyInAnyOrder("frequent", "held");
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
