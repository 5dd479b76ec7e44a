package io.coordination.lock;

/** A {@link WaitingSubject} whose store may grant the same lock to two callers. */
public class FaultyWaitingSubject extends WaitingSubject {

    public FaultyWaitingSubject() {
        super(new DeterministicEnvironment(), new CheckThenActStore());
    }
}
