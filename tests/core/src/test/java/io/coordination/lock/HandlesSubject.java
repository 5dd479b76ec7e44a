package io.coordination.lock;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;

/**
 * A Lincheck subject with three handles on one grant, which every thread closes, inspects and re-enters. A re-entered
 * handle is closed immediately, so that the grant may end at any point; while a handle is open, the lease must be held.
 * The check does not require the lock to be free as soon as the last handle is marked as closed, because the closing
 * thread first marks the handle and then ends the grant.
 */
@Param(name = "handle", gen = IntGen.class, conf = "0:2")
public class HandlesSubject {

    private static final Resource SEAT = Resource.named("seat");

    private final DeterministicEnvironment environment = new DeterministicEnvironment();
    private final AtomicInteger endCount = new AtomicInteger();
    private final DistributedLockManager locks = new LockManagerBuilder()
            .store(new LocalLeaseStore(environment))
            .timeSource(environment)
            .scheduler(environment)
            .executor(Runnable::run)
            .observer(new LockObserver() {
                @Override
                public void ended(EndedLease lease) {
                    endCount.incrementAndGet();
                }
            })
            .build();
    private final List<Lease> handles;

    public HandlesSubject() throws InterruptedException {
        Lease first = locks.acquire(SEAT, DeterministicEnvironment.NO_WAIT);
        handles = IntStream.range(0, 3)
                .mapToObj(i -> i == 0 ? first : first.reenter())
                .toList();
    }

    @Operation
    public void close(@Param(name = "handle") int handle) {
        handles.get(handle).close();
    }

    @Operation
    public LeaseState state(@Param(name = "handle") int handle) {
        return handles.get(handle).state();
    }

    @Operation
    public boolean reenter(@Param(name = "handle") int handle) {
        try (Lease lease = handles.get(handle).reenter()) {
            return lease.state() == LeaseState.HELD
                    && lease.token().equals(handles.get(0).token());
        } catch (IllegalStateException closed) {
            return false;
        }
    }

    @Validate
    public void validateGrantEndsOnceWithLastHandle() {
        boolean open = handles.stream().anyMatch(handle -> handle.state() == LeaseState.HELD);
        if (open != !locks.locks().isEmpty() || open != (endCount.get() == 0)) {
            throw new IllegalStateException("open: " + open + ", locks: " + locks.locks() + ", ends: " + endCount);
        }
        if (endCount.get() > 1) {
            throw new IllegalStateException("ended " + endCount + " times");
        }
    }
}
