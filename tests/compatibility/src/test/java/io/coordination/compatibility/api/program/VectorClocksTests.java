package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.ClockOrder;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.Reception;
import io.coordination.causal.VectorClock;
import io.coordination.causal.VectorClockManager;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests causal ordering, as used by an application that transports its own messages. */
class VectorClocksTests {

    @Test
    void messagesAreDeliveredInCausalOrder() {
        List<String> members = List.of("a", "b");
        VectorClockManager<String> a = new VectorClockManager<>("a", members);
        VectorClockManager<String> b = new VectorClockManager<>("b", members, VectorClockManager.USUAL_ROOM);
        VectorClock first = a.stamp();
        VectorClock second = a.stamp();

        assertThat(describe(b.receive("a", second, "two"))).isEqualTo("waits for 1 of a");
        assertThat(b.buffered()).isOne();
        assertThat(describe(b.receive("a", first, "one"))).isEqualTo("one, two");
        assertThat(describe(b.receive("a", first, "one"))).isEqualTo("duplicate");
        assertThat(describe(b.receive("c", first, "one"))).isEqualTo("unknown member");

        assertThat(b.clock()).isEqualTo(second);
        b.add("c");
        assertThat(b.remove("c")).isEmpty();
    }

    private static String describe(Reception<String> reception) {
        if (reception instanceof Reception.Deliverable<String> deliverable) {
            assertThat(new Reception.Deliverable<>(deliverable.messages())).isEqualTo(deliverable);
            return String.join(", ", deliverable.messages());
        } else if (reception instanceof Reception.Buffered<String> buffered) {
            assertThat(new Reception.Buffered<>(buffered.member(), buffered.number()))
                    .isEqualTo(buffered);
            return "waits for " + buffered.number() + " of " + buffered.member();
        } else if (reception instanceof Reception.Refused<String> refused) {
            assertThat(new Reception.Refused<>(refused.why())).isEqualTo(refused);
            Reception.Why reason = refused.why();
            return switch (reason) {
                case UNKNOWN_MEMBER -> "unknown member";
                case NO_ROOM, IMPOSSIBLE -> "refused";
                default -> "?";
            };
        }
        assertThat(reception).isEqualTo(new Reception.Duplicate<String>());
        return "duplicate";
    }

    @Test
    void clocksAreComparedMergedAndStored() {
        VectorClock clock = VectorClock.of(Map.of("a", 3L)).next("b");

        assertThat(clock.get("a") + clock.get("b")).isEqualTo(clock.sum()).isEqualTo(4);
        assertThat(clock.entries()).containsExactly(Map.entry("a", 3L), Map.entry("b", 1L));
        assertThat(VectorClock.parse(clock.toString())).isEqualTo(clock);
        assertThat(VectorClock.parse("a:3,b:1")).isEqualTo(clock);
        assertThat(VectorClock.fromBytes(clock.toBytes())).isEqualTo(clock);
        assertThat(VectorClock.among(List.of("a", "b")).merge(clock)).isEqualTo(clock);
        assertThat(clock.without("b").compare(clock)).isEqualTo(ClockOrder.BEFORE);
        assertThat(clock.with("a", 9).compare(clock))
                .isEqualTo(ClockOrder.AFTER.reversed().reversed());
        assertThat(ClockOrder.AFTER.reversed()).isEqualTo(ClockOrder.BEFORE);
        assertThat(clock.compare(clock)).isEqualTo(ClockOrder.EQUAL);
        assertThat(clock.without("a").compare(clock.without("b"))).isEqualTo(ClockOrder.CONCURRENT);
        assertThat(VectorClock.empty()
                        .next("x".repeat(VectorClock.LONGEST_NAME))
                        .sum())
                .isOne();
    }

    @Test
    void statusStatesKeepTheirReleasedValues() {
        assertThat(List.of(MessagesStatus.State.values()))
                .contains(
                        MessagesStatus.State.NEW,
                        MessagesStatus.State.JOINING,
                        MessagesStatus.State.RESYNCING,
                        MessagesStatus.State.CLOSED);
    }
}
