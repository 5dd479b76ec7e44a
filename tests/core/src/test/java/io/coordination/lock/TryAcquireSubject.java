package io.coordination.lock;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.ThreadIdGen;

/**
 * A Lincheck test subject with one lock manager, two resources, and attempts that do not wait. An attempt fails as soon
 * as another attempt on this manager has begun, and that other attempt is then certain to succeed, so the order of the
 * attempts explains all results. Tokens are issued later by the store and cannot be compared with those of a sequential
 * run. Instead, each holder checks that its token is higher than the previous one.
 */
@Param(name = "resource", gen = IntGen.class, conf = "0:1")
public class TryAcquireSubject {

    private static final List<Resource> RESOURCES = List.of(Resource.of("seat", "A-1"), Resource.of("seat", "A-2"));

    /** The number of thread ids: three threads, plus one id each for the initial and the final phase of a scenario. */
    private static final int THREAD_IDS = 5;

    private final DeterministicEnvironment environment = new DeterministicEnvironment();
    private final DistributedLockManager locks = environment.createManager("one", new LocalLeaseStore(environment));
    private final List<ArrayDeque<Lease>> heldLeases = Stream.generate(() -> new ArrayDeque<Lease>())
            .limit(THREAD_IDS * (long) RESOURCES.size())
            .toList();
    private final long[] lastToken = new long[RESOURCES.size()];

    @Operation
    public boolean tryAcquire(@Param(name = "resource") int resource, @Param(gen = ThreadIdGen.class) int thread)
            throws InterruptedException {
        Optional<Lease> lease = locks.tryAcquire(RESOURCES.get(resource), DeterministicEnvironment.NO_WAIT);
        lease.ifPresent(acquired -> {
            long token = acquired.token().value();
            if (token <= lastToken[resource]) {
                throw new IllegalStateException("token " + token + " after " + lastToken[resource]);
            }
            lastToken[resource] = token;
            heldLeases.get(RESOURCES.size() * thread + resource).add(acquired);
        });
        return lease.isPresent();
    }

    /** Releases the resource. Returns whether this thread held it. */
    @Operation
    public boolean release(@Param(name = "resource") int resource, @Param(gen = ThreadIdGen.class) int thread) {
        Lease lease = heldLeases.get(RESOURCES.size() * thread + resource).poll();
        if (lease == null) {
            return false;
        }
        lease.close();
        return true;
    }

    /**
     * Returns whether a resource is held or being requested. An attempt in progress counts as use, because it also
     * makes other attempts fail.
     */
    @Operation
    public boolean isInUse(@Param(name = "resource") int resource) {
        return locks.locks().stream().anyMatch(status -> status.resource().equals(RESOURCES.get(resource)));
    }
}
