package io.coordination.job;

import io.coordination.Pause;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.job.SkippedTicks.Recording;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.slf4j.Logger;

/**
 * Pauses and resumes jobs. A pause is written to the job's row with the same compare-and-set as a claim, so no claim
 * can follow it. Thread-safe.
 */
record JobPauses(JobWorker worker) {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    /** The row of a job that runs without a break changes with each call of the store. */
    private static final int MAX_ATTEMPTS = 100;

    /** The time that a run may need between its claim and the beginning of its method. */
    private static final Duration START_ALLOWANCE = Duration.ofSeconds(2);

    /** Returns the time after which a run that was claimed just before the pause has begun. */
    Duration pause(JobStateMachine job, String by) {
        JobState stored = change(job, (state, now) -> {
            Pause previous = state.notes().pause();
            Pause pause = previous == null
                    ? new Pause(by, now.time(), false)
                    : new Pause(previous.by(), previous.since(), false);
            return new Recording(state.withPause(pause), List.of(), List.of());
        });
        log.info("The job {} was paused by {}.", job.name(), by);
        if (!worker.store().isPersistent()) {
            log.warn(
                    "The pause of the job {} is kept in memory, and ends when all instances stop together. A database or"
                            + " Redis would keep it.",
                    job.name());
        }
        Claim running = stored.running();
        return running == null
                ? Duration.ZERO
                : worker.withLock(
                        now -> Duration.between(now.time(), running.startedAt().plus(START_ALLOWANCE)));
    }

    void resume(JobStateMachine job) {
        change(
                job,
                (state, now) -> state.isPaused()
                        ? job.skippedTicks.recordResume(state, now)
                        : new Recording(state, List.of(), List.of()));
        log.info("The job {} was resumed.", job.name());
    }

    private JobState change(JobStateMachine job, BiFunction<JobState, ClockReading, Recording> transition) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Map<String, Row> rows =
                    worker.read(Map.of(job, job.rowChoice.candidates())).rows();
            requireShared(job);
            String name = worker.withLock(now -> job.name());
            Row row = rows.get(name);
            JobState state = JobFormat.parseState(name, row);
            Recording recording = worker.withLock(now -> transition.apply(state, now));
            long version = row == null ? 0 : row.version();
            Change change = worker.withLock(now ->
                    JobView.createChange(name, version, recording.state(), JobFormat.format(recording.history()), now));
            if (recording.state().equals(state)
                    || !worker.store().replace(List.of(change)).isEmpty()) {
                List<Runnable> callbacks = new ArrayList<>();
                worker.update(now -> {
                    job.refresh(now);
                    worker.reportSkips(job, recording.skips(), callbacks, now);
                });
                callbacks.forEach(Runnable::run);
                return recording.state();
            }
        }
        throw new IllegalStateException(
                "The job " + job.name() + " is unchanged, because other instances kept writing its row. Try again.");
    }

    private void requireShared(JobStateMachine job) {
        String warning = worker.store().warning();
        if (warning != null) {
            throw new IllegalStateException("The job " + job.name()
                    + " cannot be paused or resumed, because the other instances would not learn of it. " + warning);
        }
    }
}
