package io.coordination.state;

import io.coordination.runtime.LogText;
import io.coordination.state.internal.Stamps;
import io.coordination.state.internal.StateTimeout;
import io.coordination.state.internal.StateTimers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts of one definition. The write that enters a state sets one timer for each of its durations, and the write
 * that leaves it cancels them. A timer may have fired by then, so its message names the write that entered the
 * state. The timeout is obsolete if the entity has been through another transition since.
 */
record StateTimeouts<S, E>(StateDefinition<S, E> definition, StateTimers timers) {

    private static final int MAX_KEY_LENGTH_IN_ID = 200;

    /** Runs the write that replaces one stored state with the next, and updates the timers with it. */
    boolean write(String key, StoredState last, StoredState next, Callable<Boolean> write) throws Exception {
        boolean isEntered = !next.transition().equals(last.transition());
        boolean isNewDefinition = !next.definition().equals(last.definition());
        if (!(isEntered || isNewDefinition)
                || (durationsIn(last).isEmpty() && durationsIn(next).isEmpty())) {
            return write.call();
        }
        return timers.writeAtomically(() -> {
            if (!write.call()) {
                return false;
            }
            if (isEntered && Stamps.hasBegun(last)) {
                timerIds(key, last).forEach(timers::cancel);
            }
            if (isEntered || timerIds(key, next).stream().noneMatch(timers::isPending)) {
                setTimers(key, next, Duration.ZERO);
            }
            return true;
        });
    }

    /** Runs the removal of a stored state, and cancels its timers with it. */
    boolean remove(String key, StoredState last, Callable<Boolean> removal) {
        return timers.writeAtomically(() -> {
            boolean isRemoved = removal.call();
            if (isRemoved) {
                timerIds(key, last).forEach(timers::cancel);
            }
            return isRemoved;
        });
    }

    /** Sets the timers for the durations that have not elapsed. */
    private void setTimers(String key, StoredState current, Duration elapsed) {
        List<Duration> durations = durationsIn(current);
        List<String> ids = timerIds(key, current);
        Duration previous = elapsed;
        for (int i = 0; i < durations.size(); i++) {
            Duration duration = durations.get(i);
            if (duration.compareTo(elapsed) > 0) {
                boolean isLast = i == durations.size() - 1;
                timers.set(
                        ids.get(i),
                        new StateTimeout(current.version(), current.transition(), previous, duration, isLast, key),
                        duration.minus(elapsed));
                previous = duration;
            }
        }
    }

    /** The id of the change makes a timer's id unique. The key is there for operators. */
    private List<String> timerIds(String key, StoredState current) {
        String label =
                key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH_IN_ID)).replaceAll("[\\p{Cc}\\p{Cs}]", "?");
        return IntStream.range(0, durationsIn(current).size())
                .mapToObj(index -> label + "/" + current.transition() + "/" + index)
                .toList();
    }

    private List<Duration> durationsIn(StoredState current) {
        S state = stateOf(current);
        return state == null ? List.of() : definition.timeoutsIn(state);
    }

    private @Nullable S stateOf(StoredState current) {
        return definition.stateNames.find(current.state(), current.transition());
    }

    /** Whether the state of a timeout was left, or its entity was removed. */
    boolean isObsolete(StateTimeout timeout, StoredState current, @Nullable String tenant) {
        if (current.transition().equals(timeout.entry())) {
            return false;
        }
        if (current.version() <= timeout.version()
                && (tenant == null || tenant.isEmpty())
                && !timers.hasOneStateTable()) {
            throw new SharedStateException(
                    subjectOf(timeout) + " does not find the state that has set it. If each tenant has its"
                            + " own states, define a ContextPropagator. If the state was removed, discard the dead letter.");
        }
        return true;
    }

    private String subjectOf(StateTimeout timeout) {
        return "The timeout of " + definition.name() + " " + LogText.of(timeout.key());
    }

    /** Returns the durations whose transitions a timeout must run, given the state that has not been left since. */
    List<Duration> dueDurations(StateTimeout timeout, StoredState current) {
        List<Duration> remaining = durationsIn(current).stream()
                .filter(duration -> duration.compareTo(timeout.previous()) > 0 || alwaysLeaves(current, duration))
                .toList();
        if (remaining.isEmpty()) {
            throw new SharedStateException(
                    subjectOf(timeout) + " after " + LogText.of(timeout.elapsed()) + " is not in the definition of this"
                            + " instance. That is expected during an update. If you have removed it, discard the dead letter.");
        }
        return remaining.stream()
                .filter(duration -> duration.compareTo(timeout.elapsed()) <= 0)
                .toList();
    }

    /** Such a timeout cannot have run yet, even if a new version has moved it before one that has. */
    private boolean alwaysLeaves(StoredState current, Duration duration) {
        return definition.transitionsFrom(Objects.requireNonNull(stateOf(current))).stream()
                .anyMatch(transition -> duration.equals(transition.after())
                        && transition.conditions().isEmpty()
                        && !transition.isInternal());
    }

    /** After the last timeout, sets the timers of longer durations, which an older definition may have lacked. */
    void onStayed(StateTimeout timeout, StoredState current) {
        if (timeout.isLast()) {
            setTimers(timeout.key(), current, timeout.elapsed());
        }
    }
}
