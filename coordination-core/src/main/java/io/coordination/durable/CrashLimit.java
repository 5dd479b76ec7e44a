package io.coordination.durable;

/**
 * Decides when a message has crashed its instances too often. A crash also hits the messages that run beside the guilty
 * one. So the last attempt of a message runs alone, and only a crash in that attempt makes it a dead letter.
 *
 * @param attempts the listener's number of attempts
 */
record CrashLimit(int attempts) {

    /** Each crash costs an instance, so a message gets fewer of them than of other failures. */
    private static final int MAX_CRASHES = 3;

    boolean mustRunAlone(int failures, int crashes) {
        return isLastAttempt(failures, crashes) && !isExceeded(failures, crashes);
    }

    boolean isExceeded(int failures, int crashes) {
        return isLastAttempt(failures, crashes - 1);
    }

    private boolean isLastAttempt(int failures, int crashes) {
        return crashes > 0 && (crashes + 1 >= MAX_CRASHES || failures + crashes + 1 >= attempts);
    }

    /** Returns the failure of the dead letter. */
    static RuntimeException toFailure(int crashes) {
        return new IllegalStateException(crashes + " instances have stopped responding while they handled this message."
                + " It may exhaust their memory, or end their processes.");
    }
}
