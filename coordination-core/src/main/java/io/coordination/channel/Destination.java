package io.coordination.channel;

import java.util.regex.Pattern;

/**
 * The name of the receiver to which a message is addressed.
 *
 * @param name 1 to 32 lowercase letters, digits and hyphens
 */
public record Destination(String name) {

    private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9-]{1,32}");

    public Destination {
        if (!NAME_PATTERN.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "A destination must consist of 1 to 32 lowercase letters, digits and hyphens.");
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
