package io.coordination;

import io.coordination.runtime.LogText;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * One run of one application instance: its configured name and the incarnation of this run. A restart is another process,
 * so nothing that an earlier run was granted is ever taken for this run's.
 *
 * @param nodeId the configured name of the instance, 1 to 128 characters without control characters and half surrogate pairs
 * @param incarnation rises with every start of the instance
 */
public record ProcessId(String nodeId, long incarnation) implements Comparable<ProcessId> {

    /** The most characters of a node id. */
    public static final int LONGEST_NODE_ID = 128;

    public ProcessId {
        Objects.requireNonNull(nodeId, "nodeId");
        if (nodeId.isBlank()
                || nodeId.length() > LONGEST_NODE_ID
                || !isPlain(nodeId)
                        && (nodeId.chars().anyMatch(Character::isISOControl)
                                || !StandardCharsets.UTF_8.newEncoder().canEncode(nodeId))) {
            throw new IllegalArgumentException(
                    "A node id has 1 to " + LONGEST_NODE_ID
                            + " characters, is not blank, and has no control characters and no half surrogate pairs. Set coordination.node-id to such a name.");
        }
        if (incarnation < 0) {
            throw new IllegalArgumentException("An incarnation is not negative, but was " + incarnation + ".");
        }
    }

    /** Most are, and ids are read with each message. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    /**
     * {@return the process that has this {@link #toString()}}
     *
     * @param text what it returned
     * @throws IllegalArgumentException if no process has it
     */
    public static ProcessId parse(String text) {
        int slash = text.lastIndexOf('/');
        // The exception quotes a text that is no number
        String number = LogText.of(text.substring(slash + 1));
        return new ProcessId(text.substring(0, Math.max(0, slash)), Long.parseLong(number));
    }

    // Written out, as that is faster, and each message looks up several processes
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
