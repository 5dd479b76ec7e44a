package io.coordination.lock;

/** The sequential Lincheck specification for {@link WaitingSubject}: a simple counter. */
public class WaitingSpecification {

    private int count;

    public int increment(int manager) {
        return count++;
    }

    public int incrementAsync(int manager) {
        return count++;
    }

    public void tryOnce(int manager) {}

    public void giveUp(int manager) {}
}
