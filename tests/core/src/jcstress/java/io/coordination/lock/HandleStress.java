package io.coordination.lock;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** Stress test verifying that closing a lock-free handle counts only once, however many threads close it. */
@JCStressTest
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "the other handle kept the lease until it was closed")
@Outcome(expect = Expect.FORBIDDEN, desc = "closing one handle twice also closed the other one")
@State
public class HandleStress {

    private final DeterministicEnvironment environment = new DeterministicEnvironment();
    private final DistributedLockManager locks = environment.createManager("stress", new LocalLeaseStore(environment));
    private final Lease lease = lease();
    private final Lease other = lease.reenter();

    @Actor
    public void actor1() {
        lease.close();
    }

    @Actor
    public void actor2() {
        lease.close();
    }

    @Arbiter
    public void other(ZZ_Result r) {
        r.r1 = other.state() == LeaseState.HELD && locks.locks().size() == 1;
        other.close();
        r.r2 = locks.locks().isEmpty();
    }

    private Lease lease() {
        return locks.acquireAsync(Resource.named("seat"), DeterministicEnvironment.NO_WAIT).join();
    }
}
