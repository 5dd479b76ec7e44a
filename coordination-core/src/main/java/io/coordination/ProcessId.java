package io.coordination;

import io.coordination.runtime.LogText;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Identifies one run of an application instance by its configured name and the incarnation of that run. A restart
 * creates a new process id, so nothing granted to an earlier run is ever attributed to the current one.
 *
 * @param nodeId the configured name of the instance: 1 to 128 characters, without control characters or unpaired
 *     surrogates
 * @param incarnation a number that increases with every start of the instance
 */
public record ProcessId(String nodeId, long incarnation) implements Comparable<ProcessId> {

    /** The maximum length of a node id, in characters. */
    public static final int LONGEST_NODE_ID = 128;

    public ProcessId {
        Objects.requireNonNull(nodeId, "nodeId");
        if (nodeId.isBlank()
                || nodeId.length() > LONGEST_NODE_ID
                || !isPrintableAscii(nodeId)
                        && (nodeId.chars().anyMatch(Character::isISOControl)
                                || !StandardCharsets.UTF_8.newEncoder().canEncode(nodeId))) {
            throw new IllegalArgumentException("A node id must have 1 to " + LONGEST_NODE_ID
                    + " characters, must not be blank, and must not contain control characters or"
                    + " unpaired surrogates. Set coordination.node-id to a valid name.");
        }
        if (incarnation < 0) {
            throw new IllegalArgumentException("The incarnation must not be negative, but was " + incarnation + ".");
        }
    }

    /** Fast path: most node ids are printable ASCII, and ids are parsed with every message. */
    private static boolean isPrintableAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    /**
     * {@return the process id parsed from its {@link #toString()} form}
     *
     * @param text the text to parse
     * @throws IllegalArgumentException if the text is not a valid process id
     */
    public static ProcessId parse(String text) {
        int slash = text.lastIndexOf('/');
        // Sanitize the text, because a NumberFormatException would quote it
        String number = LogText.of(text.substring(slash + 1));
        return new ProcessId(text.substring(0, Math.max(0, slash)), Long.parseLong(number));
    }

    // Faster than the generated method, which matters because each message looks up several processes
    @Override
    public boolean equals(Object other) {
        return other instanceof ProcessId id && incarnation == id.incarnation && nodeId.equals(id.nodeId);
    }

    @Override
    public int hashCode() {
        return 31 * nodeId.hashCode() + Long.hashCode(incarnation);
    }

    @Override
    public int compareTo(ProcessId other) {
        int byNode = nodeId.compareTo(other.nodeId);
        return byNode != 0 ? byNode : Long.compare(incarnation, other.incarnation);
    }

    @Override
    public String toString() {
        return nodeId + "/" + incarnation;
    }
}
