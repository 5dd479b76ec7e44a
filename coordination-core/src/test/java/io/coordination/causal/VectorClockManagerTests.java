package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.causal.Reception.Buffered;
import io.coordination.causal.Reception.Deliverable;
import io.coordination.causal.Reception.Duplicate;
import io.coordination.causal.Reception.Refused;
import io.coordination.causal.Reception.Why;
import java.util.List;
import org.junit.jupiter.api.Test;

class VectorClockManagerTests {

    private static final int CAPACITY = 3;

    private final VectorClockManager<String> manager =
            new VectorClockManager<>("self", List.of("self", "b", "c", "d"), CAPACITY);

    @Test
    void stampIncludesAllDeliverableMessages() {
        assertThat(manager.stamp()).hasToString("self:1");
        receive("b", "b:1");
        receive("c", "c:2");
        assertThat(manager.stamp()).hasToString("b:1,self:2");
        assertThat(manager.clock()).hasToString("b:1,self:2");
    }

    @Test
    void messageIsDeliverableAfterItsDependencies() {
        assertThat(receive("b", "b:1,c:1")).isEqualTo(new Buffered<>("c", 1));
        assertThat(manager.buffered()).isEqualTo(1);
        assertThat(receive("d", "d:1")).as("a message without dependencies").isEqualTo(handled("d:1"));
        assertThat(receive("c", "c:1")).isEqualTo(handled("c:1", "b:1,c:1"));
        assertThat(manager.buffered()).isZero();
    }

    @Test
    void managerWithoutMemberListAddsMembersFromMessages() {
        var open = new VectorClockManager<String>("self");

        assertThat(open.receive("b", VectorClock.parse("b:1,c:1"), "answer")).isEqualTo(new Buffered<>("c", 1));
        assertThat(open.receive("c", VectorClock.parse("c:1"), "question")).isEqualTo(handled("question", "answer"));

        open.remove("c");
        assertThat(open.receive("c", VectorClock.parse("c:2"), "late")).isEqualTo(new Refused<>(Why.UNKNOWN_MEMBER));
    }

    @Test
    void managerWithoutMemberListRefusesMembersBeyondItsLimit() {
        var open = new VectorClockManager<String>("self");
        for (int i = 1; i < 1_024; i++) {
            assertThat(open.receive("m" + i, VectorClock.parse("m" + i + ":1"), "m"))
                    .isEqualTo(handled("m"));
        }

        assertThat(open.receive("b", VectorClock.parse("b:1"), "b")).isEqualTo(new Refused<>(Why.UNKNOWN_MEMBER));
        assertThat(open.receive("m1", VectorClock.parse("m1:2"), "m")).isEqualTo(handled("m"));
    }

    @Test
    void messagesFromOneMemberAreDeliveredInSendOrder() {
        assertThat(receive("b", "b:3")).isEqualTo(new Buffered<>("b", 1));
        assertThat(receive("b", "b:2")).isEqualTo(new Buffered<>("b", 1));
        assertThat(receive("b", "b:1")).isEqualTo(handled("b:1", "b:2", "b:3"));
    }

    @Test
    void deliveryReleasesWaitingMessagesTransitively() {
        receive("d", "b:1,c:1,d:1");
        receive("d", "b:2,c:1,d:2");
        receive("c", "b:1,c:1");
        assertThat(receive("b", "b:1")).isEqualTo(handled("b:1", "b:1,c:1", "b:1,c:1,d:1"));
        assertThat(receive("b", "b:2")).isEqualTo(handled("b:2", "b:2,c:1,d:2"));
    }

    @Test
    void duplicateMessageIsDetected() {
        receive("b", "b:1");
        receive("c", "c:2");
        manager.stamp();
        assertThat(receive("b", "b:1")).as("handled").isEqualTo(new Duplicate<>());
        assertThat(receive("c", "c:2")).as("held back").isEqualTo(new Duplicate<>());
        assertThat(receive("self", "self:1")).as("own message").isEqualTo(new Duplicate<>());
        assertThat(manager.buffered()).isEqualTo(1);
    }

    @Test
    void messageWithUnknownMemberIsRejectedUntilItIsAdded() {
        assertThat(receive("e", "e:1")).isEqualTo(new Refused<>(Why.UNKNOWN_MEMBER));
        assertThat(receive("b", "b:1,e:1")).isEqualTo(new Refused<>(Why.UNKNOWN_MEMBER));
        manager.add("e");
        manager.add("e");
        assertThat(receive("b", "b:1,e:1")).isEqualTo(new Buffered<>("e", 1));
        assertThat(receive("e", "e:1")).isEqualTo(handled("e:1", "b:1,e:1"));
    }

    @Test
    void impossibleStampIsRejected() {
        manager.stamp();
        assertThat(receive("b", "c:1"))
                .as("the stamp does not include the message itself")
                .isEqualTo(new Refused<>(Why.IMPOSSIBLE));
        assertThat(receive("b", "b:1,self:2"))
                .as("depends on a message that was never sent")
                .isEqualTo(new Refused<>(Why.IMPOSSIBLE));
        assertThat(receive("self", "self:2"))
                .as("own message that was never sent")
                .isEqualTo(new Refused<>(Why.IMPOSSIBLE));
        assertThat(receive("b", "b:1,self:1")).isEqualTo(handled("b:1,self:1"));
    }

