package io.coordination.spring.job;

import io.coordination.Internal;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobSettings;
import io.coordination.job.JobStatus;
import io.coordination.job.Schedule;
import io.coordination.job.internal.JobIdentity;
import io.coordination.spring.internal.job.JobErrors;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * Registers the {@code @Scheduled} tasks that are jobs, and runs them when they are due.
 *
 * @hidden
 */
@Internal
public final class JobTasks {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.job");

    /**
     * A scheduler whose clock differs from the system clock by more than this is assumed to have been set to another
     * date deliberately.
     */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

    private final Supplier<List<JobFinder>> finders;
    private final JobRegistry registry;
    private final ScheduledCalls calls;
    private final StringValueResolver placeholders;
    private final Executor ownThreads;
    private final boolean runsMissedTicks;
    private final JobNames names = new JobNames();

    private record JobMethod(ScheduledMethod method, JobFinder.Job job) {}

    /**
     * Creates an instance. The finders are not resolved until Spring starts scheduling.
     *
     * @param ownThreads runs the jobs that name no scheduler
     * @param runsMissedTicks whether jobs run a missed tick late, if their own settings allow that
     */
    public JobTasks(
            Supplier<List<JobFinder>> finders,
            JobRegistry registry,
            ScheduledCalls calls,
            StringValueResolver placeholders,
            Executor ownThreads,
            boolean runsMissedTicks) {
        this.ownThreads = ownThreads;
        this.runsMissedTicks = runsMissedTicks;
        this.finders = finders;
        this.registry = registry;
        this.calls = calls;
        this.placeholders = placeholders;
    }

    boolean expectsJobs() {
        return finders.get().stream().anyMatch(JobFinder::expectsJobs);
    }

    /** Registers the names of the tasks that are known at startup, before any of them is added. */
    void registerNames(ScheduledTaskRegistrar registrar) {
        registrar.getCronTaskList().forEach(task -> registerName(task, task.getExpression()));
        registrar.getFixedRateTaskList().forEach(task -> registerName(task, "rate " + task.getIntervalDuration()));
        registrar.getFixedDelayTaskList().forEach(task -> registerName(task, "delay " + task.getIntervalDuration()));
    }

    private void registerName(Task task, String schedule) {
        JobMethod jobMethod = find(task.getRunnable());
        if (jobMethod != null) {
            names.register(jobMethod.job.lock(), jobMethod.method, schedule);
        }
    }

    private @Nullable JobMethod find(Runnable task) {
        ScheduledMethod method = SpringTasks.findScheduledMethod(task);
        return method == null
                ? null
                : finders.get().stream()
                        .flatMap(finder -> Stream.ofNullable(finder.find(method)))
                        .map(job -> new JobMethod(method, job))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns null if the task is not a job. */
    @Nullable
    ScheduledFuture<?> addCron(Runnable task, Trigger trigger, TaskScheduler scheduler) {
        JobMethod jobMethod = find(task);
        if (jobMethod == null || !(trigger instanceof CronTrigger cron)) {
            return null;
        }
        Clock clock = resolveClock(task, scheduler);
        Duration shift = Duration.between(Instant.now(), clock.instant());
        if (shift.abs().compareTo(MAX_CLOCK_SKEW) > 0) {
            registry.shiftClock(shift);
        }
        Schedule schedule = CronTimes.of(cron.getExpression(), resolveZone(cron, jobMethod.method), clock.getZone());
        return add(jobMethod, task, schedule, Duration.ZERO, scheduler);
    }

    /** Returns null if the task is not a job. */
    @Nullable
    ScheduledFuture<?> addInterval(Runnable task, Schedule schedule, Duration initialDelay, TaskScheduler scheduler) {
        JobMethod jobMethod = find(task);
        return jobMethod == null ? null : add(jobMethod, task, schedule, initialDelay, scheduler);
    }

    /**
     * Only a trigger can see the clock of the scheduler that Spring selects for a task, so this schedules a trigger
     * that never fires.
     */
    private static Clock resolveClock(Runnable task, TaskScheduler scheduler) {
        AtomicReference<Clock> clock = new AtomicReference<>(scheduler.getClock());
        Object unused = scheduler.schedule(new DispatchedTask(task, () -> {}), context -> {
            clock.set(context.getClock());
            return null;
        });
        return Objects.requireNonNull(clock.get());
    }

    /**
     * A trigger does not expose its zone, so the zone is found by comparing triggers. Returns null for the default
     * zone.
     */
    private @Nullable ZoneId resolveZone(CronTrigger trigger, ScheduledMethod method) {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method.method(), Scheduled.class, Schedules.class)
                .stream()
                .flatMap(scheduled -> Stream.ofNullable(placeholders.resolveStringValue(scheduled.zone())))
                .filter(StringUtils::hasText)
                .map(zone -> StringUtils.parseTimeZoneString(zone).toZoneId())
                .filter(zone -> new CronTrigger(trigger.getExpression(), zone).equals(trigger))
                .findFirst()
                .orElse(null);
    }

    private ScheduledFuture<?> add(
            JobMethod jobMethod, Runnable task, Schedule schedule, Duration initialDelay, TaskScheduler scheduler) {
        String lock = jobMethod.job.lock();
        JobIdentity identity = names.acquire(lock, jobMethod.method);
        String name = identity.defaultName();

        JobSettings declared = jobMethod.job.settings();
        JobSettings settings = declared.withRunsMissedTick(runsMissedTicks && declared.runsMissedTick());
        JobErrors errors = new JobErrors(name, rethrow -> runOn(scheduler, new DispatchedTask(task, rethrow)));
        JobRegistry.Registration registration = registry.add(identity, settings, schedule, initialDelay, firing -> {
            Runnable run = () -> {
                if (!firing.endIfAlreadyClaimed()) {
                    calls.run(jobMethod.method, lock, firing, registry, task);
                }
            };
            dispatch(new DispatchedTask(task, run), scheduler, errors);
        });
        log.debug("Registered {} as the job {} with the schedule {}", jobMethod.method, name, schedule.text());
        JobFuture future = new JobFuture(() -> registry.status(name).map(JobStatus::nextRun));
        Object unused = future.whenComplete((result, cancelled) -> {
            registration.cancel();
            names.release(lock, jobMethod.method);
        });
        return future;
    }

    private void dispatch(DispatchedTask task, TaskScheduler scheduler, JobErrors errors) {
        if (StringUtils.hasLength(task.getQualifier())) {
            Object unused = runOn(scheduler, task);
            return;
        }
        ownThreads.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                errors.handle(failure);
            }
        });
    }

    /** A time in the past runs the task immediately, whatever the scheduler's clock. */
    private static ScheduledFuture<?> runOn(TaskScheduler scheduler, DispatchedTask task) {
        return scheduler.schedule(task, Instant.EPOCH);
    }

    /** A task that runs on the scheduler named by the original task's annotation. */
    private record DispatchedTask(Runnable task, Runnable action) implements SchedulingAwareRunnable {

        @Override
        public void run() {
            action.run();
        }

        @Override
        public @Nullable String getQualifier() {
            return task instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
        }

        @Override
        public String toString() {
            return task.toString();
        }
    }
}
