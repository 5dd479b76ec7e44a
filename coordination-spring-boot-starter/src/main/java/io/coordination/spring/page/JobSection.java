package io.coordination.spring.page;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.coordination.spring.actuate.Diagnosis;
import io.coordination.spring.actuate.JobsReport;
import io.coordination.spring.actuate.JobsReport.JobRow;
import io.coordination.spring.actuate.JobsReport.RunRow;
import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.internal.monitoring.WorkProblems;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows and problems of the scheduled jobs of all instances. */
final class JobSection {

    private static final int MAX_PROBLEMS = 16;

    /** @param complete false if some jobs are not listed */
    record Rows(List<Row> jobs, boolean complete) {}

    /**
     * @param scheduleText the schedules in words
     * @param instances the instances that have the job, formatted for display
     * @param action runs the job; null while it is paused
     * @param pauseAction pauses or resumes the job
     */
    record Row(
            @JsonUnwrapped JobRow job,
            String scheduleText,
            String instances,
            @Nullable Action action,
            @Nullable Action pauseAction) {}

    /** A job as reported by one group of instances. */
    private record ReportedJob(JobRow job, boolean isStale, List<Snapshot> snapshots) {

        static final Comparator<ReportedJob> MOST_RELEVANT_FIRST =
                Comparator.comparing(ReportedJob::isStale).thenComparing(ReportedJob::job, JobRow.PROBLEMS_FIRST);
    }

    private final List<JobGroup> groups;
    private final List<Row> rows;

    JobSection(List<JobGroup> groups) {
        this.groups = groups;
        Map<String, List<ReportedJob>> byName = new HashMap<>();
        for (JobGroup group : groups) {
            JobsReport report = group.report();
            if (report != null) {
                report.jobs()
                        .forEach(job -> byName.computeIfAbsent(job.name(), name -> new ArrayList<>())
                                .add(new ReportedJob(job, report.problem() != null, group.snapshots())));
            }
        }
        this.rows = byName.values().stream()
                .map(JobSection::row)
                .sorted(Comparator.comparing(Row::job, JobRow.PROBLEMS_FIRST))
                .toList();
    }

    private static Row row(List<ReportedJob> reports) {
        JobRow job = Collections.min(reports, ReportedJob.MOST_RELEVANT_FIRST).job();
        List<Snapshot> owners = reports.stream()
                .flatMap(reported -> reported.snapshots().stream())
                .toList();
        return new Row(
                job,
                ScheduleText.of(job.schedules()),
                Phrases.instances(owners.stream().map(Snapshot::node).sorted().toList()),
                job.pause() == null ? action(Action.RUN_JOB, job, owners) : null,
                action(job.pause() == null ? Action.PAUSE_JOB : Action.RESUME_JOB, job, owners));
    }

    /**
     * Creates an action on the job. It prefers the instance of the last run, because a {@code @LeaderOnly} job
     * runs only on the leader.
     */
    private static @Nullable Action action(String action, JobRow job, List<Snapshot> owners) {
        RunRow last = job.running() == null ? job.lastRun() : job.running();
        return owners.stream()
                .filter(owner -> owner.actionToken() != null)
                .min(Comparator.comparing(owner -> last == null || !owner.node().equals(last.instance())))
                .map(owner -> Action.of(action, owner.node(), job.name(), owner.actionToken()))
                .orElse(null);
    }

    /** Returns null if no instance has a job. */
    @Nullable
    Rows rows() {
        boolean isComplete = rows.size() <= Request.MAX_JOBS
                && groups.stream()
                        .map(JobGroup::report)
                        .allMatch(report -> report != null && report.jobs().size() >= report.total());
        return groups.isEmpty()
                ? null
                : new Rows(rows.stream().limit(Request.MAX_JOBS).toList(), isComplete);
    }

    Stream<Problem> problems() {
        List<Problem> failing = rows.stream()
                .flatMap(row -> WorkProblems.job(row.job).map(finding -> problem(finding, row)).stream())
                .toList();

        return Stream.of(
                        groups.stream().flatMap(JobSection::missingReportProblems),
                        warningProblem(),
                        summaryProblem(failing.size()),
                        failing.stream().limit(MAX_PROBLEMS))
                .flatMap(problems -> problems);
    }

    private static Stream<Problem> missingReportProblems(JobGroup group) {
        String node = group.node();
        JobsReport report = group.report();
        if (report == null) {
            return Stream.of(Problem.of(
                    "jobs " + node,
                    node + " did not report its jobs in time.",
                    "Check whether it is paused or overloaded. Until it responds, its jobs may be missing from the list.",
                    Map.of()));
        }
        return Stream.ofNullable(report.problem())
                .map(failure -> Problem.unreadable("jobs", node, "its jobs", "store", failure, report.readAt()));
    }

    private Stream<Problem> warningProblem() {
        Map<String, String> byNode = new TreeMap<>();
        for (JobGroup group : groups) {
            JobsReport report = group.report();
            if (report != null && report.warning() != null) {
                byNode.put(group.node(), report.warning());
            }
        }
        return byNode.values().stream()
                .limit(1)
                .map(warning -> Problem.of(WorkProblems.unsharedJobs(byNode.keySet(), warning), Map.of(), null, null));
    }

    /** Reports the total number of failing jobs when the list of problems is truncated. */
    private static Stream<Problem> summaryProblem(int failing) {
        return failing <= MAX_PROBLEMS
                ? Stream.empty()
                : Stream.of(Problem.of(
                        "many jobs",
                        failing + " jobs have problems. The first " + MAX_PROBLEMS + " follow.",
                        "Look for a common cause, such as the store, or a scheduler whose threads are all busy.",
                        Map.of()));
    }

    private static Problem problem(Diagnosis.Finding finding, Row row) {
        JobRow job = row.job;
        Map<String, String> details = new LinkedHashMap<>();
        details.put("Schedules", row.scheduleText);
        details.put("Instances", row.instances);
        details.put("Running", describe(job.running()));
        details.put("Last run", describe(job.lastRun()));
        details.put("Last success", Objects.toString(job.lastSuccess(), "never"));
        return Problem.of(finding, details, job.pause() == null ? row.action : row.pauseAction, alternative(job));
    }

    private static @Nullable String alternative(JobRow job) {
        if (job.pause() != null) {
            return "To resume it, " + PageText.endpointHint("pausejob");
        }
        return job.keepsFailing() ? "To run it before its next tick, " + PageText.endpointHint("runjob") : null;
    }

    private static String describe(@Nullable RunRow row) {
        return row == null
                ? "none"
                : row.startedAt() + " on " + row.instance() + ", "
                        + Phrases.duration(row.duration().toMillis()) + ", " + row.outcome()
                        + (row.failure() == null ? "" : ": " + row.failure())
                        + (row.message() == null ? "" : ": " + row.message());
    }
}
