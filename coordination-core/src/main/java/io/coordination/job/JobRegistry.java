package io.coordination.job;

import io.coordination.Internal;
import io.coordination.job.internal.JobIdentity;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Holds the schedules of this instance, and calls each job when one of its {@linkplain JobTick ticks} is due.
 * Thread-safe.
 *
 * @hidden
 */
@Internal
public final class JobRegistry implements ScheduledJobs, AutoCloseable {

    /**
     * One schedule of a job.
     *
     * @hidden
     */
    @FunctionalInterface
    public interface Registration {

        /** Removes the schedule. A run that has already started continues. */
        void cancel();
    }

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private final JobWorker worker;
    final JobPauses pauses;
    private final Supplier<JobStore> storeSupplier;
    private final String instance;
    private final Supplier<String> ownerIdGenerator;
    private final ThreadLocal<JobTick> currentTick = new ThreadLocal<>();

    /**
     * Creates a registry. It uses neither the store nor a thread until the first job is added.
     *
     * @param storeSupplier called when the first job is added
     * @param instance the node id to record in the history
     * @param ownerIdGenerator generates unique random ASCII strings
     * @param executor runs the store calls, one at a time
     */
    public JobRegistry(
            Supplier<JobStore> storeSupplier,
            String instance,
            Supplier<String> ownerIdGenerator,
            Executor executor,
            TimeSource time,
            Scheduler scheduler) {
        this.worker = new JobWorker(executor, time, scheduler);
        this.pauses = new JobPauses(worker);
        this.storeSupplier = storeSupplier;
        this.instance = instance;
        this.ownerIdGenerator = ownerIdGenerator;
    }

    /**
     * Adds a schedule to a job. The settings of the job's first schedule apply.
     *
     * @param dispatcher passes the firing to another thread; must not block
     */
    public Registration add(
            String job, JobSettings settings, Schedule schedule, Duration initialDelay, Consumer<Firing> dispatcher) {
        return add(JobIdentity.of(job), settings, schedule, initialDelay, dispatcher);
    }

    /** Like the variant with a name, for a job that may be stored under two names. */
    public Registration add(
            JobIdentity identity,
            JobSettings settings,
            Schedule schedule,
            Duration initialDelay,
            Consumer<Firing> dispatcher) {
        String job = identity.defaultName();
        worker.open(storeSupplier);
        Registration registration = worker.withLock(now -> {
            JobStateMachine stateMachine = worker.jobs.computeIfAbsent(
                    job, name -> new JobStateMachine(identity, settings, ownerIdGenerator.get(), instance));
            Timetable.Entry entry = stateMachine.add(
                    settings, schedule, now.nanos() + initialDelay.toNanos(), () -> fire(stateMachine, dispatcher));
            stateMachine.refresh(now);
            return () -> worker.update(cancelTime -> stateMachine.timetable.remove(entry));
        });
        worker.update(now -> {});
        worker.nameListeners.forEach(listener -> listener.accept(job));
        return registration;
    }

    private void fire(JobStateMachine job, Consumer<Firing> dispatcher) {
        Firing firing = new Firing(worker, job);
        try {
            dispatcher.accept(firing);
        } catch (RuntimeException rejected) {
            log.atLevel(worker.isStopped() ? Level.DEBUG : Level.WARN)
                    .log(
                            "The scheduler rejected the job {}, which will be retried: {}",
                            job.name(),
                            rejected.toString());
            var unused = firing.end(JobCallResult.NotRun.DECLINED);
        }
    }

    /**
     * Bases all ticks on a clock that is ahead of the store's clock by the given amount, for an application that has
     * set its clock to a different date.
     */
    public void shiftClock(Duration shift) {
        worker.update(now -> worker.clock.setShift(shift));
    }

    /** Sets the {@linkplain #currentTick() tick} of the calling thread, or removes it if the argument is null. */
    public void setCurrentTick(@Nullable JobTick tick) {
        if (tick == null) {
            currentTick.remove();
        } else {
            currentTick.set(tick);
        }
    }

    /**
     * Stops calling jobs until {@link #resume} is called. Runs in progress continue, and count as crashed if they fail.
     */
    public void stop() {
        worker.update(now -> worker.setStopped(true));
    }

    /** Like {@link #stop}, but permanent. After this call, a run whose outcome cannot be stored counts as crashed. */
    @Override
    public void close() {
        worker.update(now -> worker.close());
    }

    /** Resumes calling jobs. */
    public void resume() {
        worker.update(now -> worker.setStopped(false));
    }

