package io.coordination.timer.internal;

import io.coordination.runtime.LogText;
import org.jspecify.annotations.Nullable;

/** The identity of a timer. */
public record TimerName(String topic, String id) {

    /** The topics of state timeouts begin with this text. */
    public static final String STATE_TOPIC_PREFIX = "coordination-timeouts-";

    private static final int MAX_ID_LENGTH = 255;

    public TimerName {
        if (topic == null) {
            throw new IllegalArgumentException("The topic of a timer must not be null.");
        }
        if (!isValidId(id)) {
            throw new IllegalArgumentException("The id of a timer must have 1 to " + MAX_ID_LENGTH
                    + " characters, must not be blank, and must not contain control characters or unpaired"
                    + " surrogates, but " + describe(id) + ".");
        }
    }

    static boolean isValidId(@Nullable String id) {
        return id != null
                && id.length() <= MAX_ID_LENGTH
                && !id.isBlank()
                && id.codePoints()
                        .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
    }

    private static String describe(@Nullable String id) {
        if (id == null) {
            return "was null";
        }
        return id.length() > MAX_ID_LENGTH ? "had " + id.length() + " characters" : "was \"" + LogText.of(id) + "\"";
    }

    public boolean isStateTimeout() {
        return topic.startsWith(STATE_TOPIC_PREFIX);
    }

    @Override
    public String toString() {
        return "timer \"" + LogText.of(id) + "\" of the topic \"" + LogText.of(topic) + "\"";
    }
}
