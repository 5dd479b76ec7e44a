package io.coordination.state;

/** The sequential specification of {@link MachineSubject}. */
public class MachineSpecification {

    private int state;
    private long version;

    public long toZero() {
        return go(0);
    }

    public long toOne() {
        return go(1);
    }

    public long toTwo() {
        return go(2);
    }

    private long go(int to) {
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
