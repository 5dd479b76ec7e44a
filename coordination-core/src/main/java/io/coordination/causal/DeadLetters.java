package io.coordination.causal;

/** A handler for messages that a subscriber has failed to handle. */
@FunctionalInterface
public interface DeadLetters {

    /** Handles a dead letter. Later messages wait until this method returns or throws. An exception is logged. */
    void take(DeadLetter letter) throws Exception;
}
