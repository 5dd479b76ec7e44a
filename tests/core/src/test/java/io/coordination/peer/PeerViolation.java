package io.coordination.peer;

/** Thrown when a randomized simulation ({@link PeerWalk}) violates an invariant. */
final class PeerViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    PeerViolation(String message) {
        super(message);
    }
}
