package io.coordination.operation;

import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if a body seems to wait for an operation that it submitted, in a way that the executor does not see: for a
 * stage that was built on several results, for instance. Such a wait lends no turn. If the other operation needs the
 * turn of this one, both wait until the time of this one is up. Guarded by the lock of the executor.
 */
final class UnseenWaits {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /** How many submitted operations are watched. A body that waits for more waits for one of these. */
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

    /** Watches more operations. Returns when to check. */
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

    /** Half of the time that the body has left, so that there is a warning before it is up. */
    private long next(long now) {
        long by = call.begun().bodyBy;
        long left = by == Alarm.NEVER ? longestInterval : Math.min(longestInterval, (by - now) / 2);
        return left < SHORTEST_INTERVAL ? Alarm.NEVER : now + left;
    }

    /** Checks if that is due. Returns when to check again. */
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

    /** The first submitted operation with stages of callers, if the thread of the body waits and lends no turn; else null. */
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
                "The operation {} ({}) seems to wait for {} ({}), which it has submitted and whose turn has not"
                        + " come. It does so in a way that lends no turn: if that one needs the turn of this one, both wait"
                        + " until the time of this one is up. Wait for each with await(), get() or join() of its handle or its"
                        + " result(), not of what was built on that; or run it with OperationContext.execute(...).",
                call.id,
                call.name(),
                awaited.id,
                awaited.name(),
                call.inside == null ? null : call.inside.stack());
    }
}
