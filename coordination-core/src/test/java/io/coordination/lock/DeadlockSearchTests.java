package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeadlockSearchTests {

    private static final Holder CALLER = new Holder(new ProcessId("a", 1), "main");

    private final List<Wait> waits = new ArrayList<>();
    private final Map<Resource, List<Hold>> holds = new HashMap<>();

    @Test
    void noDeadlockWhileOnePermitHolderIsRunning() {
        addWait("lock", "permit0", "permit1");
        addWait("permit0", "lock");

        assertThat(findDeadlocks()).isEmpty();
    }

    @Test
    void deadlockAmongPermitsHasOneVictim() {
        Wait first = addWait("lock", "permit0", "permit1");
        addWait("permit0", "lock");
        addWait("permit1", "lock");

        assertThat(findDeadlocks()).singleElement().satisfies(deadlock -> {
            assertThat(deadlock.victim()).isEqualTo(first);
            assertThat(deadlock.holds()).hasSize(3);
            assertThat(deadlock.toString()).contains("waits for one of 2 permits");
        });
    }

    @Test
    void cycleBrokenByAnotherVictimNeedsNoSecondVictim() {
        addWait("lock", "permit0", "permit1");
        addWait("permit0", "lock");
        Wait victim = addWait("permit1", "other");
        addWait("other", "permit1");

        assertThat(findDeadlocks()).extracting(Deadlock::victim).containsExactly(victim);
    }

    @Test
    void oneBlockedHolderOfSharedResourceCausesDeadlock() {
        addWait("shared", "free");
        Wait victim = addWait("shared", "lock");
        addWait("lock", "shared");

        assertThat(findDeadlocks()).extracting(Deadlock::victim).containsExactly(victim);
    }

    @Test
    void separateCyclesHaveOneVictimEach() {
        addWait("behind", "a");
        Wait first = addWait("a", "b");
        Wait second = addWait("c", "d");
        addWait("b", "a");
        addWait("d", "c");

        assertThat(findDeadlocks()).extracting(Deadlock::victim).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void longCycleIsFoundAndAbbreviated() {
        for (int i = 0; i < 10_000; i++) {
            addWait("r" + i, "r" + (i + 1) % 10_000);
        }

        assertThat(findDeadlocks()).singleElement().asString().endsWith("; and 9990 more");
    }

    /**
     * Adds the wait of a thread that holds one resource and requests any one of the others. Earlier waits have earlier
     * deadlines.
     */
    private Wait addWait(String held, String... requested) {
        Wait wait = new Wait(
                CALLER,
                waits.size(),
                waits.size(),
                Arrays.stream(requested).map(Resource::named).toList());
        waits.add(wait);
        holds.computeIfAbsent(Resource.named(held), resource -> new ArrayList<>())
                .add(new Hold(Resource.named(held), wait));
        return wait;
    }

    private List<Deadlock> findDeadlocks() {
        return DeadlockSearch.findDeadlocks(waits, (_, resource) -> holds.getOrDefault(resource, List.of()));
    }
}
