package io.coordination.job;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.util.stream.Stream;

/** Mutations that each weaken one rule of scheduled jobs. */
final class JobMutations {

    private static final String NO_CLAIM = "a run begins without a claim";
    private static final String SECOND_CLAIM = "a claim replaces another claim";
    private static final String FALSE_CRASH = "a healthy instance is considered crashed";
    private static final String EARLY_CRASH = "a crash is recorded within the lease";
    private static final String CRASH_BLOCKS = "a crashed run blocks its job for more than a lease";
    private static final String TICK_TOO_SOON = "a tick follows the previous tick too soon";
    private static final String TICK_LOST = "a tick is lost although retries and catch-up are enabled";
    private static final String TICK_MISSED = "a tick is missed although an instance and the store are available";

    /**
     * The code that records the end of a run. The JVM cannot redefine the record {@link JobState}, because its
     * components have annotations, so this call to it is mutated instead.
     */
    private static final String END_OF_RUN_CODE = "state.withRunEnded(claim, result, settings)";

    private JobMutations() {}

    static Stream<Mutation> all() {
        return Stream.of(claimMutations(), crashMutations(), tickMutations(), pauseMutations(), reportMutations())
                .flatMap(mutations -> mutations);
    }

    /**
     * Mutations of the overdue check. They are kept separate, because no job in the dense scenario is idle for a
     * minute.
     */
    static Stream<Mutation> overdueMutations() {
        return Stream.of(
                new Mutation(
                        "no job is overdue",
                        "a stopped job is not reported as overdue",
                        Mutant.of(Timetable.class, "graceUntil.isBefore(limit)", "graceUntil.isAfter(Instant.MAX)")),
                new Mutation(
                        "a job is overdue before its tick",
                        "an on-time job is reported as overdue",
                        Mutant.of(
                                Timetable.class,
                                "minus(OVERDUE_THRESHOLD)",
                                "plus(OVERDUE_THRESHOLD.multipliedBy(30))")));
    }

    private static Stream<Mutation> claimMutations() {
        return Stream.of(
                new Mutation(
                        "a refused claim is treated as granted",
                        NO_CLAIM,
                        Mutant.of(
                                Firing.class,
                                "job.onClaimResponse(change, isClaimed,",
                                "job.onClaimResponse(change, true,")),
                new Mutation(
                        "an unconfirmed claim is treated as granted",
                        NO_CLAIM,
                        Mutant.of(JobStateMachine.class, "if (!settings.firesWithoutStore()) {", "if (false) {")),
                new Mutation(
                        "a write keeps the version of the row",
                        SECOND_CLAIM,
                        Mutant.of(
                                JobView.class,
                                "Math.max(version + 1, now.time().toEpochMilli())",
                                "now.time().toEpochMilli() / 86_400_000 * 86_400_000")),
                new Mutation(
                        "a call that has waited for its thread claims a running job",
                        SECOND_CLAIM,
                        Mutant.of(JobStateMachine.class, "if (state.running() != null || timetable", "if (timetable")),
                new Mutation(
                        "a heartbeat replaces the claim of another run",
                        SECOND_CLAIM,
                        Mutant.of(
                                JobStateMachine.class,
                                "state.running() == null ? state.crashed() : state.running()",
                                "state.running() == null ? state.crashed() : run.claim")),
                new Mutation(
                        "a read sent before a claim is trusted",
                        "a run is missing from the history",
                        Mutant.of(
                                JobWorker.class,
                                ".filter(DueJob::isCurrent).filter(dueJob -> requested",
                                ".filter(dueJob -> requested")));
    }

    private static Stream<Mutation> crashMutations() {
        return Stream.of(
                new Mutation(
                        "a run sends no heartbeats",
                        FALSE_CRASH,
                        Mutant.of(
                                LocalRun.class,
                                "boolean isSendingHeartbeats(ClockReading now) {",
                                "$0 if (true) return false;")),
                new Mutation(
                        "a heartbeat does not reset the crash timeout",
                        EARLY_CRASH,
                        Mutant.of(JobView.class, "if (storedVersion == version) {", "if (readAt != null) {")),
                new Mutation(
                        "a crash is assumed after half a lease",
                        EARLY_CRASH,
                        Mutant.of(JobView.class, "leaseNanos - unchangedNanos", "leaseNanos / 2 - unchangedNanos")),
                new Mutation(
                        "an outage counts toward the crash timeout",
                        FALSE_CRASH,
                        Mutant.of(
                                        JobView.class,
                                        "isReachable ? measureUnchanged(storedVersion, now) : 0",
                                        "measureUnchanged(storedVersion, now)")
                                .and(
                                        JobView.class,
                                        "sinceLastRead, leaseNanos / 2",
                                        "sinceLastRead, isReachable ? leaseNanos / 2 : Long.MAX_VALUE")),
                new Mutation(
                        "a pause of all instances counts toward the crash timeout",
                        FALSE_CRASH,
                        Mutant.of(
                                JobView.class,
                                "Math.min(sinceLastRead, leaseNanos / 2)",
                                "(readAt == null ? 0 : sinceLastRead)")),
                new Mutation(
                        "a new instance waits a whole lease for an old crash",
                        CRASH_BLOCKS,
                        Mutant.of(JobView.class, "readAt == null ? Long.MAX_VALUE", "readAt == null ? 0")),
                new Mutation(
                        "a crash is never assumed",
                        CRASH_BLOCKS,
                        Mutant.of(JobView.class, "leaseNanos - unchangedNanos", "leaseNanos")),
                new Mutation(
                        "retries have no limit",
                        "a tick runs more often than retriesAfterCrash allows",
                        Mutant.of(
                                JobStateMachine.class,
                                "state.tickToRetry(settings)",
                                "state.tickToRetry(settings.withRetriesAfterCrash(100))")),
                new Mutation(
                        "the last retry is skipped",
                        TICK_LOST,
                        Mutant.of(
                                JobStateMachine.class,
                                "state.tickToRetry(settings)",
                                "state.tickToRetry(settings.withRetriesAfterCrash(Math.max(0, settings.retriesAfterCrash() - 1)))")),
                new Mutation(
                        "an exception is retried",
                        "a tick is repeated without a crash|a run is recorded twice",
                        Mutant.of(
                                LocalRun.class,
                                END_OF_RUN_CODE,
                                "state.withRunEnded(claim, result.outcome() == Outcome.FAILED ? claim.toJobRun(claim.startedAt().plus(result.duration()), Outcome.CRASHED, null) : result, settings)")),
                new Mutation(
                        "a run claims the job again after its retry",
                        "a crashed run claims the job again after a later run",
                        Mutant.of(
                                JobStateMachine.class,
                                "state.running() == null ? state.crashed() :",
                                "state.running() == null ? run.claim :")),
                new Mutation(
                        "a lingering lock cancels a tick",
                        "the history has a wrong outcome",
                        Mutant.of(JobStateMachine.class, "isExclusive && !run.", "!isExclusive && !run.")));
    }

