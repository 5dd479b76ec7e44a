package io.coordination.runtime;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Replaces, in the log, an exception whose message could forge a log line. It keeps the class name, message and stack
 * trace of the original.
 */
final class SanitizedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Causes and suppressed exceptions beyond this limit are omitted. */
    private static final int MAX_EXCEPTIONS = 100;

    private SanitizedException(Throwable original) {
        super(LogText.of(original.toString()));
        setStackTrace(original.getStackTrace());
    }

    /**
     * Returns the exception itself if it and all its causes and suppressed exceptions are safe, and a sanitized copy
     * otherwise.
     */
    static Throwable of(Throwable failure) {
        Set<Throwable> copied = Collections.newSetFromMap(new IdentityHashMap<>());
        copied.add(failure);
        Throwable copy = copy(failure, copied);
        boolean isSafe = copied.size() < MAX_EXCEPTIONS && copied.stream().allMatch(SanitizedException::isSafe);
        return isSafe ? failure : copy;
    }

    private static Throwable copy(Throwable original, Set<Throwable> copied) {
        Throwable copy = new SanitizedException(original);
        Throwable cause = original.getCause();
        if (cause != null && copied.size() < MAX_EXCEPTIONS && copied.add(cause)) {
            copy.initCause(copy(cause, copied));
        }
        for (Throwable suppressed : original.getSuppressed()) {
            if (copied.size() < MAX_EXCEPTIONS && copied.add(suppressed)) {
                copy.addSuppressed(copy(suppressed, copied));
            }
        }
        return copy;
    }

    /** Checks both {@code toString} and the message, because logging libraries may print either. */
    private static boolean isSafe(Throwable failure) {
        String printedText = failure + " " + failure.getMessage();
        return LogText.of(printedText).equals(printedText);
    }
}
