package io.coordination.job;

import io.coordination.job.JobStateMachine.Effect;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Drives the {@link JobStateMachine} of every job on an instance. In each round, the jobs that are due share one read
 * and one write. This object's monitor guards all state machines, and is never held while calling the store or a job.
 */
final class JobWorker {

    /** All jobs are read at least this often, which also corrects the estimate of the store's clock. */
    private static final long REFRESH_INTERVAL_NANOS = Duration.ofMinutes(5).toNanos();

    /** While no job is due for this long, the refresh waits as long, so that an idle database can suspend itself. */
    private static final long IDLE_REFRESH_INTERVAL_NANOS = Duration.ofHours(1).toNanos();

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    /** A job in one round, with its claim count at the start of the round. */
    private record DueJob(JobStateMachine job, long claimCount) {

        boolean isCurrent() {
            return job.claimCount() == claimCount;
        }
    }

    /** The jobs by their default names. */
    final Map<String, JobStateMachine> jobs = new TreeMap<>();

    final List<Consumer<String>> nameListeners = new CopyOnWriteArrayList<>();
    final List<BiConsumer<String, JobRun.Skip>> skipListeners = new CopyOnWriteArrayList<>();
    final List<Consumer<String>> removalListeners = new CopyOnWriteArrayList<>();
    final StoreClock clock;

    private final TimeSource time;
    private final SerialTask task;
    private final Outage outage = new Outage("Job scheduling", "store", log);
    private final Map<JobStateMachine, CompletableFuture<@Nullable Void>> pendingOutcomeWrites = new LinkedHashMap<>();
    private final AtomicReference<@Nullable JobStore> store = new AtomicReference<>();
    private long nextRefreshAt;

    /** The first cleanup leaves other instances time to rewrite their rows after a long downtime. Used only by the task. */
    private long nextCleanupAt;

    private boolean isClosed;
    private volatile boolean isStopped;

    JobWorker(Executor executor, TimeSource time, Scheduler scheduler) {
        this.time = time;
        this.clock = new StoreClock(time.now());
        this.nextCleanupAt = time.nanos() + 2 * REFRESH_INTERVAL_NANOS;
        this.task = new SerialTask("Job scheduling", this::runRound, executor, time, scheduler);
    }

    void open(Supplier<JobStore> storeSupplier) {
        if (store.get() == null) {
            store.compareAndSet(null, storeSupplier.get());
        }
    }

    JobStore store() {
        return Objects.requireNonNull(store.get(), "The store is not available until the first job has been added.");
    }

    /** Reads or changes the state machines without requesting a round. */
    synchronized <T extends @Nullable Object> T withLock(Function<ClockReading, T> action) {
        return action.apply(clock.at(time.nanos()));
    }

    /** Changes the state machines and requests a round. */
    void update(Consumer<ClockReading> action) {
        synchronized (this) {
            action.accept(clock.at(time.nanos()));
        }
        if (store.get() != null) {
            task.request();
        }
    }

    /** While the worker is stopped, only runs in progress use the store. The caller must hold the monitor. */
    void setStopped(boolean value) {
        isStopped = value;
    }

    /**
     * Stops permanently. Storing the end of a run is attempted only once more, so that no thread outlives the
     * application. The caller must hold the monitor.
     */
    void close() {
        isStopped = true;
        isClosed = true;
    }

    boolean isStopped() {
        return isStopped;
    }

    /**
     * Returns a future that completes when the end of the job's last run has been stored, or storing it has failed. The
     * caller must hold the monitor.
     */
    CompletableFuture<@Nullable Void> whenEndStored(JobStateMachine job) {
        return job.hasUnwrittenEnd()
                ? pendingOutcomeWrites.computeIfAbsent(job, key -> new CompletableFuture<>())
                : CompletableFuture.completedFuture(null);
    }

