package io.coordination.job;

import io.coordination.job.JobCallResult.NotRun;
import io.coordination.job.JobRun.Outcome;
import io.coordination.job.JobRun.SkipReason;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.job.Timetable.DueTick;
import io.coordination.job.internal.JobIdentity;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A pure state machine for one job on one instance. Each step receives the current time, and returns writes and job
 * calls as effects. Steps must not run concurrently.
 *
 * <p>An instance runs a {@linkplain JobTick tick} only after its compare-and-set has stored a {@link Claim}, and no
 * claim is made while another one is stored. The owner rewrites the row three times per lease. If the row remains
 * unchanged for a full lease, any instance may record the run as crashed.
 */
final class JobStateMachine {

    /** An outage shorter than this does not cause a cron tick to be missed. */
    private static final Duration OUTAGE_GRACE_PERIOD = Duration.ofSeconds(2);

    private static final long MAX_OUTAGE_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    /** An action requested by a step. */
    sealed interface Effect {}

    /**
     * Requests a write. The caller must report the result with {@link #onWriteResult} or {@link #onStoreUnreachable}.
     */
    record Write(Change change) implements Effect {}

    /** Requests a call of the job. The call continues with {@link #claim}, {@link #dismiss} or {@link #decline}. */
    record Dispatch(Runnable dispatcher) implements Effect {}

    private enum Phase {
        IDLE,
        DISPATCHED,
        CLAIMING,
        RUNNING
    }

    final String owner;
    final Timetable timetable = new Timetable();
    final RowChoice rowChoice;
    final SkippedTicks skippedTicks;
    final JobWarnings warnings = new JobWarnings();
    private final String instance;
    private final long heartbeatIntervalNanos;
    private final Backoff backoff;
    private final Standby standby = new Standby(timetable);

    private JobSettings settings;
    private volatile JobView view;
    private Phase phase = Phase.IDLE;

    /** The local run. Retained after the RUNNING phase until its end has been stored. */
    private @Nullable LocalRun localRun;

    private long claimCount;
    private long nextStepAt;

    /** Whether the row is this instance's latest write, or was read for the current step. */
    private boolean isFresh;

    private boolean isStoreUnavailable;
    private @Nullable Long requestedAt;

    /** Whether the last attempt has found the lock busy, and no other job has given way to this one since. */
    private boolean isWaitingForLock;

    JobStateMachine(JobIdentity identity, JobSettings settings, String owner, String instance) {
        this.rowChoice = new RowChoice(identity);
        this.settings = settings;
        this.owner = owner;
        this.instance = instance;
        this.skippedTicks = new SkippedTicks(timetable, instance);
        this.view = new JobView(identity.defaultName(), settings.lease());
        this.heartbeatIntervalNanos = settings.lease().toNanos() / 3;
        this.backoff = new Backoff(heartbeatIntervalNanos);
    }

    /** Returns the name of the job, which is the name of its row. */
    String name() {
        return view.job;
    }

    /** Adds a schedule. The settings apply if it is the only one. */
    Timetable.Entry add(JobSettings newSettings, Schedule schedule, long startsAt, Runnable dispatcher) {
        settings = timetable.isEmpty() ? newSettings : settings;
        timetable.configure(settings);
        rowChoice.reconsider();
        return timetable.add(schedule, startsAt, dispatcher);
    }

    // ---- Worker steps

    /** A run always ends in the row in which it began. */
    void chooseRow(List<String> requested, Map<String, Row> rows, ClockReading now) {
        String chosen = localRun == null
                ? rowChoice.chooseIfDue(requested, rows, timetable).orElse(name())
                : name();
        if (!chosen.equals(name())) {
            view = new JobView(chosen, settings.lease());
            refresh(now);
        }
    }

    /** Returns the time of the next {@link #step} on the monotonic clock. */
    long nextStepAt() {
        return phase == Phase.CLAIMING ? Alarm.NEVER : nextStepAt;
    }

    /** Requests a new read followed by a step. Has no effect during a run, which continues from its own last write. */
    void refresh(ClockReading now) {
        if (phase != Phase.RUNNING) {
            isFresh = false;
            nextStepAt = now.nanos();
        }
    }

    boolean needsRead() {
        return !isFresh;
    }

    /**
     * Returns a counter that changes with each claim. The result of a read or write sent before a claim is stale and
     * must not be reported.
     */
    long claimCount() {
        return claimCount;
    }

    void onRead(@Nullable Row row, ClockReading now) {
        view.onRead(row, now);
        standby.onRead(view.state(), localRun != null);
        timetable.capMissedUntil(now.time());
        isFresh = true;
        isStoreUnavailable = false;
        skippedTicks.onVersionStored(row == null ? 0 : row.version());
    }

