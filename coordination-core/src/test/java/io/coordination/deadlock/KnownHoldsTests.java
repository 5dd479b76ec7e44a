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

/** A local thread holds A and waits for B. The other instance reports the opposite. */
class KnownHoldsTests {

    private static final Resource A = Resource.named("a");
    private static final Resource B = Resource.named("b");
    private static final Wait OWN = waitOf("here", 0, B);
    private static final Wait OTHER = waitOf("there", 1, A);

    private final KnownHolds known = new KnownHolds();

    @Test
    void responsesInOneRoundDoNotConfirmEachOther() {
        roundWith(OTHER);
        assertThat(known.deadlocks()).isEmpty();

        roundWith(OTHER);
        assertThat(known.deadlocks()).extracting(Deadlock::victim).containsExactly(OWN);
    }

    @Test
    void lateDuplicateResponseConfirmsNothing() {
        roundWith(OTHER);
        known.beginRound(List.of(OWN));

        respond(2, A, OWN);
        respond(1, B, OTHER);

        assertThat(known.deadlocks()).isEmpty();
    }

    @Test
    void newWaitOfSameThreadConfirmsNothing() {
        roundWith(OTHER);
        roundWith(waitOf("there", 2, A));

        assertThat(known.deadlocks()).isEmpty();
    }

    @Test
    void holdThatIsNoLongerReportedIsForgotten() {
        roundWith(OTHER);
        assertThat(known.beginRound(List.of(OWN))).containsExactly(B, A);

        IntStream.range(2, KnownHolds.RETAINED_ROUNDS).forEach(round -> known.beginRound(List.of(OWN)));

        assertThat(known.beginRound(List.of(OWN))).containsExactly(B);
    }

    @Test
    void roundQueriesBoundedNumberOfResources() {
        List<Wait> many = IntStream.range(0, 10_000)
                .mapToObj(i -> waitOf("here", i, Resource.of("r", "" + i)))
                .toList();

        assertThat(known.beginRound(many)).hasSize(KnownHolds.MAXIMUM_RESOURCES);
    }

    private void roundWith(Wait holderOfB) {
        known.beginRound(List.of(OWN));
        respond(known.round(), B, holderOfB);
        respond(known.round(), A, OWN);
    }

    private void respond(long round, Resource resource, Wait holder) {
        known.onResponse(round, Map.of(resource, List.of(new Hold(resource, holder))));
    }

    private static Wait waitOf(String node, long number, Resource wanted) {
        return new Wait(new Holder(new ProcessId(node, 1), "main"), number, number, List.of(wanted));
    }
}
