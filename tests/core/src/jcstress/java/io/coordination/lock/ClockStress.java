package io.coordination.lock;

import io.coordination.time.HybridClock;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.JJJ_Result;
import org.openjdk.jcstress.infra.results.JJ_Result;

/** Stress tests for the lock-free clock that orders waiters and tokens. */
public class ClockStress {

    @JCStressTest
    @Outcome(id = "1, 2, 3", expect = Expect.ACCEPTABLE, desc = "first actor ran first")
    @Outcome(id = "2, 1, 3", expect = Expect.ACCEPTABLE, desc = "second actor ran first")
    @Outcome(expect = Expect.FORBIDDEN, desc = "a duplicate value, or a later value that is lower")
    @State
    public static class TwoThreadsNeverGetTheSameValue {

        private final HybridClock clock = new HybridClock();

        @Actor
        public void actor1(JJJ_Result r) {
            r.r1 = clock.next(0);
        }

        @Actor
        public void actor2(JJJ_Result r) {
            r.r2 = clock.next(0);
        }

        @Arbiter
        public void arbiter(JJJ_Result r) {
            r.r3 = clock.next(0);
        }
    }

    @JCStressTest
    @Outcome(id = "5, 11", expect = Expect.ACCEPTABLE, desc = "read before the observation")
    @Outcome(id = "11, 12", expect = Expect.ACCEPTABLE, desc = "read after the observation")
    @Outcome(expect = Expect.FORBIDDEN, desc = "an observation was lost, or the clock went backwards")
    @State
    public static class NextValueExceedsObservedValue {

        private final HybridClock clock = new HybridClock();

        @Actor
        public void observe() {
            clock.observe(10);
        }

        @Actor
        public void readNext(JJ_Result r) {
            r.r1 = clock.next(5);
        }

        @Arbiter
        public void arbiter(JJ_Result r) {
            r.r2 = clock.next(0);
        }
    }
}