    void onWriteResult(Change change, boolean isWritten, ClockReading now) {
        if (isWritten) {
            view.onRead(change.next(), now);
            skippedTicks.onVersionStored(change.next().version());
        }
        isFresh = isWritten;
        if (!isWritten || phase != Phase.RUNNING) {
            nextStepAt = now.nanos();
        }
    }

    @Nullable
    Effect step(ClockReading now) {
        Effect effect = nextEffect(view.state(), now);
        if (effect == null && localRun == null) {
            warnings.checkOverdue(name(), view.state(), timetable.isOverdue(view.state(), now));
        }
        return effect;
    }

    private @Nullable Effect nextEffect(JobState state, ClockReading now) {
        LocalRun run = localRun;
        if (run != null && !run.hasEnded()) {
            return sendHeartbeat(run, state, now);
        }
        nextStepAt = Alarm.NEVER;
        if (run != null && run.isUnrecordedIn(state)) {
            return writeEnd(state, run.recordEndIn(state), run.result(), now);
        }
        if (run != null && run.hasRun()) {
            skippedTicks.noteObstacle(SkipReason.STILL_RUNNING, now);
        }
        localRun = null;
        isFresh = false;
        if (phase == Phase.DISPATCHED || timetable.isEmpty()) {
            return null;
        }
        if (state.running() != null) {
            return checkRunningClaim(state.running(), state, now);
        }
        JobState prepared = view.withLostPause(rowChoice.withMark(timetable.prepareState(state, now), now));
        if (!prepared.equals(state) || view.needsRewrite(now)) {
            return write(prepared, "", now);
        }
        return state.isPaused() ? awaitResume(state, now) : dispatchIfDue(state, now);
    }

    private @Nullable Effect awaitResume(JobState state, ClockReading now) {
        if (requestedAt != null) {
            log.warn("The requested run of the job {} was not started, because the job is paused.", name());
            requestedAt = null;
        }
        nextStepAt = Math.min(now.nanos() + heartbeatIntervalNanos, now.nanosAt(timetable.next(state, now)));
        return null;
    }

    /**
     * Sends a heartbeat for the local run. A run that was presumed crashed reclaims the job, unless another run has
     * started.
     */
    private @Nullable Effect sendHeartbeat(LocalRun run, JobState state, ClockReading now) {
        nextStepAt = now.nanos() + heartbeatIntervalNanos;
        warnings.checkDuration(name(), state, run.claim, now);
        if (run.isSendingHeartbeats(now)
                && run.claim.isSameAs(state.running() == null ? state.crashed() : state.running())) {
            return write(state.withRunning(run.claim), "", now);
        }
        isFresh = false;
        return null;
    }

    private @Nullable Effect checkRunningClaim(Claim running, JobState state, ClockReading now) {

        if (running.owner().equals(owner)) {
            // The claim was stored, but this instance did not receive the confirmation in time
            return write(state.withRunning(null), "", now);
        }
        skippedTicks.noteObstacle(SkipReason.STILL_RUNNING, now);
        if (view.nanosUntilStale() <= 0) {
            log.warn(
                    "The instance {} stopped responding while running the job {}. The run counts as crashed.",
                    running.instance(),
                    name());
            JobRun crash = running.toJobRun(now.time(), Outcome.CRASHED, null);

            return writeEnd(state, state.withRunEnded(running, crash, settings), crash, now);
        }
        long nextCheckAt = now.nanos() + Math.min(heartbeatIntervalNanos, view.nanosUntilStale());
        nextStepAt = Math.min(nextCheckAt, standby.nextTickAt(state, now));
        return null;
    }

    private @Nullable Effect dispatchIfDue(JobState state, ClockReading now) {
        DueTick dueTick = dueTick(state, now);
        if (dueTick == null) {
            isWaitingForLock = false;
            backoff.reset();
            nextStepAt = standby.nextTickAt(state, now);
        } else if (now.nanos() < backoff.endsAt()) {
            nextStepAt = Math.min(backoff.endsAt(), now.nanos() + heartbeatIntervalNanos);
        } else {
            phase = Phase.DISPATCHED;
            isWaitingForLock = false;
            nextStepAt = Alarm.NEVER;
            skippedTicks.onDispatch(state, now);
            return new Dispatch(timetable.dispatcher(dueTick));
        }
        return null;
    }

    private @Nullable DueTick dueTick(JobState state, ClockReading now) {
        if (state.running() != null || timetable.isEmpty() || state.isPaused()) {
            return null;
        }
        JobTick retry = isStoreUnavailable ? null : state.tickToRetry(settings);
        if (retry != null) {
            return new DueTick(Objects.requireNonNull(state.crashed()).schedule(), retry);
        }
        return requestedAt == null
                ? timetable.dueTick(state, now)
                : new DueTick(Claim.NO_SCHEDULE, new JobTick(now.timeAt(requestedAt), JobTick.Cause.MANUAL, 1));
    }

