package io.coordination.causal;

import io.coordination.runtime.LogText;
import java.util.Objects;

/** Checks the names of topics and subscribers. */
final class Topics {

    static final int LONGEST = 128;

    private Topics() {}

    static String require(String topic) {
        return require(topic, "A topic");
    }

    static String require(String name, String what) {
        Objects.requireNonNull(name, what);
        if (name.isBlank() || name.length() > LONGEST || !isText(name)) {
            throw new IllegalArgumentException(what + " has 1 to " + LONGEST
                    + " characters, is not blank, and has no control characters and no surrogates, but was \""
                    + LogText.of(name) + "\".");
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
