package io.coordination.job;

import io.coordination.job.JobRun.Outcome;
import io.coordination.job.JobStore.Change;
import io.coordination.runtime.SanitizingLogger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One call of a job by its schedule. The caller calls {@link #begin} at most once, runs the job if that returns a tick, and calls {@link #end} in any
 * case. The instance does not call the job again before that.
 *
 * <p>Threads: any, one call after the other. Blocking: only {@link #begin}.
 */
public final class Firing {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private final JobWorker worker;
    private final JobWatch job;
    private volatile boolean isOver;
    private volatile @Nullable JobTick tick;
    private volatile boolean isClaimed;

    Firing(JobWorker worker, JobWatch job) {
        this.worker = worker;
        this.job = job;
    }

    /** Ends this call if this instance knows that the tick is taken, or has stopped, and returns whether it did. The call may have waited long for its thread. */
    public boolean endIfTaken() {
        if (worker.locked(now -> !worker.isStopped() && job.isDue(now))) {
            return false;
        }
        isOver = true;
        worker.change(job::dismiss);
        return true;
    }

    /** Claims the oldest due tick, with one call of the store. Returns null if another instance was first, or if the job waits for the store. */
    public @Nullable JobTick begin(Hold hold) {
        Change change = worker.locked(now -> job.claim(hold, now));
        if (change == null) {
            worker.change(now -> {});
        } else {
            write(change);
        }
        isOver = tick == null;
        return tick;
    }

    private void write(Change change) {
        try {
            if (!worker.locked(now -> job.isStoreAway())) {
                isClaimed = !worker.store().replace(List.of(change)).isEmpty();
                worker.change(now -> answered(change, now));
                return;
            }
        } catch (RuntimeException failure) {
            log.debug("The store has not answered the claim of the job {}", job.name, failure);
        }
        worker.change(now -> tick = job.claimUnanswered(now));
    }

    private void answered(Change change, Now now) {
        tick = job.claimAnswered(change, isClaimed, now);
        if (!isClaimed) {
            // One read spares the calls that wait behind this one their own lost claims
            worker.jobs.values().stream().filter(JobWatch::isDispatched).forEach(waiting -> waiting.refresh(now));
        }
    }

    /** {@return whether the store has confirmed the claim} It has not if the job {@linkplain JobSettings#firesWithoutStore fires without the store}. */
    public boolean isClaimed() {
        return isClaimed;
    }

    /** Ends the call. Further calls do nothing. The result completes when the store has the outcome, or has failed to take it; it is then retried. */
    public CompletableFuture<@Nullable Void> end(Ending ending) {
        if (isOver) {
            return CompletableFuture.completedFuture(null);
        }
        isOver = true;
        String warning = worker.store().warning();
        worker.change(now -> {
            if (tick == null) {
                job.decline(ending, now);
            } else if (ending instanceof Ending.Ran ran) {
                job.ran(outcome(ran), ran.failure(), now);
            } else if (ending instanceof Ending.Aborted aborted) {
                job.ran(Outcome.CRASHED, aborted.failure(), now);
            } else {
                job.refused(ending, warning, now);
            }
        });
        return worker.locked(now -> worker.whenWritten(job));
    }

    /** A shutdown interrupts jobs, and takes their resources away. */
    private Outcome outcome(Ending.Ran ran) {
        if (ran.failure() == null) {
            return Outcome.SUCCEEDED;
        }
        return worker.isStopped() ? Outcome.CRASHED : Outcome.FAILED;
    }
}