    private Write write(JobState next, String history, ClockReading now) {
        return new Write(view.createChange(next, history, now));
    }

    /** @param run null if the claim is withdrawn, and its tick remains due */
    private Write writeEnd(JobState before, JobState after, @Nullable JobRun run, ClockReading now) {
        if (run == null) {
            return write(after, "", now);
        }
        SkippedTicks.Recording recording = skippedTicks.recordEnd(before, after, run, now);
        Write write = write(recording.state(), JobFormat.format(recording.history()), now);
        skippedTicks.onWrite(recording, write.change().next().version());
        return write;
    }

    /** Called when the store did not respond to a read or write. */
    @Nullable
    Effect onStoreUnreachable(ClockReading now) {
        recordOutage(now);
        if (phase != Phase.IDLE || !settings.firesWithoutStore() || timetable.isEmpty()) {
            return null;
        }
        JobState knownState = localRun != null && localRun.isUnrecordedIn(view.state())
                ? localRun.recordEndIn(view.state())
                : view.state();
        Claim runningClaim = knownState.running();
        if (runningClaim != null) {
            JobRun skipped = runningClaim.toJobRun(runningClaim.startedAt(), Outcome.SKIPPED, null);
            knownState = knownState.withRunEnded(runningClaim, skipped, settings);
        }
        view.assumeState(knownState);
        long retryAt = nextStepAt;
        Effect dispatch = dispatchIfDue(view.state(), now);
        nextStepAt = Math.min(nextStepAt, retryAt);
        return dispatch;
    }

    private void recordOutage(ClockReading now) {
        view.onStoreUnreachable();
        skippedTicks.noteObstacle(SkipReason.STORE_UNAVAILABLE, now);
        isFresh = false;
        isStoreUnavailable = true;
        nextStepAt = now.nanos() + Math.min(MAX_OUTAGE_PAUSE_NANOS, heartbeatIntervalNanos / 3);
        if (phase == Phase.RUNNING || settings.firesWithoutStore()) {
            return;
        }
        Instant skipped = timetable.firstLostTick(view.state(), now);
        timetable.markMissedUntil(now.time().minus(OUTAGE_GRACE_PERIOD));
        if (!skipped.isAfter(now.time().minus(OUTAGE_GRACE_PERIOD))) {
            log.warn(
                    "The job {} was skipped at {}: the store is unavailable. Set catchUp to run such ticks later.",
                    name(),
                    skipped);
        }
    }

    // ---- Steps of a job call

    boolean isDue(ClockReading now) {
        return dueTick(view.state(), now) != null;
    }

    /**
     * Returns the change that claims the oldest due tick, or null if no tick is due. The result of the write must be
     * passed to {@link #onClaimResponse} or {@link #onClaimFailure}.
     */
    @Nullable
    Change claim(HoldLimits hold, ClockReading now) {
        DueTick dueTick = dueTick(view.state(), now);
        if (dueTick == null) {
            dismiss(now);
            return null;
        }
        phase = Phase.CLAIMING;
        skippedTicks.onClaim(now);
        boolean isUnlimited = hold.maximum().compareTo(Schedule.MAX_INTERVAL) >= 0;
        Duration expected = isUnlimited ? view.state().notes().unusualDuration() : hold.maximum();
        Claim claim =
                new Claim(owner, ++claimCount, dueTick.schedule(), dueTick.tick(), instance, now.time(), expected);
        localRun = new LocalRun(claim, settings, hold, now);
        return view.createChange(view.state().withRunning(claim), "", now);
    }

    /**
     * Whether the last store call failed. If so, a claim fails without calling the store, which would block an
     * application thread.
     */
    boolean isStoreUnavailable() {
        return isStoreUnavailable;
    }

    /** Returns the tick to run, or null if another instance claimed it first. */
    @Nullable
    JobTick onClaimResponse(Change change, boolean isWritten, ClockReading now) {
        standby.onClaimResponse(isWritten);
        if (!isWritten) {
            localRun = null;
            dismiss(now);
            return null;
        }
        view.onRead(change.next(), now);
        isFresh = true;
        nextStepAt = now.nanos() + heartbeatIntervalNanos;
        return begin();
    }

    /** Returns the tick to run without a claim, or null if the job has to wait for the store. */
    @Nullable
    JobTick onClaimFailure(ClockReading now) {
        recordOutage(now);
        if (!settings.firesWithoutStore()) {
            localRun = null;
            phase = Phase.IDLE;
            return null;
        }
        timetable.markMissedUntil(now.time());
        view.assumeState(view.state().withRunning(Objects.requireNonNull(localRun).claim));
        return begin();
    }

