package io.coordination.lock;

import java.util.concurrent.CompletableFuture;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZZ_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/** Stress tests for the lock-free limits of a manager and the completion of its shutdown. */
public class LockCountersStress {

    @JCStressTest
    @Outcome(id = "true, false, true", expect = Expect.ACCEPTABLE, desc = "the first was admitted")
    @Outcome(id = "false, true, true", expect = Expect.ACCEPTABLE, desc = "the second was admitted")
    @Outcome(expect = Expect.FORBIDDEN, desc = "more or fewer than the limit were admitted, or capacity was leaked")
    @State
    public static class AdmissionRespectsTheLimit {

        private final LockCounters counters = new LockCounters(1, 10);

        @Actor
        public void actor1(ZZZ_Result r) {
            r.r1 = counters.admit(() -> 1) == null;
        }

        @Actor
        public void actor2(ZZZ_Result r) {
            r.r2 = counters.admit(() -> 1) == null;
        }

        @Arbiter
        public void admitNext(ZZZ_Result r) {
            counters.onWaitEnded();
            r.r3 = counters.admit(() -> 1) == null;
        }
    }

    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "one of the two threads saw that no entries remain")
    @Outcome(id = "false", expect = Expect.FORBIDDEN, desc = "the shutdown never completes")
    @State
    public static class ShutdownCompletesWithTheLastEntry {

        private final LockCounters counters = new LockCounters(10, 10);
        private CompletableFuture<Void> idle;

        public ShutdownCompletesWithTheLastEntry() {
            counters.onResourceAdded();
        }

        @Actor
        public void shutDown() {
            counters.shutDown();
            idle = counters.whenIdle();
        }

        @Actor
        public void removeEntry() {
            counters.onResourceRemoved();
        }

        @Arbiter
        public void arbiter(Z_Result r) {
            r.r1 = idle.isDone();
        }
    }
}
