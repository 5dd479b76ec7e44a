package io.coordination.causal;

/** Receives messages that could not be handled. */
@FunctionalInterface
public interface DeadLetters {

    /** Handles a dead letter. Later messages wait until this method returns or throws. An exception is logged. */
    void take(DeadLetter letter) throws Exception;
}