    private void runRound() {
        List<Runnable> callbacks = new ArrayList<>();
        try {
            List<DueJob> dueJobs = withLock(this::dueJobs);
            List<DueJob> unread = withLock(now ->
                    dueJobs.stream().filter(dueJob -> dueJob.job.needsRead()).toList());
            if (unread.isEmpty() || read(unread, dueJobs, callbacks)) {
                Map<DueJob, Change> changes = withLock(now -> step(dueJobs, callbacks, now));
                runAll(callbacks);
                write(changes, callbacks);
                deleteUnusedRows();
            }
        } finally {
            long delayNanos = withLock(now -> finishRound(callbacks, now));
            runAll(callbacks);
            if (delayNanos <= 0) {
                task.request();
            } else if (delayNanos < Alarm.NEVER) {
                task.requestAfter(Duration.ofNanos(delayNanos));
            }
        }
    }

    private void deleteUnusedRows() {
        if (time.nanos() < nextCleanupAt || isStopped) {
            return;
        }
        nextCleanupAt = time.nanos() + Duration.ofDays(1).toNanos();
        try {
            store().deleteOlderThan(withLock(ClockReading::time)
                    .minus(JobStore.RETENTION)
                    .toEpochMilli());
        } catch (RuntimeException failure) {
            log.info("The rows of removed jobs could not be deleted; retrying in a day: {}", LogText.describe(failure));
        }
    }

    private static void runAll(List<Runnable> callbacks) {
        callbacks.forEach(Runnable::run);
        callbacks.clear();
    }

    private List<DueJob> dueJobs(ClockReading now) {
        if (nextRefreshAt <= now.nanos()) {
            nextRefreshAt = now.nanos() + REFRESH_INTERVAL_NANOS;
            for (JobStateMachine job : jobs.values()) {
                job.rowChoice.reconsider();
                job.refresh(now);
            }
        }
        // Each instance processes its jobs in its own random order, to reduce contention for the same job
        return activeJobs()
                .filter(job -> job.nextStepAt() <= now.nanos())
                .sorted(Comparator.comparing(job -> job.owner))
                .map(job -> new DueJob(job, job.claimCount()))
                .toList();
    }

    private Stream<JobStateMachine> activeJobs() {
        return jobs.values().stream().filter(job -> !isStopped || (job.hasLocalRun() && !isEndAbandoned(job)));
    }

    private boolean isEndAbandoned(JobStateMachine job) {
        return isClosed && job.hasUnwrittenEnd() && job.isStoreUnavailable();
    }

    /** Reads the rows of the given jobs. Returns whether the store responded. */
    private boolean read(List<DueJob> unread, List<DueJob> dueJobs, List<Runnable> callbacks) {
        Map<JobStateMachine, List<String>> requested = withLock(now -> unread.stream()
                .collect(Collectors.toMap(DueJob::job, dueJob -> dueJob.job.rowChoice.rowsToRead(dueJob.job.name()))));
        Rows response;
        try {
            response = read(requested);
        } catch (RuntimeException failure) {
            onStoreFailure(dueJobs, failure, callbacks);
            return false;
        }
        outage.onSuccess();
        synchronized (this) {
            ClockReading now = clock.at(time.nanos());
            unread.stream()
                    .filter(DueJob::isCurrent)
                    .filter(dueJob ->
                            requested.getOrDefault(dueJob.job, List.of()).contains(dueJob.job.name()))
                    .forEach(dueJob -> dueJob.job.onRead(response.rows().get(dueJob.job.name()), now));
        }
        return true;
    }

    /** Reads the given rows of each job, corrects the clock, and lets the jobs choose their rows. Blocks. */
    Rows read(Map<JobStateMachine, List<String>> requested) {
        long sentAt = time.nanos();
        Rows response = store().read(requested.values().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList());
        List<String> newNames = new ArrayList<>();
        synchronized (this) {
            clock.update(response.now(), sentAt, time.nanos());
            ClockReading now = clock.at(time.nanos());
            requested.forEach((job, names) -> {
                String previousName = job.name();
                job.chooseRow(names, response.rows(), now);
                if (!job.name().equals(previousName)) {
                    newNames.add(job.name());
                }
            });
        }
        newNames.forEach(name -> nameListeners.forEach(listener -> listener.accept(name)));
        return response;
    }

