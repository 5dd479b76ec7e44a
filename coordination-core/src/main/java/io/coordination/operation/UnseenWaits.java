package io.coordination.operation;

import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning if a body seems to wait for an operation that it submitted in a way that the executor cannot track,
 * for example on a stage that combines several results. Such a wait does not lend the turn. If the other operation
 * needs this operation's turn, both wait until this operation times out. Guarded by the executor's lock.
 */
final class UnseenWaits {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /**
     * The maximum number of submitted operations to watch. A body that waits for more operations also waits for one of
     * these.
     */
    private static final int MOST = 100;

    private static final long SHORTEST_INTERVAL = 1_000_000;

    private final OperationCall<?> call;
    private final long longestInterval;
    private List<OperationCall<?>> submitted = List.of();
    private long due = Alarm.NEVER;

    UnseenWaits(OperationCall<?> call, Duration longestInterval) {
        this.call = call;
        this.longestInterval = longestInterval.toNanos();
    }

    /** Adds operations to watch. Returns the time of the next check. */
    long add(List<OperationCall<?>> more, long now) {
        if (submitted.size() >= MOST) {
            submitted.removeIf(other -> !other.hasNotBegun());
        }
        more.stream()
                .limit(Math.max(0, MOST - submitted.size()))
                .forEach(other -> submitted = Turn.with(submitted, other));
        due = Math.min(due, next(now));
        return due;
    }

    /** Schedules the check after half of the body's remaining time, so that the warning comes before the timeout. */
    private long next(long now) {
        long by = call.begun().bodyBy;
        long left = by == Alarm.NEVER ? longestInterval : Math.min(longestInterval, (by - now) / 2);
        return left < SHORTEST_INTERVAL ? Alarm.NEVER : now + left;
    }

    /** Runs the check if it is due. Returns the time of the next check. */
    long check(long now) {
        if (now >= due) {
            submitted.removeIf(other -> !other.hasNotBegun());
            OperationCall<?> awaited = awaited();
            if (awaited != null) {
                warn(awaited);
            }
            due = submitted.isEmpty() || awaited != null ? Alarm.NEVER : next(now);
        }
        return due;
    }

    /**
     * Returns the first submitted operation with dependent stages if the body's thread is waiting without lending its
     * turn, otherwise null.
     */
    private @Nullable OperationCall<?> awaited() {
        RunningBody inside = call.inside;
        boolean waits = call.begun().isBodyInside() && call.waits.isEmpty() && inside != null && inside.isIdle();
        return waits
                ? submitted.stream()
                        .filter(OperationCall::hasStages)
                        .findFirst()
                        .orElse(null)
                : null;
    }

    private void warn(OperationCall<?> awaited) {
        log.warn(
                "The operation {} ({}) seems to wait for {} ({}), which it has submitted and which has" + " not had its turn yet. This kind of wait does not lend the turn: if the submitted" + " operation needs the turn of the waiting one, both wait until the waiting one times" + " out. Wait for each operation with await(), get() or join() on its handle or its" + " result(), not on a stage derived from them, or run it with" + " OperationContext.execute(...).",
                call.id,
                call.name(),
                awaited.id,
                awaited.name(),
                call.inside == null ? null : call.inside.stack());
    }
}
