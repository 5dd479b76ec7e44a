package io.coordination.spring.metrics;

import io.coordination.job.JobRegistry;
import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import io.coordination.job.ScheduledJobs;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.internal.context.LimitedNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The meters for scheduled jobs, tagged with {@code name}. A scrape reads only from memory. They are removed with their job.
 */
final class JobMeters {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private final ScheduledJobs jobs;
    private final Meters meters;
    private final LimitedNames names = new LimitedNames("job");
    private final Map<String, String> tagValuesByJob = new ConcurrentHashMap<>();
    private final Map<String, Counter> skippedTicks = new ConcurrentHashMap<>();

    private JobMeters(ScheduledJobs jobs, Meters meters) {
        this.jobs = jobs;
        this.meters = meters;
    }

    /**
     * Registers the meters of each job when it is added, which is usually after this call. The listener keeps the
     * gauges' source from being garbage collected.
     */
    static void bind(ScheduledJobs jobs, MeterRegistry registry) {
        JobMeters jobMeters = new JobMeters(jobs, new Meters(registry, "coordination.job."));
        jobs.addJobListener(jobMeters::add);
        if (jobs instanceof JobRegistry jobRegistry) {
            jobRegistry.addSkipListener(jobMeters::countSkipped);
            jobRegistry.addRemovalListener(jobMeters::remove);
        }
    }

    private void countSkipped(String job, JobRun.Skip skip) {
        Counter counter = skippedTicks.get(tagValuesByJob.getOrDefault(job, job));
        if (counter != null && !skip.reason().isIntended()) {
            counter.increment(skip.ticks());
        }
    }

    /**
     * Registers the meters of a job. A registry failure is only logged, because it must not prevent the job from being
     * scheduled.
     */
    private void add(String job) {
        try {
            tagValuesByJob.computeIfAbsent(job, name -> register(names.toTagValue(name)));
        } catch (RuntimeException failure) {
            log.warn("The meters of the job {} could not be registered.", job, failure);
        }
    }

    private void remove(String job) {
        tagValuesByJob.computeIfPresent(job, (name, tagValue) -> {
            if (jobs.status(job).isPresent()) {
                return tagValue;
            }
            meters.with("name", job).remove();
            skippedTicks.remove(job);
            names.remove(job);
            return null;
        });
    }

    private String register(String tagValue) {
        if (skippedTicks.containsKey(tagValue)) {
            return tagValue;
        }
        Meters jobMeters = meters.with("name", tagValue);
        skippedTicks.put(tagValue, jobMeters.counter("skipped", "Ticks that were due and did not run"));
        var statuses = new StatusMeters<>(jobMeters, this, source -> source.findStatuses(tagValue));
        statuses.timeGauge(
                "last.success", "End of the last successful run, as time since the epoch", JobMeters::lastSuccessNanos);
        statuses.gauge("failures", "Runs that have failed or crashed since the last success", max(JobStatus::failures));
        statuses.gauge(
                "overdue",
                "1 if a tick has been due for more than a minute without a run",
                max(status -> status.overdue() ? 1 : 0));
        statuses.gauge(
                "long.run", "1 if the current run takes unusually long", max(status -> status.runsLong() ? 1 : 0));
        statuses.gauge("paused", "1 if the job is paused", max(status -> status.pause() == null ? 0 : 1));
        return tagValue;
    }

    private static double lastSuccessNanos(Stream<JobStatus> statuses) {
        return statuses.flatMap(status -> Stream.ofNullable(status.lastSuccess()))
                .mapToLong(Instant::toEpochMilli)
                .mapToDouble(TimeUnit.MILLISECONDS::toNanos)
                .min()
                .orElse(Double.NaN);
    }

    private static ToDoubleFunction<Stream<JobStatus>> max(ToDoubleFunction<JobStatus> value) {
        return statuses -> statuses.mapToDouble(value).max().orElse(Double.NaN);
    }

    private Stream<JobStatus> findStatuses(String tagValue) {
        Stream<String> jobNames = tagValue.equals(LimitedNames.OTHER)
                ? jobs.names().stream().filter(job -> tagValue.equals(tagValuesByJob.get(job)))
                : Stream.of(tagValue);
        // A job also answers to the name that it had before it found its row
        return jobNames.flatMap(
                job -> jobs.status(job).filter(status -> status.name().equals(job)).stream());
    }
}
