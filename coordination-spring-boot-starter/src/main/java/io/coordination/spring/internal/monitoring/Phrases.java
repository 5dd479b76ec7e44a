package io.coordination.spring.internal.monitoring;

import java.util.Collection;

/** Formats the parts of sentences about problems. */
public final class Phrases {

    private Phrases() {}

    public static String duration(long millis) {
        long seconds = millis / 1_000;
        if (seconds == 0) {
            return millis + " ms";
        } else if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    public static String instances(Collection<String> nodes) {
        return nodes.size() > 3 ? nodes.size() + " instances" : String.join(", ", nodes);
    }

    /**
     * Formats the name and id of an operation. The name is omitted if the id starts with it, as it does for annotated
     * operations.
     */
    public static String operation(String name, String id) {
        return id.startsWith(name + ":") || id.startsWith(name + "#") ? id : name + " " + id;
    }
}
