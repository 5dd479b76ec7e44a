package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** Stress tests for the visibility of a grant's loss. */
public class GrantStress {

    private static Grant grant() {
        Moment now = new Moment(1, 1);
        Ticket ticket = new Ticket(1, new ProcessId("stress", 1));
        LockOptions options = LockOptions.defaults();
        Holder holder = new Holder(ticket.owner(), "stress");
        Waiter waiter = new Waiter(Resource.named("seat"), options, holder, ticket, now);
        StoreLease storeLease = new StoreLease(ticket, options.lease(), 1, now);
        return new Grant(waiter, storeLease, now);
    }

    @JCStressTest
    @Outcome(id = "false, false", expect = Expect.ACCEPTABLE, desc = "before")
    @Outcome(id = "false, true", expect = Expect.ACCEPTABLE, desc = "in between")
    @Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "after")
    @Outcome(id = "true, false", expect = Expect.FORBIDDEN, desc = "the state is lost, but the loss is not visible")
    @State
    public static class LostStateImpliesVisibleLoss {

        private final Grant grant = grant();

        @Actor
        public void markLost() {
            grant.markLost(LeaseLoss.Reason.EXPIRED, new Moment(2, 2));
        }

        @Actor
        public void readState(ZZ_Result r) {
            r.r1 = grant.state() == LeaseState.LOST;
            r.r2 = grant.loss() != null;
        }
    }
}
