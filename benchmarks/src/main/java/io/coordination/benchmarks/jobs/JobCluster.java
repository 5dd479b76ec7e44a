package io.coordination.benchmarks.jobs;

import io.coordination.benchmarks.stores.Instances;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Instances that share one store and all have the same jobs. A tick is one scheduled execution time of these jobs. Not
 * thread-safe.
 */
final class JobCluster implements AutoCloseable {

    /** How long before a tick the counting for that tick starts. */
    private static final Duration LEAD_TIME = Duration.ofMillis(200);

    /**
     * The measurements for one tick.
     *
     * @param millis the time from the tick until every job has run
     */
    record Result(int runs, int jobs, long millis, CallCounts calls) {}

    private final Instances instances = new Instances();
    private final List<Application> applications = new ArrayList<>();
    private final RunCounter runCounter = new RunCounter();
    private final CallCounter callCounter;

    JobCluster(Servers servers, Store store, int size) throws IOException {
        callCounter = new CallCounter(store);
        List<String> properties =
                new ArrayList<>(servers.properties(store, Servers.DEFAULT_DELAY, "jobs", callCounter));
        properties.add("spring.application.name=jobs");
        // Twenty full pools would exceed the server's connection limit
        properties.add("spring.datasource.hikari.minimum-idle=1");
        for (int i = 0; i < size; i++) {
            applications.add(instances.start(properties, Application.class).bean(Application.class));
        }
    }

    /** Replaces all jobs. The period must divide a minute evenly. */
    void schedule(Library library, int jobs, Duration period) {
        String cron = "*/" + period.toSeconds() + " * * * * *";
        Duration lockAtLeastFor =
                period.multipliedBy(JobsSuite.LOCK_AT_LEAST_PERCENT).dividedBy(100);
        applications.forEach(Application::removeJobs);
        for (Application application : applications) {
            switch (library) {
                case STARTER -> application.addStarterJobs(names(jobs), cron, runCounter);
                case SHEDLOCK -> application.addShedLockJobs(names(jobs), cron, lockAtLeastFor, runCounter);
            }
        }
    }

    /** Replaces all jobs with starter jobs that are not due. */
    void scheduleYearly(int jobs) {
        applications.forEach(Application::removeJobs);
        applications.forEach(application -> application.addStarterJobs(names(jobs), Job.YEARLY, runCounter));
    }

    private static List<String> names(int jobs) {
        return IntStream.range(0, jobs).mapToObj(number -> "job-" + number).toList();
    }

    void setSchedulerThreads(int threads) {
        applications.forEach(application -> application.setSchedulerThreads(threads));
    }

    /** Returns a result for each of the next ticks, covering all calls made during its period. */
    List<Result> measure(int ticks, Duration period) throws InterruptedException {
        long periodMillis = period.toMillis();
        long tick = (System.currentTimeMillis() / periodMillis + 1) * periodMillis;
        sleepUntil(tick - LEAD_TIME.toMillis());
        RunCounter.Tick unused = runCounter.getAndReset();
        List<Result> results = new ArrayList<>();
        for (; results.size() < ticks; tick += periodMillis) {
            CallCounts before = callCounter.total();
            sleepUntil(tick + periodMillis - LEAD_TIME.toMillis());
            RunCounter.Tick tickRuns = runCounter.getAndReset();
            results.add(new Result(
                    tickRuns.runs(),
                    tickRuns.jobs(),
                    tickRuns.allJobsRanAt() - tick,
                    callCounter.total().since(before)));
        }
        return results;
    }

    CallCounts countCallsDuring(Duration duration) throws InterruptedException {
        CallCounts before = callCounter.total();
        Thread.sleep(duration.toMillis());
        return callCounter.total().since(before);
    }

    private static void sleepUntil(long epochMillis) throws InterruptedException {
        Thread.sleep(Math.max(0, epochMillis - System.currentTimeMillis()));
    }

    @Override
    public void close() {
        applications.forEach(Application::removeJobs);
        instances.close();
    }
}
