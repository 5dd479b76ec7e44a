package io.coordination.causal;

import io.coordination.runtime.LogText;
import java.util.Objects;

/** Validates the names of topics and subscribers. */
final class Topics {

    static final int MAX_LENGTH = 128;

    private Topics() {}

    static String requireValidName(String topic) {
        return requireValidName(topic, "A topic");
    }

    static String requireValidName(String name, String description) {
        Objects.requireNonNull(name, description);
        if (name.isBlank() || name.length() > MAX_LENGTH || !hasValidCharacters(name)) {
            throw new IllegalArgumentException(description + " must have 1 to " + MAX_LENGTH
                    + " characters, must not be blank, and must not contain control characters or surrogates,"
                    + " but was \"" + LogText.of(name) + "\".");
        }
        return name;
    }

    private static boolean hasValidCharacters(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i)) || Character.isSurrogate(name.charAt(i))) {
                return false;
            }
        }
        return true;
    }
}
