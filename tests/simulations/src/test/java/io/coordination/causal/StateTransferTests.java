package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.causal.Instances.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Verifies that an instance that starts late, or was unreachable for too long, receives the state that other instances
 * built from the messages it missed.
 */
class StateTransferTests {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Instances all = new Instances();

    StateTransferTests() {
        all.settings = MessageSettings.defaults().withPatience(PATIENCE);
    }

    /** Stores every payload in order, and transfers all of them as its state. */
    private static final class Board implements StateTransfer<String> {

        private final List<String> payloads = new ArrayList<>();
        private int restored;
        private boolean isBroken;

        Subscriber<String> subscriber() {
            return Subscriber.of("topic", String.class, message -> payloads.add(message.payload()))
                    .withTransfer(String.class, this);
        }

        @Override
        public String snapshot() {
            fail();
            return String.join(",", payloads);
        }

        @Override
        public void restore(String state) {
            fail();
            restored++;
            List<String> merged = state.lines()
                    .flatMap(line -> List.of(line.split(",")).stream())
                    .collect(Collectors.toCollection(ArrayList::new));
            payloads.stream().filter(payload -> !merged.contains(payload)).forEach(merged::add);
            payloads.clear();
            payloads.addAll(merged);
        }

        private void fail() {
            if (isBroken) {
                throw new AssertionError("on purpose");
            }
        }
    }

    @Test
    void whoStartsLateTakesOverAndGoesOn() {
        Board early = new Board();
        Instance one = all.start("one", early.subscriber());
        one.publish("topic", "a");
        one.publish("topic", "b");
        all.settle();
        Board late = new Board();
        all.start("two", late.subscriber());
        one.publish("topic", "c");
        all.settle();
        assertThat(late.restored).isEqualTo(1);
        assertThat(late.payloads).containsExactly("a", "b", "c");
        assertThat(early.payloads).containsExactly("a", "b", "c");
    }

    @Test
    void aSubscriberThatCannotHandOverOrTakeOverHoldsUpNobody() {
        Board early = new Board();
        Instance one = all.start("one", early.subscriber());
        one.publish("topic", "a");
        all.settle();
        early.isBroken = true;
        Board second = new Board();
        all.start("two", second.subscriber());
        early.isBroken = false;
        Board third = new Board();
        third.isBroken = true;
        all.start("three", third.subscriber());
        one.publish("topic", "b");
        all.settle();
        assertThat(second.payloads).containsExactly("b");
        assertThat(third.payloads).containsExactly("b");
    }

    @Test
    void whoWasAwayForTooLongTakesOverWhatItMissedAndIsToldSo() {
        Board here = new Board();
        Board there = new Board();
        Instance one = all.start("one", here.subscriber());
        Instance two = all.start("two", there.subscriber());
        one.publish("topic", "a");
        all.settle();
        all.links.cut("one", "two");
        one.publish("topic", "b");
        one.publish("topic", "c");
        all.pass(PATIENCE.multipliedBy(2));
        assertThat(one.news).containsExactly(two.self + " left: SILENT");
        all.links.mend("one", "two");
        all.pass(Duration.ofSeconds(2));
        one.publish("topic", "d");
        all.settle();
        assertThat(two.news).contains("skipped 2 to 3 of " + one.self);
        assertThat(there.payloads).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aSubscriberThatTakesOverHasToBeThereAtTheStart() {
        Instance one = all.start("one");
        assertThatThrownBy(() -> one.subscribe(new Board().subscriber()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"topic\"")
                .hasMessageContaining("before the synchronizer starts");
    }
}
