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

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Instances cluster = new Instances();

    StateTransferTests() {
        cluster.settings = MessageSettings.defaults().withPatience(TIMEOUT);
    }

    /** Stores every payload in order, and transfers all of them as its state. */
    private static final class PayloadStore implements StateTransfer<String> {

        private final List<String> payloads = new ArrayList<>();
        private int restoreCount;
        private boolean isBroken;

        Subscriber<String> subscriber() {
            return Subscriber.of("topic", String.class, message -> payloads.add(message.payload()))
                    .withTransfer(String.class, this);
        }

        @Override
        public String snapshot() {
            failIfBroken();
            return String.join(",", payloads);
        }

        @Override
        public void restore(String state) {
            failIfBroken();
            restoreCount++;
            List<String> merged = state.lines()
                    .flatMap(line -> List.of(line.split(",")).stream())
                    .collect(Collectors.toCollection(ArrayList::new));
            payloads.stream().filter(payload -> !merged.contains(payload)).forEach(merged::add);
            payloads.clear();
            payloads.addAll(merged);
        }

        private void failIfBroken() {
            if (isBroken) {
                throw new AssertionError("simulated failure");
            }
        }
    }

    @Test
    void lateInstanceRestoresStateAndContinues() {
        PayloadStore earlyStore = new PayloadStore();
        Instance one = cluster.start("one", earlyStore.subscriber());
        one.publish("topic", "a");
        one.publish("topic", "b");
        cluster.settle();
        PayloadStore lateStore = new PayloadStore();
        cluster.start("two", lateStore.subscriber());
        one.publish("topic", "c");
        cluster.settle();
        assertThat(lateStore.restoreCount).isEqualTo(1);
        assertThat(lateStore.payloads).containsExactly("a", "b", "c");
        assertThat(earlyStore.payloads).containsExactly("a", "b", "c");
    }

    @Test
    void failingStateTransferBlocksNoInstance() {
        PayloadStore earlyStore = new PayloadStore();
        Instance one = cluster.start("one", earlyStore.subscriber());
        one.publish("topic", "a");
        cluster.settle();
        earlyStore.isBroken = true;
        PayloadStore second = new PayloadStore();
        cluster.start("two", second.subscriber());
        earlyStore.isBroken = false;
        PayloadStore third = new PayloadStore();
        third.isBroken = true;
        cluster.start("three", third.subscriber());
        one.publish("topic", "b");
        cluster.settle();
        assertThat(second.payloads).containsExactly("b");
        assertThat(third.payloads).containsExactly("b");
    }

    @Test
    void longPartitionCausesStateTransferAndSkipEvent() {
        PayloadStore firstStore = new PayloadStore();
        PayloadStore secondStore = new PayloadStore();
        Instance one = cluster.start("one", firstStore.subscriber());
        Instance two = cluster.start("two", secondStore.subscriber());
        one.publish("topic", "a");
        cluster.settle();
        cluster.links.cut("one", "two");
        one.publish("topic", "b");
        one.publish("topic", "c");
        cluster.advance(TIMEOUT.multipliedBy(2));
        assertThat(one.events).containsExactly(two.self + " left: SILENT");
        cluster.links.restore("one", "two");
        cluster.advance(Duration.ofSeconds(2));
        one.publish("topic", "d");
        cluster.settle();
        assertThat(two.events).contains("skipped 2 to 3 of " + one.self);
        assertThat(secondStore.payloads).containsExactly("a", "b", "c", "d");
    }

    @Test
    void stateTransferRequiresSubscribingBeforeStart() {
        Instance one = cluster.start("one");
        assertThatThrownBy(() -> one.subscribe(new PayloadStore().subscriber()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"topic\"")
                .hasMessageContaining("before the synchronizer starts");
    }
}
