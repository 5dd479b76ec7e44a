package io.coordination.spring.internal.job;

import io.coordination.job.Firing;
import io.coordination.job.HoldLimits;
import io.coordination.job.JobDefinition;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobScheduler;
import io.coordination.job.JobSettings;
import io.coordination.job.Schedule;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.FailureLog;
import io.coordination.runtime.internal.Mutex;
import io.coordination.spring.job.CronTimes;
import io.coordination.spring.job.ScheduledCall;
import io.coordination.spring.job.ScheduledCalls;
import io.coordination.spring.job.ScheduledMethod;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.util.ClassUtils;

/**
 * The jobs that the application schedules from code. Thread-safe.
 */
public final class ProgrammaticJobs implements JobScheduler {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");
    private static final int MAX_JOBS = 10_000;
    private static final Method RUN = ClassUtils.getMethod(Runnable.class, "run");

    private final JobRegistry registry;
    private final ScheduledCalls calls;
    private final Supplier<DistributedLockManager> locks;
    private final Function<String, LockOptions> optionsByName;
    private final Function<String, HoldLimits> limitsByName;
    private final Executor threads;
    private final boolean runsMissedTicks;
    private final FailureLog failures = new FailureLog(log);
    private final Mutex lock = new Mutex();

    // Guarded by the lock
    private final Map<String, Job> jobs = new HashMap<>();
    private boolean isStarted;

    /** Creates a scheduler that holds back its jobs until {@link #start} is called. */
    public ProgrammaticJobs(
            JobRegistry registry,
            ScheduledCalls calls,
            Supplier<DistributedLockManager> locks,
            Function<String, LockOptions> optionsByName,
            Function<String, HoldLimits> limitsByName,
            Executor threads,
            boolean runsMissedTicks) {
        this.runsMissedTicks = runsMissedTicks;
        this.registry = registry;
        this.calls = calls;
        this.locks = locks;
        this.optionsByName = optionsByName;
        this.limitsByName = limitsByName;
        this.threads = threads;
    }

    /** Must be called after the annotated jobs have been added, so that a duplicate name is noticed. Idempotent. */
    public void start() {
        lock.run(() -> {
            if (!isStarted) {
                isStarted = true;
                jobs.keySet().forEach(this::requireUnusedName);
                jobs.values().forEach(Job::register);
            }
        });
    }

    @Override
    public void schedule(JobDefinition definition, Runnable task) {
        Job job = new Job(definition, Objects.requireNonNull(task, "task"));
        lock.run(() -> {
            Job previous = jobs.get(definition.name());
            if (previous != null && previous.definition.equals(definition)) {
                previous.task = task;
                return;
            }
            if (previous != null) {
                previous.registration.cancel();
            } else if (jobs.size() >= MAX_JOBS) {
                throw new IllegalStateException(
                        "The job " + definition.name() + " is not scheduled, because this instance already has "
                                + MAX_JOBS + " jobs from code. Remove the jobs that are no longer needed.");
            } else {
                requireUnusedName(definition.name());
            }
            if (isStarted) {
                job.register();
            }
            jobs.put(definition.name(), job);
        });
    }

    private void requireUnusedName(String name) {
        if (registry.hasJobWithLock(name)) {
            throw new IllegalArgumentException(
                    "The job " + name + " cannot be scheduled from code, because a @Scheduled method has that name."
                            + " Choose another name.");
        }
    }

    @Override
    public boolean remove(String name) {
        return lock.call(() -> {
            Job removed = jobs.remove(name);
            if (removed != null) {
                removed.registration.cancel();
            }
            return removed != null;
        });
    }

    private static Schedule toSchedule(JobDefinition.Trigger trigger) {
        return switch (trigger) {
            case JobDefinition.Cron cron -> CronTimes.of(cron.expression(), cron.zone(), ZoneId.systemDefault());
            case JobDefinition.FixedRate rate -> new Schedule.FixedRate(rate.period());
            case JobDefinition.FixedDelay delay -> new Schedule.FixedDelay(delay.delay());
        };
    }

    private final class Job {

        final JobDefinition definition;
        private final Resource resource;
        private final LockOptions options;
        private final JobSettings settings;
        private final Schedule schedule;
        volatile Runnable task;
        JobRegistry.Registration registration = () -> {};

        /** Validates the definition. */
        Job(JobDefinition definition, Runnable task) {
            this.definition = definition;
            this.task = task;
            try {
                resource = Resource.named(definition.name());
                options = optionsByName.apply(definition.name()).withWaitAtMost(Duration.ZERO);
                schedule = toSchedule(definition.trigger());
                settings = JobSettings.of(options.lease())
                        .withRetriesAfterCrash(definition.retriesAfterCrash())
                        .withCatchUp(Objects.requireNonNullElse(definition.catchUp(), 0))
                        .withRunsMissedTick(runsMissedTicks && definition.catchUp() == null);
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(
                        "The job \"" + LogText.of(definition.name()) + "\" is invalid: " + invalid.getMessage(),
                        invalid);
            }
        }

        void register() {
            registration = registry.add(
                    definition.name(),
                    settings,
                    schedule,
                    Duration.ZERO,
                    firing -> threads.execute(() -> fire(firing)));
        }

        private void fire(Firing firing) {
            if (!firing.endIfAlreadyClaimed()) {
                calls.run(new ScheduledMethod(this, RUN), definition.name(), firing, registry, this::attempt);
            }
        }

        private void attempt() {
            ScheduledCall call = Objects.requireNonNull(calls.enter(definition.name()));
            Throwable failure = null;
            try {
                if (call.begin(limitsByName.apply(definition.name())) != null) {
                    runLocked(call);
                }
            } catch (InterruptedException | RuntimeException | Error thrown) {
                failure = thrown;
                failures.at(Level.ERROR, "Failures of the job " + definition.name(), thrown).log(
                        "The job {} has failed.", definition.name());
            } finally {
                call.leave();
                call.finish(failure);
            }
        }

        @SuppressWarnings("try") // the frame variable exists only to be closed
        private void runLocked(ScheduledCall call) throws InterruptedException {
            Lease lease;
            try {
                lease = locks.get().acquire(resource, options);
            } catch (LockNotAcquiredException notAcquired) {
                call.onLockNotAcquired(notAcquired.reason());
                return;
            }
            try (LeaseFrame frame = lease.enter()) {
                task.run();
                call.markWorkDone();
            } finally {
                lease.closeAndWait();
            }
        }
    }
}
