package io.coordination.channel;

import io.coordination.ProcessId;
import org.jspecify.annotations.Nullable;

/** Thrown when a link is refused. Used only within this package. */
final class LinkRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private static final String TEMPORARY_PREFIX = "not now: ";

    /** Part of the wire protocol: every release ends its shutdown reason with this text. */
    private static final String SHUTDOWN_SUFFIX = " is shutting down.";

    /** Null if the refusal is not an error. */
    final @Nullable Cause refusalCause;

    final String reason;

    LinkRefusedException(@Nullable Cause refusalCause, String reason) {
        super(reason, null, false, false);
        this.refusalCause = refusalCause;
        this.reason = reason;
    }

    /** Creates a temporary refusal, which is a normal part of establishing a link. Neither end logs it. */
    static LinkRefusedException temporary(String reason) {
        return new LinkRefusedException(null, TEMPORARY_PREFIX + reason);
    }

    static LinkRefusedException tamperedInTransit() {
        return new LinkRefusedException(
                Cause.SECRET,
                "a frame was changed or added in transit. Check the network between the instances, and"
                        + " who has access to the store.");
    }

    /**
     * Sanitizes a reason from an unauthenticated source, so that it cannot be mistaken for the shutdown of a process.
     */
    static String sanitizeUnauthenticated(String reason) {
        return isShutdown(reason) ? TEMPORARY_PREFIX + "the other end has closed the connection." : reason;
    }

    /** Returns the reason with which a process closes its links during a normal shutdown. */
    static String shutdownReason(ProcessId process) {
        return process + SHUTDOWN_SUFFIX;
    }

    static boolean isShutdown(String reason) {
        return reason.endsWith(SHUTDOWN_SUFFIX);
    }

    static boolean isTemporary(String reason) {
        return reason.startsWith(TEMPORARY_PREFIX);
    }
}
