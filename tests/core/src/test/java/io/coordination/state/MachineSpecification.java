package io.coordination.state;

/** The sequential specification of {@link MachineSubject}. */
public class MachineSpecification {

    private int state;
    private long version;

    public long toZero() {
        return transitionTo(0);
    }

    public long toOne() {
        return transitionTo(1);
    }

    public long toTwo() {
        return transitionTo(2);
    }

    private long transitionTo(int to) {
        if (to != (state + 1) % 3) {
            return -1;
        }
        state = to;
        return ++version;
    }

    public int state() {
        return state;
    }

    public long version() {
        return version;
    }
}