    /**
     * Returns a future that completes when the outcomes of all finished runs have been stored, or storing them has
     * failed.
     */
    public CompletableFuture<@Nullable Void> flush() {
        return CompletableFuture.allOf(worker.withLock(
                now -> worker.jobs.values().stream().map(worker::whenEndStored).toArray(CompletableFuture<?>[]::new)));
    }

    @Override
    public Optional<JobTick> currentTick() {
        return Optional.ofNullable(currentTick.get());
    }

    @Override
    public List<String> names() {
        return worker.withLock(now -> worker.jobs.values().stream()
                .filter(job -> !job.timetable.isEmpty())
                .map(JobStateMachine::name)
                .sorted()
                .toList());
    }

    /** Finds a job by its name, or by its default name. */
    private Optional<JobStateMachine> find(String job) {
        return Optional.ofNullable(worker.jobs.get(job))
                .or(() -> worker.jobs.values().stream()
                        .filter(stateMachine -> stateMachine.name().equals(job))
                        .findAny())
                .filter(stateMachine -> !stateMachine.timetable.isEmpty());
    }

    /** {@return whether a job of this instance takes the given lock} */
    public boolean hasJobWithLock(String lock) {
        return worker.withLock(now -> worker.jobs.values().stream()
                .anyMatch(job -> !job.timetable.isEmpty()
                        && job.rowChoice.identity.lock().equals(lock)));
    }

    JobStateMachine require(String job) {
        return worker.withLock(now -> find(job))
                .orElseThrow(() -> new IllegalArgumentException("The instance " + instance + " has no job \""
                        + LogText.of(job) + "\". Use a name that ScheduledJobs.names() returns."));
    }

    @Override
    public Optional<JobStatus> status(String job) {
        return worker.withLock(now -> find(job).map(stateMachine -> stateMachine.status(stateMachine.state(), now)));
    }

    @Override
    public List<JobStatus> statuses() {
        List<String> names = names();
        Map<String, JobStore.Row> rows =
                names.isEmpty() ? Map.of() : worker.store().read(names).rows();
        return worker.withLock(now -> names.stream()
                .flatMap(job -> find(job).stream())
                .map(stateMachine -> stateMachine.status(
                        JobFormat.parseState(stateMachine.name(), rows.get(stateMachine.name())), now))
                .toList());
    }

    @Override
    public Map<String, List<JobRun>> histories(Collection<String> jobs) {
        List<String> names = names().stream().filter(Set.copyOf(jobs)::contains).toList();
        Map<String, String> stored = names.isEmpty() ? Map.of() : worker.store().histories(names);
        Map<String, List<JobRun>> histories = new TreeMap<>();
        names.forEach(job -> histories.put(job, JobFormat.parseHistory(stored.getOrDefault(job, ""))));
        return histories;
    }

    @Override
    public void runNow(String job) {
        JobStateMachine stateMachine = require(job);
        if (worker.withLock(now -> stateMachine.state().isPaused()) && isPausedInStore(stateMachine)) {
            throw new IllegalStateException("The job " + stateMachine.name() + " is paused. Resume it first.");
        }
        worker.update(stateMachine::requestManualRun);
    }

    /** Another instance may just have resumed the job. */
    private boolean isPausedInStore(JobStateMachine job) {
        String name = job.name();
        return JobFormat.parseState(
                        name, worker.store().read(List.of(name)).rows().get(name))
                .isPaused();
    }

    @Override
    public void pause(String job) {
        pause(job, instance);
    }

    @Override
    public void pause(String job, String by) {
        Duration untilRunHasBegun = pauses.pause(require(job), Objects.requireNonNull(by, "by"));
        try {
            TimeUnit.MILLISECONDS.sleep(untilRunHasBegun.toMillis());
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
    }

    @Override
    public void resume(String job) {
        pauses.resume(require(job));
    }

    /** Notifies the listener of the ticks whose skipping this instance has recorded. It must not block or throw. */
    public void addSkipListener(BiConsumer<String, JobRun.Skip> listener) {
        worker.skipListeners.add(listener);
    }

    /** Notifies the listener of each job that is removed. It must not block or throw. */
    public void addRemovalListener(Consumer<String> listener) {
        worker.removalListeners.add(listener);
    }

    @Override
    public Optional<String> warning() {
        return names().isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(worker.store().warning());
    }

    @Override
    public void addJobListener(Consumer<String> listener) {
        worker.nameListeners.add(listener);
        names().forEach(listener);
    }
}
