package io.coordination.lock;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;

/**
 * A Lincheck test subject with two lock managers on one store, with threads that wait for handovers from their own
 * manager and for wake-ups from the other manager. Every operation releases its lock before it returns, so each must
 * terminate in every interleaving; an operation that waits forever is reported as a deadlock. The work under the lease
 * is not atomic, so a lost increment or a duplicate number proves that there were two holders.
 *
 * <p>Operations return nothing if more than one outcome is correct: an attempt that does not wait may race with another
 * attempt that is about to release, and a cancellation may come before or after the grant.
 */
@Param(name = "manager", gen = IntGen.class, conf = "0:1")
public class WaitingSubject {

    private static final Resource SEAT = Resource.named("seat");

    private final List<DistributedLockManager> managers;

    private int count;
    private long lastToken;

    /** Uses the in-JVM store. */
    public WaitingSubject() {
        this(new DeterministicEnvironment());
    }

    private WaitingSubject(DeterministicEnvironment environment) {
        this(environment, new LocalLeaseStore(environment));
    }

    WaitingSubject(DeterministicEnvironment environment, LeaseStore store) {
        managers = List.of(environment.createManager("one", store), environment.createManager("two", store));
    }

    @Operation
    public int increment(@Param(name = "manager") int manager) throws InterruptedException {
        try (Lease lease = managers.get(manager).acquire(SEAT, DeterministicEnvironment.LONG_WAIT)) {
            return incrementUnderLease(lease);
        }
    }

    @Operation
    public int incrementAsync(@Param(name = "manager") int manager) {
        try (Lease lease = managers.get(manager)
                .acquireAsync(SEAT, DeterministicEnvironment.LONG_WAIT)
                .join()) {
            return incrementUnderLease(lease);
        }
    }

    @Operation
    public void tryOnce(@Param(name = "manager") int manager) throws InterruptedException {
        Optional<Lease> lease = managers.get(manager).tryAcquire(SEAT, DeterministicEnvironment.NO_WAIT);
        if (lease.isPresent()) {
            try (Lease acquired = lease.get()) {
                checkToken(acquired);
            }
        }
    }

    @Operation
    public void giveUp(@Param(name = "manager") int manager) {
        CompletableFuture<Lease> waiting = managers.get(manager).acquireAsync(SEAT, DeterministicEnvironment.LONG_WAIT);
        if (!waiting.cancel(true)) {
            waiting.join().close();
        }
    }

    @Validate
    public void assertNoLocksRemain() {
        for (DistributedLockManager manager : managers) {
            if (!manager.locks().isEmpty()) {
                throw new IllegalStateException("left: " + manager.locks());
            }
        }
    }

    private int incrementUnderLease(Lease lease) {
        checkToken(lease);
        int previousCount = count;
        Thread.yield();
        count = previousCount + 1;
        return previousCount;
    }

    private void checkToken(Lease lease) {
        long token = lease.token().value();
        if (token <= lastToken) {
            throw new IllegalStateException("token " + token + " after " + lastToken);
        }
        lastToken = token;
    }
}
