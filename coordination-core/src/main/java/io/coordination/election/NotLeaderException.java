package io.coordination.election;

import io.coordination.CoordinationException;
import io.coordination.runtime.LogText;

/**
 * Thrown when this instance is not, or is no longer, the leader of a group. The leader-only work was not started or not
 * finished.
 */
public final class NotLeaderException extends CoordinationException {

    private static final long serialVersionUID = 1;

    private final String group;

    NotLeaderException(String group, String message) {
        super(LogText.of(message), null);
        this.group = group;
    }

    public String group() {
        return group;
    }
}
