package io.coordination.benchmarks.jobs;

import io.coordination.benchmarks.stores.Instances;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Instances that share one store and all have the same jobs. Not thread-safe. */
final class Fleet implements AutoCloseable {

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
    private final RunCounter runs = new RunCounter();
    private final CallCounter counter;

    Fleet(Servers servers, Store store, int size) throws IOException {
        counter = new CallCounter(store);
        List<String> properties = new ArrayList<>(servers.properties(store, Servers.DELAY, "jobs", counter));
        properties.add("spring.application.name=jobs");
        properties.add("coordination.peers.enabled=false");
        // Twenty full pools would exceed the server's connection limit
        properties.add("spring.datasource.hikari.minimum-idle=1");
        for (int i = 0; i < size; i++) {
            applications.add(instances.start(properties, Application.class).bean(Application.class));
        }
    }

    /** Replaces all jobs. The period must divide a minute evenly. */
    void schedule(Contender contender, int jobs, Duration period) {
        String cron = "*/" + period.toSeconds() + " * * * * *";
        Duration hold = period.multipliedBy(JobsSuite.HOLD_PERCENT).dividedBy(100);
        applications.forEach(Application::removeJobs);
        for (Application application : applications) {
            switch (contender) {
                case STARTER -> application.addStarterJobs(names(jobs), cron, runs);
                case SHEDLOCK -> application.addShedLockJobs(names(jobs), cron, hold, runs);
            }
        }
    }

    /** Replaces all jobs with starter jobs that are not due. */
    void scheduleYearly(int jobs) {
        applications.forEach(Application::removeJobs);
        applications.forEach(application -> application.addStarterJobs(names(jobs), Job.YEARLY, runs));
    }

    private static List<String> names(int jobs) {
        return IntStream.range(0, jobs).mapToObj(number -> "job-" + number).toList();
    }

    void setSchedulerThreads(int threads) {
        applications.forEach(application -> application.setSchedulerThreads(threads));
    }

    /** Returns a result for each of the next ticks, covering all calls made during its period. */
    List<Result> measure(int ticks, Duration period) throws InterruptedException {
        long length = period.toMillis();
        long tick = (System.currentTimeMillis() / length + 1) * length;
        sleepUntil(tick - LEAD_TIME.toMillis());
        RunCounter.Tick unused = runs.take();
        List<Result> results = new ArrayList<>();
        for (; results.size() < ticks; tick += length) {
            CallCounts before = counter.total();
            sleepUntil(tick + length - LEAD_TIME.toMillis());
            RunCounter.Tick done = runs.take();
            results.add(new Result(
                    done.runs(),
                    done.jobs(),
                    done.allJobsRanAt() - tick,
                    counter.total().since(before)));
        }
        return results;
    }

    CallCounts callsDuring(Duration time) throws InterruptedException {
        CallCounts before = counter.total();
        Thread.sleep(time.toMillis());
        return counter.total().since(before);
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
