package io.coordination.channel;

import io.coordination.ProcessId;
import org.jspecify.annotations.Nullable;

/** A link is refused. Never leaves the package. */
final class LinkRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private static final String FOR_NOW = "not now: ";

    /** Part of the wire: all releases end their last reason with these words. */
    private static final String SHUTDOWN = " is shutting down.";

    /** Null if nothing is wrong. */
    final @Nullable Cause kind;

    final String reason;

    LinkRefusedException(@Nullable Cause kind, String reason) {
        super(reason, null, false, false);
        this.kind = kind;
        this.reason = reason;
    }

    /** A refusal that is part of finding a link. Neither end logs it. */
    static LinkRefusedException forNow(String reason) {
        return new LinkRefusedException(null, FOR_NOW + reason);
    }

    static LinkRefusedException changedOnItsWay() {
        return new LinkRefusedException(
                Cause.SECRET,
                "a frame was changed or added on its way. Check the network between the instances, and who can use the store.");
    }

    /** For a reason that anyone could have sent. It must not pass for the farewell of a process. */
    static String unauthenticated(String reason) {
        return isShutdown(reason) ? FOR_NOW + "the other end has closed the connection." : reason;
    }

    /** The reason with which a process ends its links when it stops normally. */
    static String shutdownOf(ProcessId process) {
        return process + SHUTDOWN;
    }

    static boolean isShutdown(String reason) {
        return reason.endsWith(SHUTDOWN);
    }

    static boolean isForNow(String reason) {
        return reason.startsWith(FOR_NOW);
    }
}
