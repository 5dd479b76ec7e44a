package io.coordination.causal;

import io.coordination.runtime.LogText;
import java.util.Objects;

/** Validates the names of topics and subscribers. */
final class Topics {

    static final int LONGEST = 128;

    private Topics() {}

    static String require(String topic) {
        return require(topic, "A topic");
    }

    static String require(String name, String what) {
        Objects.requireNonNull(name, what);
        if (name.isBlank() || name.length() > LONGEST || !isText(name)) {
            throw new IllegalArgumentException(what + " must have 1 to " + LONGEST + " characters, must not be blank, and must not contain control characters or surrogates," + " but was \"" + LogText.of(name) + "\".");
        }
        return name;
    }

    private static boolean isText(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i)) || Character.isSurrogate(name.charAt(i))) {
                return false;
            }
        }
        return true;
    }
}