    @Test
    void fullBufferRejectsMessagesWithoutGettingStuck() {
        receive("b", "b:3");
        receive("b", "b:2");
        receive("c", "b:1,c:1");
        assertThat(receive("b", "b:4")).isEqualTo(new Refused<>(Why.NO_ROOM));
        assertThat(receive("d", "c:1,d:1")).isEqualTo(new Refused<>(Why.NO_ROOM));
        assertThat(receive("b", "b:3")).as("held back").isEqualTo(new Duplicate<>());
        assertThat(manager.buffered()).isEqualTo(CAPACITY);
        assertThat(receive("b", "b:1")).isEqualTo(handled("b:1", "b:2", "b:3", "b:1,c:1"));
        assertThat(receive("b", "b:4")).as("redelivered").isEqualTo(handled("b:4"));
    }

    @Test
    void hugeCountsBlockOnlyTheirSender() {
        long max = Long.MAX_VALUE;
        assertThat(receive("b", "b:" + max)).isEqualTo(new Buffered<>("b", 1));
        assertThat(receive("b", "b:1,c:" + max + ",d:" + max)).isEqualTo(new Buffered<>("c", max));
        assertThat(receive("c", "c:1,d:1")).isEqualTo(new Buffered<>("d", 1));
        assertThat(receive("d", "d:1")).isEqualTo(handled("d:1", "c:1,d:1"));
        assertThat(manager.remove("b")).isEmpty();
        assertThat(manager.buffered()).isZero();
    }

    @Test
    void mutuallyDependentMessagesDoNotBlockOthers() {
        assertThat(receive("b", "b:1,c:1")).isEqualTo(new Buffered<>("c", 1));
        assertThat(receive("c", "b:1,c:1")).isEqualTo(new Buffered<>("b", 1));
        assertThat(receive("d", "d:1")).isEqualTo(handled("d:1"));
    }

    @Test
    void messagesDoNotWaitForDepartedMember() {
        receive("c", "c:1");
        receive("c", "c:3");
        receive("b", "b:1,c:2");
        receive("d", "b:1,d:1");
        assertThat(manager.remove("c")).containsExactly("b:1,c:2", "b:1,d:1");
        assertThat(manager.buffered()).isZero();
        assertThat(manager.remove("c")).isEmpty();
        assertThat(receive("c", "c:2")).isEqualTo(new Refused<>(Why.UNKNOWN_MEMBER));
        assertThat(receive("b", "b:2,c:9"))
                .as("sent before the departure was known")
                .isEqualTo(handled("b:2,c:9"));
    }

    /** Another member may not know yet that member c has left, and may still receive a message from c. */
    @Test
    void messagesOfDepartedMemberStayInCausalHistory() {
        VectorClockManager<String> other = new VectorClockManager<>("d", List.of("self", "c"));
        receive("c", "c:1");
        manager.remove("c");
        assertThat(other.receive("self", manager.stamp(), "answer")).isEqualTo(new Buffered<>("c", 1));
        assertThat(other.receive("c", VectorClock.parse("c:1"), "question"))
                .isEqualTo(new Deliverable<>(List.of("question", "answer")));
    }

    @Test
    void departedMemberCannotRejoinUnderSameName() {
        manager.remove("c");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> manager.add("c"))
                .withMessageContaining("\"c\" has left permanently");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> manager.remove("self"))
                .withMessageContaining("\"self\"");
    }

    @Test
    void capacityMustBeAtLeastOne() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new VectorClockManager<>("a", List.of(), 0))
                .withMessageContaining("must be positive, but was 0");
    }

    @Test
    void everyMemberDeliversAllMessagesInCausalOrder() {
        int bufferedCount = 0;
        int rejectedCount = 0;
        int duplicateCount = 0;
        for (long seed = 0; seed < 500; seed++) {
            DeliverySimulation simulation = new DeliverySimulation(seed);
            simulation.run();
            bufferedCount += simulation.bufferedCount();
            rejectedCount += simulation.rejectedCount();
            duplicateCount += simulation.duplicateCount();
        }
        assertThat(bufferedCount).as("messages that arrived too early").isGreaterThan(10_000);
        assertThat(rejectedCount)
                .as("messages rejected because the buffer was full")
                .isGreaterThan(1_000);
        assertThat(duplicateCount).as("duplicate messages").isGreaterThan(10_000);
    }

    /** Passes a message to the manager, using its stamp (the sender's vector clock) as the payload. */
    private Reception<String> receive(String sender, String stamp) {
        return manager.receive(sender, VectorClock.parse(stamp), stamp);
    }

    private static Reception<String> handled(String... messages) {
        return new Deliverable<>(List.of(messages));
    }
}
