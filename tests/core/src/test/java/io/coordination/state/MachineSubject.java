package io.coordination.state;

import org.jetbrains.lincheck.datastructures.Operation;

/**
 * The class under test for Lincheck: a state machine that cycles through three states and is called from many threads.
 */
public class MachineSubject {

    static final StateDefinition<Integer, Void> CYCLE = StateDefinition.<Integer, Void>named("round")
            .initial(0)
            .transition(0, 1)
            .transition(1, 2)
            .transition(2, 0)
            .build();

    private final AtomicStateManager<Integer, Void> machine =
            StateManagers.builder().history(0).build().start(CYCLE);

    @Operation
    public long toZero() throws InterruptedException {
        return transitionTo(0);
    }

    @Operation
    public long toOne() throws InterruptedException {
        return transitionTo(1);
    }

    @Operation
    public long toTwo() throws InterruptedException {
        return transitionTo(2);
    }

    /** Returns the new version, or -1 if the transition was not permitted. */
    private long transitionTo(int to) throws InterruptedException {
        TransitionResult<Integer> result = machine.transitionTo(to);
        return result.isDone() ? result.version() : -1;
    }

    @Operation
    public int state() {
        return machine.state();
    }

    @Operation
    public long version() {
        return machine.version();
    }
}
