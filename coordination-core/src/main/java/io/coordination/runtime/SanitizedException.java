package io.coordination.runtime;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Replaces in the log an exception whose message could begin a line. It has the class name, message and stack of the original. */
final class SanitizedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Further causes and suppressed exceptions are left out. */
    private static final int MAX_EXCEPTIONS = 100;

    private SanitizedException(Throwable original) {
        super(LogText.of(original.toString()));
        setStackTrace(original.getStackTrace());
    }

    /** Returns the exception itself if it is safe, with all its causes and suppressed exceptions. */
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

    /** Logging libraries print either of the two texts. */
    private static boolean isSafe(Throwable failure) {
        String texts = failure + " " + failure.getMessage();
        return LogText.of(texts).equals(texts);
    }
}
