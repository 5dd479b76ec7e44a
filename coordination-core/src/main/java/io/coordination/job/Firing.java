package io.coordination.job;

import io.coordination.Internal;
import io.coordination.job.JobRun.Outcome;
import io.coordination.job.JobStore.Change;
import io.coordination.runtime.SanitizingLogger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One scheduled call of a job. The caller invokes {@link #begin} at most once, runs the job if that returns a
 * {@linkplain JobTick tick}, and always invokes {@link #end}. The instance does not call the job again until then.
 *
 * <p>The methods may be called from any thread, but not concurrently. Only {@link #begin} blocks.
 *
 * @hidden
 */
@Internal
public final class Firing {

    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private final JobWorker worker;
    private final JobStateMachine job;
    private volatile boolean isEnded;
    private volatile @Nullable JobTick tick;
    private volatile boolean isClaimed;

    Firing(JobWorker worker, JobStateMachine job) {
        this.worker = worker;
        this.job = job;
    }

    /**
     * Ends this call if this instance has stopped or knows that the tick has been claimed, and returns whether the call
     * was ended. The check is needed because the call may have waited a long time for a thread.
     */
    public boolean endIfAlreadyClaimed() {
        if (worker.withLock(now -> !worker.isStopped() && job.isDue(now))) {
            return false;
        }
        isEnded = true;
        worker.update(job::dismiss);
        return true;
    }

    /**
     * Claims the oldest due tick with one call to the store. Returns null if another instance claimed it first, or if
     * the job has to wait for the store.
     */
    public @Nullable JobTick begin(HoldLimits hold) {
        Change change = worker.withLock(now -> job.claim(hold, now));
        if (change == null) {
            worker.update(now -> {});
        } else {
            writeClaim(change);
        }
        isEnded = tick == null;
        return tick;
    }

    private void writeClaim(Change change) {
        try {
            if (!worker.withLock(now -> job.isStoreUnavailable())) {
                isClaimed = !worker.store().replace(List.of(change)).isEmpty();
                worker.update(now -> onClaimResponse(change, now));
                return;
            }
        } catch (RuntimeException failure) {
            log.debug("The store did not respond to the claim for the job {}", job.name(), failure);
        }
        worker.update(now -> tick = job.onClaimFailure(now));
    }

    private void onClaimResponse(Change change, ClockReading now) {
        tick = job.onClaimResponse(change, isClaimed, now);
        if (!isClaimed) {
            // Re-read the rows once, so that the calls queued behind this one do not make claims that would also fail
            worker.jobs.values().stream()
                    .filter(JobStateMachine::isDispatched)
                    .forEach(queuedJob -> queuedJob.refresh(now));
        }
    }

    /**
     * {@return whether the store confirmed the claim} This is false if the job
     * {@linkplain JobSettings#firesWithoutStore fires without the store}.
     */
    public boolean isClaimed() {
        return isClaimed;
    }

    /**
     * Ends the call. Subsequent invocations have no effect. The result completes when the outcome has been stored, or
     * when storing it has failed, in which case it is retried.
     */
    public CompletableFuture<@Nullable Void> end(JobCallResult result) {
        if (isEnded) {
            return CompletableFuture.completedFuture(null);
        }
        isEnded = true;
        boolean isExclusive =
                isClaimed && worker.store().warning() == null && result != JobCallResult.NotRun.PREVIOUS_PROVIDER_BUSY;
        worker.update(now -> {
            if (tick == null) {
                job.decline(result, now);
            } else if (result instanceof JobCallResult.Ran ran) {
                job.onRunFinished(outcome(ran), ran.failure(), now);
            } else if (result instanceof JobCallResult.Aborted aborted) {
                job.onRunFinished(Outcome.CRASHED, aborted.failure(), now);
            } else {
                job.onLockNotAcquired(result, isExclusive, now);
            }
        });
        return worker.withLock(now -> worker.whenEndStored(job));
    }

    /**
     * Determines the outcome of a run. A failure during shutdown counts as a crash, because a shutdown interrupts jobs
     * and closes their resources.
     */
    private Outcome outcome(JobCallResult.Ran ran) {
        if (ran.failure() == null) {
            return Outcome.SUCCEEDED;
        }
        return worker.isStopped() ? Outcome.CRASHED : Outcome.FAILED;
    }
}
