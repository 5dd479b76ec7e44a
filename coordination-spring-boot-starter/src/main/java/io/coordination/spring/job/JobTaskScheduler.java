package io.coordination.spring.job;

import io.coordination.job.Schedule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** Stands between {@code @Scheduled} and the scheduler of the application. It takes the schedules of jobs, and passes all other tasks on. */
public final class JobTaskScheduler implements TaskScheduler {

    private final TaskScheduler scheduler;
    private final JobTasks jobs;

    private JobTaskScheduler(TaskScheduler scheduler, JobTasks jobs) {
        this.scheduler = scheduler;
        this.jobs = jobs;
    }

    /** Returns a configurer that wraps the scheduler which earlier ones have set. It leaves an application without jobs alone. */
    public static SchedulingConfigurer configurer(JobTasks jobs) {
        return registrar -> {
            if (jobs.areExpected()) {
                jobs.announce(registrar);
                registrar.setTaskScheduler(
                        new JobTaskScheduler(Objects.requireNonNull(registrar.getScheduler()), jobs));
            }
        };
    }

    @Override
    public Clock getClock() {
        return scheduler.getClock();
    }

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
        ScheduledFuture<?> job = jobs.addCron(task, trigger, scheduler);
        return job == null ? scheduler.schedule(task, trigger) : job;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
        return scheduler.schedule(task, startTime);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
        return addInterval(task, startTime, period, Schedule.FixedRate::new)
                .orElseGet(() -> scheduler.scheduleAtFixedRate(task, startTime, period));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
        return addInterval(task, getClock().instant(), period, Schedule.FixedRate::new)
                .orElseGet(() -> scheduler.scheduleAtFixedRate(task, period));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant startTime, Duration delay) {
        return addInterval(task, startTime, delay, Schedule.FixedDelay::new)
                .orElseGet(() -> scheduler.scheduleWithFixedDelay(task, startTime, delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        return addInterval(task, getClock().instant(), delay, Schedule.FixedDelay::new)
                .orElseGet(() -> scheduler.scheduleWithFixedDelay(task, delay));
    }

    /** An interval of more than a year is a way to say "once at each start", and such an initial delay a way to say "never". */
    private Optional<ScheduledFuture<?>> addInterval(
            Runnable task, Instant start, Duration interval, Function<Duration, Schedule> schedule) {
        Duration initialDelay = Duration.between(getClock().instant(), start);
        return Schedule.accepts(interval) && initialDelay.compareTo(Schedule.LONGEST) <= 0
                ? Optional.ofNullable(jobs.addInterval(
                        task,
                        schedule.apply(interval),
                        initialDelay.isNegative() ? Duration.ZERO : initialDelay,
                        scheduler))
                : Optional.empty();
    }
}
