package io.coordination.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.ThreadIdGen;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jspecify.annotations.Nullable;

/**
 * The Lincheck subject for shutdown: a manager that is shut down while each thread acquires and releases its own
 * resource. The threads use separate resources, because an attempt may fail due to a competing attempt that the
 * shutdown then rejects. That outcome is not linearizable, and the manager does not guarantee that it is. The shutdown
 * future is checked only at the end, because any thread that cleans up after a release may complete it.
 */
public class ShutDownSubject {

    /** Three threads, plus one id each for the initial and the final phase of a scenario. */
    static final int THREADS = 5;

    private final DeterministicEnvironment environment = new DeterministicEnvironment();
    private final DistributedLockManager locks = environment.createManager("one", new LocalLeaseStore(environment));
    private final @Nullable Lease[] held = new Lease[THREADS];
    private final List<Resource> resources = IntStream.range(0, THREADS)
            .mapToObj(thread -> Resource.of("seat", "A-" + thread))
            .toList();

    private volatile @Nullable CompletableFuture<Void> shutdown;

    @Operation
    public String acquire(@Param(gen = ThreadIdGen.class) int thread) throws InterruptedException {
        if (held[thread] != null) {
            return "already held";
        }
        try {
            held[thread] = locks.acquire(resources.get(thread), DeterministicEnvironment.LONG_WAIT);
            return "granted";
        } catch (LockNotAcquiredException notAcquired) {
            return notAcquired.reason().name();
        }
    }

    @Operation
    public boolean release(@Param(gen = ThreadIdGen.class) int thread) {
        Lease lease = held[thread];
        held[thread] = null;
        if (lease == null) {
            return false;
        }
        lease.close();
        return true;
    }

    @Operation
    public void shutDown() {
        shutdown = locks.shutDown();
    }

    @Validate
    public void shutdownCompletesWhenNothingIsHeld() {
        CompletableFuture<Void> shutdownFuture = shutdown;
        boolean isAnyHeld = IntStream.range(0, THREADS).anyMatch(thread -> held[thread] != null);
        if (shutdownFuture != null && shutdownFuture.isDone() == isAnyHeld) {
            throw new IllegalStateException(
                    isAnyHeld ? "the shutdown completed while a lease is held" : "the shutdown never completed");
        }
    }
}