    private static Stream<Mutation> tickMutations() {
        return Stream.of(
                new Mutation(
                        "ticks follow the wall clock of the instance",
                        "a tick runs early|a tick is not in the schedule|a missed tick runs without catchUp|"
                                + TICK_MISSED,
                        Mutant.of(StoreClock.class, "long receivedAt) {", "$0 if (true) return;")),
                new Mutation(
                        "the end of a run does not move the cursor",
                        TICK_TOO_SOON,
                        Mutant.of(
                                LocalRun.class,
                                END_OF_RUN_CODE,
                                "$0.withCursors(state.cursors(), state.lastCronTick())")),
                new Mutation(
                        "a time shared by two schedules runs for each of them",
                        TICK_TOO_SOON,
                        Mutant.of(Timetable.class, "cursor, state.lastCronTick())", "cursor, Instant.EPOCH)")),
                new Mutation(
                        "half a period or delay is enough",
                        TICK_TOO_SOON,
                        Mutant.of(Timetable.class, "cursor.plus(interval)", "cursor.plus(interval.dividedBy(2))")),
                new Mutation(
                        "a new instance runs the last cron time",
                        "a missed tick runs without catchUp",
                        Mutant.of(Timetable.class, "last.isBefore(startTime) ||", "")),
                new Mutation(
                        "the initial delay is ignored",
                        "a tick runs within the initial delay",
                        Mutant.of(JobRegistry.class, "initialDelay.toNanos()", "0 * $0")),
                new Mutation(
                        "the latest missed tick is caught up first",
                        TICK_LOST,
                        Mutant.of(Timetable.class, "isMissed && latest.size() > catchUp ? 1 : 0", "latest.size() - 1")),
                new Mutation(
                        "catchUp runs one tick too many",
                        "more ticks are caught up than catchUp allows",
                        Mutant.of(Timetable.class, "latest(catchUp + 1,", "latest(catchUp + 2,")),
                new Mutation(
                        "a wall clock that is ahead causes ticks to be missed",
                        TICK_MISSED,
                        Mutant.of(JobStateMachine.class, "timetable.capMissedUntil(now.time());", "")));
    }

    private static Stream<Mutation> pauseMutations() {
        return Stream.of(
                new Mutation(
                                "a call that has waited for its thread ignores a pause",
                                "a tick is claimed during a pause",
                                Mutant.of(
                                        JobStateMachine.class,
                                        "timetable.isEmpty() || state.isPaused()",
                                        "timetable.isEmpty()"))
                        .foundBySeed(188),
                new Mutation(
                        "a resume leaves the cursors as they are",
                        "a tick of a pause is caught up",
                        Mutant.of(
                                SkippedTicks.class,
                                "timetable.withoutPastTicks(paused.withPause(null), now)",
                                "paused.withPause(null)")));
    }

    private static Stream<Mutation> reportMutations() {
        return Stream.of(
                new Mutation(
                        "the ticks before a late run are not recorded",
                        "the history has a wrong number of skipped ticks",
                        Mutant.of(SkippedTicks.class, "passed.headSet(tick)", "passed.headSet(Instant.MIN)")),
                new Mutation(
                        "an end is written again after a lost response",
                        "a run is recorded twice",
                        Mutant.of(
                                LocalRun.class,
                                "replacesCrash ? state.isAwaitingEndOf(claim) : claim.isSameAs(state.running())",
                                "claim.isSameAs(state.running()) || (replacesCrash && state.running() == null)")),
                new Mutation(
                        "a failure during shutdown is not treated as a crash",
                        "the history has a wrong outcome",
                        Mutant.of(Firing.class, "worker.isStopped() ? Outcome.CRASHED :", "")),
                new Mutation(
                        "an exception counts as a success",
                        "the status has a wrong count of failures",
                        Mutant.of(
                                LocalRun.class,
                                END_OF_RUN_CODE,
                                "state.withRunEnded(claim, result.outcome() == Outcome.FAILED ? claim.toJobRun(claim.startedAt().plus(result.duration()), Outcome.SUCCEEDED, null) : result, settings)")));
    }
}
