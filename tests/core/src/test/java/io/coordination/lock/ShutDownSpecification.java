package io.coordination.lock;

/** The sequential specification of shutdown: which threads hold a lock, and whether acquisitions are still admitted. */
public class ShutDownSpecification {

    private final boolean[] held = new boolean[ShutDownSubject.THREADS];
    private boolean isShutDown;

    public String acquire(int thread) {
        if (held[thread]) {
            return "already held";
        }
        held[thread] = !isShutDown;
        return isShutDown ? "SHUT_DOWN" : "granted";
    }

    public boolean release(int thread) {
        boolean wasHeld = held[thread];
        held[thread] = false;
        return wasHeld;
    }

    public void shutDown() {
        isShutDown = true;
    }
}
