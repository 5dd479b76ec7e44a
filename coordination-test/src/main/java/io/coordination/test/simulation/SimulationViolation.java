package io.coordination.test.simulation;

/** Thrown when a simulation violates an invariant. */
public final class SimulationViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    SimulationViolation(String message) {
        super(message);
    }
}
