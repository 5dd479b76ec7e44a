package io.coordination.job;

import io.coordination.job.JobTick.Cause;
import io.coordination.job.Schedule.Cron;
import io.coordination.job.Schedule.FixedDelay;
import io.coordination.job.Schedule.FixedRate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * One instance's schedules for a job, and the rules that determine which {@linkplain JobTick ticks} are due. A cursor
 * is the stored time after which the next tick of a schedule is looked up. Performs no I/O and is not thread-safe.
 */
final class Timetable {

    /** Cursors of unknown schedules are retained for instances that run another version of the application. */
    private static final int MAX_UNKNOWN_CURSORS = 16;

    /** A cursor further in the future than this was written with a wrong clock, and would stall the job. */
    private static final Duration MAX_CURSOR_LEAD = Duration.ofDays(1);

    private static final Duration OVERDUE_THRESHOLD = Duration.ofMinutes(1);

    /** A job may have missed millions of ticks. */
    private static final int MAX_COUNTED_TICKS = 1_000;

    /**
     * One schedule.
     *
     * @param id the id, which is the same on all instances
     * @param startsAt the end of the initial delay, on the monotonic clock
     * @param dispatcher calls the job on another thread
     */
    record Entry(String id, Schedule schedule, long startsAt, Runnable dispatcher) {}

    /** A tick that is due, with the id of its schedule. */
    record DueTick(String schedule, JobTick tick) {}

    private final List<Entry> entries = new ArrayList<>();
    private final Set<String> storedCursorIds = new HashSet<>();

    private int catchUp;

    /** Whether a cron tick stays due after its time. */
    private boolean runsLate;

    /** Ticks up to this time were missed by this instance. */
    private Instant missedUntil = Instant.EPOCH;

    void configure(JobSettings settings) {
        catchUp = settings.catchUp();
        runsLate = catchUp > 0 || settings.runsMissedTick();
    }

    static String checksum(String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }

    Entry add(Schedule schedule, long startsAt, Runnable dispatcher) {
        String kind = schedule instanceof Cron
                ? Claim.CRON
                : schedule instanceof FixedRate ? Claim.FIXED_RATE : Claim.FIXED_DELAY;
        String id = kind + checksum(schedule.text());
        // Equal schedules may differ in their initial delays
        while (find(id).isPresent()) {
            id += "+";
        }
        Entry entry = new Entry(id, schedule, startsAt, dispatcher);
        entries.add(entry);
        return entry;
    }