    /**
     * Logs and counts ticks whose skipping is stored. Instances that do not share their jobs cannot tell whether
     * another one has run a tick. The caller must hold the monitor, and then run the callbacks.
     */
    void reportSkips(JobStateMachine job, List<JobRun> skips, List<Runnable> callbacks, ClockReading now) {
        String name = job.name();
        for (JobRun series : skips) {
            JobRun.Skip skip = Objects.requireNonNull(series.skip());
            if (store().warning() == null || skip.reason() == JobRun.SkipReason.NO_THREAD) {
                job.warnings.onSkipped(name, series.tick(), skip, now);
                callbacks.add(() -> skipListeners.forEach(listener -> listener.accept(name, skip)));
            }
        }
    }

    private Map<DueJob, Change> step(List<DueJob> dueJobs, List<Runnable> callbacks, ClockReading now) {
        Map<DueJob, Change> changes = new LinkedHashMap<>();
        for (DueJob dueJob : dueJobs) {
            reportSkips(dueJob.job, dueJob.job.skippedTicks.takeStored(), callbacks, now);
            Effect effect = dueJob.isCurrent() && !dueJob.job.needsRead() ? dueJob.job.step(now) : null;
            if (effect instanceof JobStateMachine.Write write) {
                changes.put(dueJob, write.change());
            }
            dispatch(dueJob.job, effect, callbacks);
        }
        return changes;
    }

    private void write(Map<DueJob, Change> changes, List<Runnable> callbacks) {
        if (changes.isEmpty()) {
            return;
        }
        Set<String> written;
        try {
            written = store().replace(List.copyOf(changes.values()));
        } catch (RuntimeException failure) {
            onStoreFailure(changes.keySet(), failure, callbacks);
            return;
        }
        synchronized (this) {
            ClockReading now = clock.at(time.nanos());
            changes.forEach((dueJob, change) -> {
                if (dueJob.isCurrent()) {
                    dueJob.job.onWriteResult(change, written.contains(change.job()), now);
                    reportSkips(dueJob.job, dueJob.job.skippedTicks.takeStored(), callbacks, now);
                }
            });
        }
    }

    private void onStoreFailure(Collection<DueJob> affectedJobs, RuntimeException failure, List<Runnable> callbacks) {
        outage.onFailure(failure, time.nanos());
        synchronized (this) {
            ClockReading now = clock.at(time.nanos());
            affectedJobs.stream()
                    .filter(DueJob::isCurrent)
                    .forEach(dueJob -> dispatch(dueJob.job, dueJob.job.onStoreUnreachable(now), callbacks));
        }
    }

    private void dispatch(JobStateMachine job, @Nullable Effect effect, List<Runnable> callbacks) {
        if (effect instanceof JobStateMachine.Dispatch && isStopped) {
            job.dismiss(clock.at(time.nanos()));
        } else if (effect instanceof JobStateMachine.Dispatch dispatch
                && !job.tryGiveWay(jobs.values(), clock.at(time.nanos()))) {
            callbacks.add(dispatch.dispatcher());
        }
    }

    /**
     * Completes the futures of runs whose outcome has been stored or could not be stored, discards removed jobs, and
     * returns the time until the next round.
     */
    private long finishRound(List<Runnable> callbacks, ClockReading now) {
        pendingOutcomeWrites
                .entrySet()
                .removeIf(
                        end -> (!end.getKey().hasUnwrittenEnd() || end.getKey().isStoreUnavailable())
                                && callbacks.add(() -> end.getValue().complete(null)));
        jobs.values()
                .removeIf(job -> job.isRemoved()
                        && callbacks.add(() -> removalListeners.forEach(listener -> listener.accept(job.name()))));
        long next = activeJobs().mapToLong(JobStateMachine::nextStepAt).min().orElse(Alarm.NEVER);
        if (!isStopped && !jobs.isEmpty()) {
            boolean isIdle = next > now.nanos() + IDLE_REFRESH_INTERVAL_NANOS;
            next = isIdle ? now.nanos() + IDLE_REFRESH_INTERVAL_NANOS : Math.min(next, nextRefreshAt);
        }
        return next == Alarm.NEVER ? next : next - now.nanos();
    }
}
