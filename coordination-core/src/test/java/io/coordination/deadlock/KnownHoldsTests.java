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
    private static final Wait LOCAL_WAIT = waitOf("here", 0, B);
    private static final Wait REMOTE_WAIT = waitOf("there", 1, A);

    private final KnownHolds known = new KnownHolds();

    @Test
    void responsesInOneRoundDoNotConfirmEachOther() {
        roundWith(REMOTE_WAIT);
        assertThat(known.deadlocks()).isEmpty();

        roundWith(REMOTE_WAIT);
        assertThat(known.deadlocks()).extracting(Deadlock::victim).containsExactly(LOCAL_WAIT);
    }

    @Test
    void lateDuplicateResponseConfirmsNothing() {
        roundWith(REMOTE_WAIT);
        known.beginRound(List.of(LOCAL_WAIT));

        respond(2, A, LOCAL_WAIT);
        respond(1, B, REMOTE_WAIT);

        assertThat(known.deadlocks()).isEmpty();
    }

    @Test
    void newWaitOfSameThreadConfirmsNothing() {
        roundWith(REMOTE_WAIT);
        roundWith(waitOf("there", 2, A));

        assertThat(known.deadlocks()).isEmpty();
    }

    @Test
    void holdThatIsNoLongerReportedIsForgotten() {
        roundWith(REMOTE_WAIT);
        assertThat(known.beginRound(List.of(LOCAL_WAIT))).containsExactly(B, A);

        IntStream.range(2, KnownHolds.RETAINED_ROUNDS).forEach(round -> known.beginRound(List.of(LOCAL_WAIT)));

        assertThat(known.beginRound(List.of(LOCAL_WAIT))).containsExactly(B);
    }

    @Test
    void roundQueriesBoundedNumberOfResources() {
        List<Wait> waits = IntStream.range(0, 10_000)
                .mapToObj(i -> waitOf("here", i, Resource.of("r", "" + i)))
                .toList();

        assertThat(known.beginRound(waits)).hasSize(KnownHolds.MAXIMUM_RESOURCES);
    }

    private void roundWith(Wait holderOfB) {
        known.beginRound(List.of(LOCAL_WAIT));
        respond(known.round(), B, holderOfB);
        respond(known.round(), A, LOCAL_WAIT);
    }

    private void respond(long round, Resource resource, Wait holder) {
        known.onResponse(round, Map.of(resource, List.of(new Hold(resource, holder))));
    }

    private static Wait waitOf(String node, long number, Resource wanted) {
        return new Wait(new Holder(new ProcessId(node, 1), "main"), number, number, List.of(wanted));
    }
}