    private JobTick begin() {
        JobTick tick = Objects.requireNonNull(localRun).claim.tick();
        phase = Phase.RUNNING;
        if (isRequested(tick)) {
            requestedAt = null;
        }
        return tick;
    }

    /** Ends the call because no tick is due any longer. */
    void dismiss(ClockReading now) {
        phase = Phase.IDLE;
        refresh(now);
    }

    /** Ends the call without a claim, although a tick is due. */
    void decline(JobCallResult reason, ClockReading now) {
        if (requestedAt != null) {
            log.warn(
                    "The requested run of the job {} was not started, because this instance does not currently"
                            + " run that job.",
                    name());
            requestedAt = null;
        }
        timetable.markMissedUntil(now.time());
        dismiss(now);
        if (reason == NotRun.DECLINED) {
            backoff.pause(timetable.next(view.state(), now), now);
        } else {
            backoff.pauseUntil(timetable.next(view.state(), now), now);
        }
    }

    void onRunFinished(Outcome outcome, @Nullable Throwable failure, ClockReading now) {
        finish(now).end(outcome, failure, now);
        backoff.reset();
    }

    /**
     * Called when the tick was claimed but the job did not acquire its lock.
     *
     * @param isExclusive false if the holder of the lock may be running the same tick without a claim
     */
    void onLockNotAcquired(JobCallResult reason, boolean isExclusive, ClockReading now) {
        LocalRun run = finish(now);
        if (reason != NotRun.LOCK_BUSY && reason != NotRun.PREVIOUS_PROVIDER_BUSY) {
            skippedTicks.noteObstacle(SkipReason.STORE_UNAVAILABLE, now);
            timetable.markMissedUntil(now.time().minus(OUTAGE_GRACE_PERIOD));
            backoff.pause(timetable.next(view.state(), now), now);
        } else if (isExclusive && !run.isSkippedByBusyLock(view.state(), now)) {
            awaitLock(now);
        } else {
            run.skip(view.state(), now);
            return;
        }
        run.withdraw();
        if (requestedAt == null && isRequested(run.claim.tick())) {
            requestedAt = now.nanos();
        }
    }

    private void awaitLock(ClockReading now) {
        isWaitingForLock = true;
        skippedTicks.noteObstacle(SkipReason.LOCK_BUSY, now);
        backoff.pause(timetable.next(view.state(), now), now);
    }

    /**
     * Ends a dispatched call if a job that ran less recently waits for the same lock, and lets that job try instead.
     * Otherwise a job that runs without a break would keep the lock from it.
     */
    boolean tryGiveWay(Collection<JobStateMachine> jobs, ClockReading now) {
        if (!rowChoice.identity.sharesLock()
                || requestedAt != null
                || now.time().isBefore(state().heldUntil())) {
            return false;
        }
        JobStateMachine first = jobs.stream()
                .filter(job ->
                        job.isWaitingForLock && job.rowChoice.identity.lock().equals(rowChoice.identity.lock()))
                .filter(job -> job.state().heldUntil().isBefore(state().heldUntil()))
                .min(Comparator.comparing(job -> job.state().heldUntil()))
                .orElse(null);
        if (first != null) {
            first.isWaitingForLock = false;
            first.backoff.endPause();
            first.refresh(now);
            awaitLock(now);
            dismiss(now);
        }
        return first != null;
    }

    private static boolean isRequested(JobTick tick) {
        return tick.cause() == JobTick.Cause.MANUAL && tick.attempt() == 1;
    }

    private LocalRun finish(ClockReading now) {
        phase = Phase.IDLE;
        nextStepAt = now.nanos();
        return Objects.requireNonNull(localRun);
    }

    // ---- Operator actions

    /** Requests a run outside the schedules. */
    void requestManualRun(ClockReading now) {
        requestedAt = now.nanos();
        backoff.reset();
        refresh(now);
    }

    /** Whether a local run is in progress or its end has not been stored yet. */
    boolean hasLocalRun() {
        return localRun != null;
    }

    boolean isRemoved() {
        return timetable.isEmpty() && localRun == null && phase == Phase.IDLE;
    }

    /** Whether a call is waiting for a thread. */
    boolean isDispatched() {
        return phase == Phase.DISPATCHED;
    }

    boolean hasUnwrittenEnd() {
        return localRun != null && localRun.hasEnded();
    }

    JobState state() {
        return view.state();
    }

    JobStatus status(JobState state, ClockReading now) {
        return JobStatus.of(name(), timetable, state, dueTick(state, now), now);
    }
}