    void remove(Entry entry) {
        entries.remove(entry);
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    boolean hasSchedule(String id) {
        return find(id).isPresent();
    }

    List<String> descriptions() {
        return entries.stream().map(entry -> entry.schedule.text()).toList();
    }

    /**
     * Returns the dispatcher for a tick. If this instance does not have the tick's schedule, any schedule can call the
     * job.
     */
    Runnable dispatcher(DueTick dueTick) {
        return find(dueTick.schedule).orElse(entries.get(0)).dispatcher;
    }

    private Optional<Entry> find(String id) {
        return entries.stream().filter(entry -> entry.id.equals(id)).findAny();
    }

    void markMissedUntil(Instant time) {
        missedUntil = ClockReading.later(missedUntil, time);
    }

    /**
     * Returns the first tick that will never run if this instance keeps missing ticks, or {@link Instant#MAX} if there
     * is none.
     */
    Instant firstLostTick(JobState state, ClockReading now) {
        Instant after = state.running() == null
                ? missedUntil
                : ClockReading.later(missedUntil, state.running().tick().time());
        return entries.stream()
                .filter(entry -> !runsLate && entry.schedule instanceof Cron)
                .map(entry ->
                        ticks(entry, state, now).firstAfter(ClockReading.later(after, now.timeAt(entry.startsAt))))
                .reduce(Instant.MAX, ClockReading::earlier);
    }

    /**
     * Limits the missed ticks to the given time. Before the first response from the store, ticks are marked as missed
     * using a wall clock that may be ahead.
     */
    void capMissedUntil(Instant time) {
        missedUntil = ClockReading.earlier(missedUntil, time);
    }

    /**
     * Returns the state with obsolete cursors removed and with a cursor for each cron schedule, so that a missed first
     * tick is detected too.
     */
    JobState prepareState(JobState state, ClockReading now) {
        Instant limit = now.time().plus(MAX_CURSOR_LEAD);
        Map<String, Instant> cursors = new HashMap<>(state.cursors());
        cursors.values().removeIf(limit::isBefore);
        cursors.entrySet().stream()
                .filter(cursor -> find(cursor.getKey()).isEmpty())
                .sorted(Map.Entry.<String, Instant>comparingByValue().reversed())
                .skip(MAX_UNKNOWN_CURSORS)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(cursors::remove);
        for (Entry entry : entries) {
            if (cursors.containsKey(entry.id)) {
                storedCursorIds.add(entry.id);
            } else if (entry.schedule instanceof Cron) {
                // If the store has lost the cursor, earlier ticks may already have run
                cursors.put(entry.id, storedCursorIds.contains(entry.id) ? now.time() : now.timeAt(entry.startsAt));
            }
        }
        return state.withCursors(cursors, state.lastCronTick().isAfter(limit) ? Instant.EPOCH : state.lastCronTick());
    }

    /** Returns the oldest tick that this instance may run now, or null if there is none. */
    @Nullable
    DueTick dueTick(JobState state, ClockReading now) {
        return entries.stream()
                .filter(entry -> entry.startsAt <= now.nanos())
                .flatMap(
                        entry -> Stream.ofNullable(dueTick(entry, state, now)).map(tick -> new DueTick(entry.id, tick)))
                .min(Comparator.comparing(dueTick -> dueTick.tick.time()))
                .orElse(null);
    }

    private @Nullable JobTick dueTick(Entry entry, JobState state, ClockReading now) {
        Instant startTime = now.timeAt(entry.startsAt);
        TickSequence ticks = ticks(entry, state, now);
        if (entry.schedule instanceof FixedDelay) {
            Instant first = ClockReading.later(ticks.first(), startTime);
            return first.isAfter(now.time()) ? null : new JobTick(first, Cause.SCHEDULE, 1);
        }
        if (entry.schedule instanceof FixedRate rate
                && catchUp == 0
                && ticks.first().isBefore(startTime)) {
            // As in Spring, periods are counted from the start of the instance
            ticks = TickSequence.every(rate.period(), startTime);
        }
        List<Instant> latest = ticks.latest(catchUp + 1, now.time());
        if (latest.isEmpty()) {
            return null;
        }
        Instant last = latest.getLast();
        boolean isMissed = last.isBefore(startTime) || !last.isAfter(missedUntil);
        if (catchUp == 0) {
            // A fixed-rate tick is never missed, because its period has not ended yet
            if (!isMissed || !(entry.schedule instanceof Cron)) {
                return new JobTick(last, Cause.SCHEDULE, 1);
            }
            return runsLate ? new JobTick(last, Cause.CATCH_UP, 1) : null;
        }
        Instant oldest = latest.get(isMissed && latest.size() > catchUp ? 1 : 0);
        return new JobTick(oldest, isMissed || oldest.isBefore(last) ? Cause.CATCH_UP : Cause.SCHEDULE, 1);
    }

    /** Returns the earliest future time at which another tick can be due, or {@link Instant#MAX} if there is none. */
    Instant next(JobState state, ClockReading now) {
        Instant next = Instant.MAX;
        for (Entry entry : entries) {
            TickSequence ticks = ticks(entry, state, now);
            Instant entryNext = ticks.firstAfter(now.time());
            if (entry.startsAt > now.nanos()) {
                entryNext = ClockReading.later(
                        ticks.first(), now.timeAt(entry.startsAt).plusMillis(1));
            } else if (entry.schedule instanceof FixedDelay delay
                    && !ticks.first().isAfter(now.time())) {
                entryNext = now.time().plus(delay.delay());
            }
            next = ClockReading.earlier(next, entryNext);
        }
        return next;
    }

    boolean isOverdue(JobState state, ClockReading now) {
        Claim running = state.running();
        Instant graceUntil =
                running == null ? state.heldUntil() : running.startedAt().plus(running.maximumHold());
        Instant lastRun = running == null ? state.lastSuccess() : running.tick().time();
        Instant limit = now.time().minus(OVERDUE_THRESHOLD);
        return !state.isPaused()
                && graceUntil.isBefore(limit)
                && entries.stream()
                        .anyMatch(entry ->
                                ticks(entry, state, now).firstAfter(lastRun).isBefore(limit));
    }

    /** Returns the state in which no tick up to now is due or can be caught up. */
    JobState withoutPastTicks(JobState state, ClockReading now) {
        Map<String, Instant> cursors = new HashMap<>(state.cursors());
        for (Entry entry : entries) {
            for (Instant last : ticks(entry, state, now).latest(1, now.time())) {
                cursors.put(
                        entry.id,
                        entry.schedule instanceof FixedDelay delay ? now.time().minus(delay.delay()) : last);
            }
        }
        return state.withCursors(cursors, ClockReading.later(state.lastCronTick(), now.time()));
    }

    /**
     * Returns the ticks that a change of the cursors passes over.
     *
     * @param claimed the times of the ticks that have a run
     */
    NavigableSet<Instant> passedTicks(JobState before, JobState after, List<Instant> claimed, ClockReading now) {
        NavigableSet<Instant> passed = new TreeSet<>();
        for (Entry entry : entries) {
            if (entry.schedule instanceof FixedDelay) {
                continue;
            }
            // A run serves the tick of its period, even if a new instance has moved the periods
            long span = entry.schedule instanceof FixedRate rate ? rate.period().toMillis() : 1;
            Instant last = ticks(entry, after, now).first().minusMillis(span);
            TickSequence ticks = ticks(entry, before, now);
            Stream.iterate(ticks.first(), tick -> !tick.isAfter(last), ticks::firstAfter)
                    .filter(tick -> claimed.stream()
                            .noneMatch(run -> !run.isBefore(tick) && run.isBefore(tick.plusMillis(span))))
                    .limit(MAX_COUNTED_TICKS - passed.size())
                    .filter(tick -> !isCronTickIn(after, tick, now))
                    .forEachOrdered(passed::add);
        }
        return passed;
    }

    /** Another expression may have the same time, and still run it. */
    private boolean isCronTickIn(JobState state, Instant time, ClockReading now) {
        return entries.size() > 1
                && entries.stream()
                        .filter(entry -> entry.schedule instanceof Cron)
                        .anyMatch(entry -> ticks(entry, state, now)
                                .firstAfter(time.minusMillis(1))
                                .equals(time));
    }

    /** Returns all ticks after the stored cursor, including missed ones. */
    private static TickSequence ticks(Entry entry, JobState state, ClockReading now) {
        Instant startTime = now.timeAt(entry.startsAt);
        Instant cursor = state.cursors().get(entry.id);
        if (entry.schedule instanceof Cron cron) {
            return TickSequence.of(cron, ClockReading.later(cursor == null ? startTime : cursor, state.lastCronTick()));
        }
        Duration interval =
                entry.schedule instanceof FixedRate rate ? rate.period() : ((FixedDelay) entry.schedule).delay();
        return TickSequence.every(interval, cursor == null ? startTime : cursor.plus(interval));
    }
}
