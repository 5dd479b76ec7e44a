package io.coordination.deadlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.Holder;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests deadlock detection while a local thread holds A and waits for B, and another instance reports a thread that
 * holds B and waits for A.
 */
class KnownHoldsTests {

    private static final Resource A = Resource.named("a");
    private static final Resource B = Resource.named("b");
    private static final Wait LOCAL_WAIT = createWait("here", 0, B);
    private static final Wait REMOTE_WAIT = createWait("there", 1, A);

    private final KnownHolds knownHolds = new KnownHolds();

    @Test
    void singleRoundDoesNotConfirmDeadlock() {
        runRound(REMOTE_WAIT);
        assertThat(knownHolds.findDeadlocks()).isEmpty();

        runRound(REMOTE_WAIT);
        assertThat(knownHolds.findDeadlocks()).extracting(Deadlock::victim).containsExactly(LOCAL_WAIT);
    }

    @Test
    void lateDuplicateResponseDoesNotConfirmDeadlock() {
        runRound(REMOTE_WAIT);
        knownHolds.beginRound(List.of(LOCAL_WAIT));

        respond(2, A, LOCAL_WAIT);
        respond(1, B, REMOTE_WAIT);

        assertThat(knownHolds.findDeadlocks()).isEmpty();
    }

    @Test
    void newWaitOfSameThreadDoesNotConfirmDeadlock() {
        runRound(REMOTE_WAIT);
        runRound(createWait("there", 2, A));

        assertThat(knownHolds.findDeadlocks()).isEmpty();
    }

    @Test
    void holdThatIsNoLongerReportedIsForgotten() {
        runRound(REMOTE_WAIT);
        assertThat(knownHolds.beginRound(List.of(LOCAL_WAIT))).containsExactly(B, A);

        IntStream.range(2, KnownHolds.RETAINED_ROUNDS).forEach(round -> knownHolds.beginRound(List.of(LOCAL_WAIT)));

        assertThat(knownHolds.beginRound(List.of(LOCAL_WAIT))).containsExactly(B);
    }

    @Test
    void roundQueriesBoundedNumberOfResources() {
        List<Wait> waits = IntStream.range(0, 10_000)
                .mapToObj(i -> createWait("here", i, Resource.of("r", "" + i)))
                .toList();

        assertThat(knownHolds.beginRound(waits)).hasSize(KnownHolds.MAXIMUM_RESOURCES);
    }

    private void runRound(Wait holderOfB) {
        knownHolds.beginRound(List.of(LOCAL_WAIT));
        respond(knownHolds.round(), B, holderOfB);
        respond(knownHolds.round(), A, LOCAL_WAIT);
    }

    private void respond(long round, Resource resource, Wait holder) {
        knownHolds.onResponse(round, Map.of(resource, List.of(new Hold(resource, holder))));
    }

    private static Wait createWait(String node, long number, Resource wanted) {
        return new Wait(new Holder(new ProcessId(node, 1), "main"), number, number, List.of(wanted));
    }
}
