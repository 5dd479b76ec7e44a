package io.coordination.lock;

/** The sequential specification of shutdown: which threads hold a lock, and whether acquisitions are still admitted. */
public class ShutDownSpecification {

    private final boolean[] held = new boolean[ShutDownSubject.THREADS];
    private boolean down;

    public String acquire(int thread) {
        if (held[thread]) {
            return "already held";
        }
        held[thread] = !down;
        return down ? "SHUT_DOWN" : "granted";
    }

    public boolean release(int thread) {
        boolean was = held[thread];
        held[thread] = false;
        return was;
    }

    public void shutDown() {
        down = true;
    }
}
