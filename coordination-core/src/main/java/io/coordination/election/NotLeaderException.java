package io.coordination.election;

import io.coordination.CoordinationException;
import io.coordination.runtime.LogText;

/** This instance does not lead the group, or not any more. Work that only the leader does was not begun, or not finished. */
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
