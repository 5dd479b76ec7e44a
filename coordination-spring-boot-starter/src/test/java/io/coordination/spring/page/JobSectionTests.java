package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.actuate.JobsReport;
import io.coordination.spring.actuate.JobsReport.JobRow;
import io.coordination.spring.actuate.JobsReport.RunRow;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JobSectionTests {

    @Test
    void currentReportOverridesStaleReport() {
        JobSection section = new JobSection(List.of(
                new JobGroup(
                        List.of(instance("web", null)), report("Timed out", job("billing", true), job("own", true))),
                new JobGroup(List.of(instance("worker", null)), report(null, job("billing", false)))));

        assertThat(section.problems())
                .extracting(Problem::sentence)
                .containsExactly("web cannot read its jobs.", "The job own is overdue.");
    }

    @Test
    void listIsIncompleteIfInstanceDoesNotReportJobs() {
        JobSection section = new JobSection(List.of(new JobGroup(List.of(instance("worker", null)), null)));

        assertThat(section.rows()).isEqualTo(new JobSection.Rows(List.of(), false));
        assertThat(section.problems())
                .extracting(Problem::sentence)
                .containsExactly("worker did not report its jobs in time.");
    }

    @Test
    void manyOverdueJobsAreSummarized() {
        JobRow[] jobs = IntStream.range(0, 500)
                .mapToObj(number -> job("job-" + number, true))
                .toArray(JobRow[]::new);

        assertThat(new JobSection(List.of(new JobGroup(List.of(instance("web", null)), report(null, jobs)))).problems())
                .extracting(Problem::sentence)
                .hasSize(17)
                .startsWith("500 jobs have problems. The first 16 follow.");
    }

    @Test
    void runActionPrefersInstanceOfLastRun() {
        assertThat(actions(instance("web", "a"), instance("worker", "b")))
                .containsExactly(new Action("run-job", "worker", "billing", "b"));
        assertThat(actions(instance("worker", null), instance("web", "a")))
                .containsExactly(new Action("run-job", "web", "billing", "a"));
    }

    private static List<Action> actions(Snapshot... instances) {
        JobSection section =
                new JobSection(List.of(new JobGroup(List.of(instances), report(null, job("billing", false)))));
        return Action.offered(
                Objects.requireNonNull(section.rows()).jobs().get(0).action());
    }

    private static JobsReport report(@Nullable String problem, JobRow... jobs) {
        return new JobsReport(jobs.length, List.of(jobs), null, null, problem);
    }

    private static JobRow job(String name, boolean isOverdue) {
        RunRow last =
                new RunRow(Instant.EPOCH, "schedule", 1, "worker", Instant.EPOCH, Duration.ZERO, "succeeded", null);
        return new JobRow(name, List.of("fixedRate PT1M"), null, last, null, null, 0, isOverdue, false, null);
    }

    private static Snapshot instance(String node, @Nullable String token) {
        return new Snapshot(
                node, "1", token, 0, 0, List.of(), List.of(), null, List.of(), List.of(), List.of(), List.of(),
                List.of(), List.of(), null, "group", null, null, null);
    }
}
