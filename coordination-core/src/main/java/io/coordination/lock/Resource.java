package io.coordination.lock;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Identifies a lockable resource by a name, which denotes its kind, and a key, which denotes one resource of that kind.
 * The key is empty if there is only one. Names should be few, because they are used as meter tags; keys may be many and
 * are not. Neither may contain control characters or unpaired surrogates, and together they may have at most
 * {@value #LONGEST} characters.
 */
public record Resource(String name, String key) {

    /** The maximum combined length of the name and the key. */
    public static final int LONGEST = 512;

    public Resource {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(key, "key");
        if (name.isBlank()) {
            throw new IllegalArgumentException(
                    "A lock name must have at least one visible character, but was \"" + escape(name) + "\".");
        }
        requireValidText("name", name);
        requireValidText("key", key);
        if (name.length() + key.length() > LONGEST) {
            throw new IllegalArgumentException("A lock name and its key must have at most " + LONGEST
                    + " characters together, but \"" + escape(name) + "\" has " + name.length() + " and its key "
                    + key.length() + ". Use a shorter key, such as an id.");
        }
    }

    /** Returns the resource with the given name and no key. */
    public static Resource named(String name) {
        return new Resource(name, "");
    }

    public static Resource of(String name, String key) {
        return new Resource(name, key);
    }

    private static void requireValidText(String part, String text) {
        boolean hasSurrogates = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c)) {
                throw new IllegalArgumentException(
                        "A lock " + part + " must not contain control characters, but was \"" + escape(text) + "\".");
            }
            hasSurrogates |= Character.isSurrogate(c);
        }
        // An unpaired surrogate cannot be sent or stored, so two different resources could become equal.
        if (hasSurrogates && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException(
                    "A lock " + part + " must not contain unpaired surrogates, but was \"" + escape(text) + "\".");
        }
    }

    private static String escape(String text) {
        StringBuilder out = new StringBuilder();
        text.chars().limit(80).forEach(c -> {
            if (Character.isISOControl(c) || Character.isSurrogate((char) c)) {
                out.append(String.format("\\u%04x", c));
            } else {
                out.append((char) c);
            }
        });
        return text.length() > 80 ? out.append("...").toString() : out.toString();
    }

    /** Returns a human-readable form for messages and logs. It is never parsed. */
    @Override
    public String toString() {
        return key.isEmpty() ? "\"" + name + "\"" : "\"" + name + "\" [" + key + "]";
    }
}
