package io.coordination.election;

import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.Bounds;
import java.time.Duration;
import java.util.Objects;

/**
 * The settings with which an instance participates in the elections of one group.
 *
 * @param priority the priority of this instance, from -1,000 to 1,000; the highest wins
 * @param mayLead whether this instance can be elected; if not, it only tracks the leader
 * @param preference what happens when an instance with a higher priority than the leader joins
 * @param window how long candidates have to respond; an election ends earlier if all have responded
 * @param lease how long the leadership lasts after a leader has crashed. Stores may grant it in shorter increments
 * @param stopWithin how long a leader that is stepping down waits for its work to end before it releases the lease
 *     anyway
 */
public record GroupSettings(
        int priority, boolean mayLead, Preference preference, Duration window, Duration lease, Duration stopWithin) {

    /** The highest priority. The lowest priority is its negation. */
    public static final int HIGHEST_PRIORITY = 1_000;

    static final int MAX_NAME_LENGTH = 128;
    private static final int MAX_GROUPS = 1_000;

    private static final Duration MIN_WINDOW = Duration.ofMillis(10);
    private static final Duration MAX_WINDOW = Duration.ofMinutes(1);
    private static final Duration MIN_LEASE = Duration.ofMillis(500);
    private static final Duration MAX_DURATION = Duration.ofHours(1);

    private static final GroupSettings DEFAULTS = new GroupSettings(
            0, true, Preference.STICKY, Duration.ofMillis(500), Duration.ofSeconds(10), Duration.ofSeconds(30));

    /** Determines which instance a group prefers as its leader. */
    public enum Preference {
        /** The current leader, until it stops. */
        STICKY,
        /**
         * The instance with the highest priority. The leader hands over once that instance has been linked for a few
         * seconds.
         */
        PRIORITY
    }

    public GroupSettings {
        Bounds.requireBetween("priority", priority, -HIGHEST_PRIORITY, HIGHEST_PRIORITY);
        Objects.requireNonNull(preference, "preference");
        Bounds.requireBetween("window", window, MIN_WINDOW, MAX_WINDOW);
        Bounds.requireBetween("lease", lease, MIN_LEASE, MAX_DURATION);
        Bounds.requireBetween("stopWithin", stopWithin, Duration.ZERO, MAX_DURATION);
    }

    /** Validates and returns a group name. Throws {@link IllegalArgumentException} if the name is invalid. */
    public static String requireName(String group) {
        Objects.requireNonNull(group, "group");
        if (group.isBlank()
                || group.length() > MAX_NAME_LENGTH
                || group.chars()
                        .anyMatch(character ->
                                Character.isISOControl(character) || Character.isSurrogate((char) character))) {
            throw new IllegalArgumentException("The name of a group must have 1 to " + MAX_NAME_LENGTH
                    + " characters, must not be blank, and must not contain control characters or surrogates,"
                    + " but was \"" + LogText.of(group) + "\".");
        }
        return group;
    }

    /**
     * {@return the defaults: priority 0, {@link Preference#STICKY}, a window of 500 ms, a lease of 10 s, and a stop
     * timeout of 30 s}
     */
    public static GroupSettings defaults() {
        return DEFAULTS;
    }

    public GroupSettings withPriority(int value) {
        return new GroupSettings(value, mayLead, preference, window, lease, stopWithin);
    }

    public GroupSettings withMayLead(boolean value) {
        return new GroupSettings(priority, value, preference, window, lease, stopWithin);
    }

    public GroupSettings withPreference(Preference value) {
        return new GroupSettings(priority, mayLead, value, window, lease, stopWithin);
    }

    public GroupSettings withWindow(Duration value) {
        return new GroupSettings(priority, mayLead, preference, value, lease, stopWithin);
    }

    public GroupSettings withLease(Duration value) {
        return new GroupSettings(priority, mayLead, preference, window, value, stopWithin);
    }

    public GroupSettings withStopWithin(Duration value) {
        return new GroupSettings(priority, mayLead, preference, window, lease, value);
    }

    static void requireRoomFor(String group, int groupCount) {
        if (groupCount >= MAX_GROUPS) {
            throw new IllegalArgumentException(
                    "The group \"" + group + "\" cannot be added: an instance must have at most " + MAX_GROUPS
                            + " groups. Let more work share a group.");
        }
    }
}
