package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.Reception.Buffered;
import io.coordination.causal.Reception.Deliverable;
import io.coordination.causal.Reception.Duplicate;
import io.coordination.causal.Reception.Refused;
import io.coordination.causal.Reception.Why;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A seeded simulation in which members exchange messages that are reordered and sometimes duplicated. In about half of
 * the runs one member leaves: some of its messages are lost, and the others learn of the departure at different times.
 * The causal past of each message is tracked as a plain set of messages, independently of any clock.
 */
final class DeliverySimulation {

    private static final int MESSAGE_COUNT = 60;
    private static final int MAX_STEPS = 100_000;
    private static final String DEPARTING_MEMBER = "c";

    private final long seed;
    private final SplittableRandom random;
    private final List<Member> members = new ArrayList<>();
    private final BitSet sentByDepartingMember = new BitSet();
    private final boolean willLeave;
    private boolean hasLeft;
    private int sentCount;
    private int bufferedCount;
    private int rejectedCount;
    private int duplicateCount;

    DeliverySimulation(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        List<String> names = List.of("a", "b", DEPARTING_MEMBER, "d", "e").subList(0, 2 + random.nextInt(4));
        int capacity = 1 + random.nextInt(20);
        names.forEach(name -> members.add(new Member(name, new VectorClockManager<>(name, names, capacity))));
        willLeave = names.contains(DEPARTING_MEMBER) && random.nextBoolean();
    }

    /**
     * Runs the simulation to completion.
     *
     * @throws AssertionError if a member handled a message too early, twice or not at all
     */
    void run() {
        for (int steps = 0; !isFinished(); steps++) {
            assertThat(steps).as("steps of seed %d", seed).isLessThan(MAX_STEPS);
            Member member = members.get(random.nextInt(members.size()));
            if (sentCount < MESSAGE_COUNT && random.nextInt(4) == 0) {
                send(member);
            } else if (willLeave && !hasLeft && sentCount > MESSAGE_COUNT / 2) {
                leave();
            } else if (hasLeft && !member.knowsOfDeparture && random.nextInt(50) == 0) {
                member.knowsOfDeparture = true;
                member.manager.remove(DEPARTING_MEMBER).forEach(released -> handle(member, released));
            } else if (!member.inFlight.isEmpty()) {
                receive(member, member.inFlight.remove(random.nextInt(member.inFlight.size())));
            }
        }
        for (Member member : members) {
            member.handled.or(sentByDepartingMember);
            assertThat(member.handled.cardinality())
                    .as("handled by %s", describe(member))
                    .isEqualTo(sentCount);
            assertThat(member.manager.buffered())
                    .as("buffered by %s", describe(member))
                    .isZero();
        }
    }

    int bufferedCount() {
        return bufferedCount;
    }

    int rejectedCount() {
        return rejectedCount;
    }

    int duplicateCount() {
        return duplicateCount;
    }

    private boolean isFinished() {
        return sentCount == MESSAGE_COUNT
                && hasLeft == willLeave
                && members.stream()
                        .allMatch(member -> member.inFlight.isEmpty() && member.knowsOfDeparture == willLeave);
    }

    private void leave() {
        hasLeft = true;
        members.removeIf(member -> member.name.equals(DEPARTING_MEMBER));
        members.forEach(member ->
                member.inFlight.removeIf(message -> sentByDepartingMember.get(message.id) && random.nextBoolean()));
    }

    private void send(Member sender) {
        Message message =
                new Message(sentCount++, sender.name, sender.manager.stamp(), (BitSet) sender.causalPast.clone());
        sentByDepartingMember.set(message.id, sender.name.equals(DEPARTING_MEMBER) && willLeave);
        sender.markHandled(message);
        for (Member member : members) {
            for (int copies = member == sender ? 0 : 1 + random.nextInt(2); copies > 0; copies--) {
                member.inFlight.add(message);
            }
        }
    }

    private void receive(Member member, Message message) {
        Reception<Message> reception = member.manager.receive(message.sender, message.stamp, message);
        if (reception instanceof Deliverable<Message> deliverable) {
            assertThat(deliverable.messages()).startsWith(message);
            deliverable.messages().forEach(released -> handle(member, released));
        } else if (reception instanceof Buffered<Message> buffered) {
            assertThat(member.manager.clock().get(buffered.member()))
                    .as("%s waits at %s for %s", message, describe(member), buffered)
                    .isLessThan(buffered.number());
            bufferedCount++;
        } else if (reception instanceof Duplicate<Message>) {
            duplicateCount++;
        } else if (member.knowsOfDeparture && sentByDepartingMember.get(message.id)) {
            assertThat(reception).isEqualTo(new Refused<>(Why.UNKNOWN_MEMBER));
        } else {
            assertThat(reception).as("%s at %s", message, describe(member)).isEqualTo(new Refused<>(Why.NO_ROOM));
            member.inFlight.add(message);
            rejectedCount++;
        }
    }

    private void handle(Member member, Message message) {
        assertThat(member.handled.get(message.id))
                .as("%s handled twice by %s", message, describe(member))
                .isFalse();
        BitSet missing = (BitSet) message.causalPast.clone();
        missing.andNot(member.handled);
        if (member.knowsOfDeparture) {
            missing.andNot(sentByDepartingMember);
        }
        assertThat(missing)
                .as("not handled by %s before %s", describe(member), message)
                .isEqualTo(new BitSet());
        member.markHandled(message);
    }

    private String describe(Member member) {
        return member.name + " with seed " + seed;
    }

    /**
     * A message in the simulation.
     *
     * @param causalPast all messages that happened before it
     */
    private record Message(int id, String sender, VectorClock stamp, BitSet causalPast) {}

    private static final class Member {

        final String name;
        final VectorClockManager<Message> manager;
        final List<Message> inFlight = new ArrayList<>();

        /** The messages that this member has handled or sent. */
        final BitSet handled = new BitSet();

        /** The handled or sent messages, and all messages that happened before them. */
        final BitSet causalPast = new BitSet();

        boolean knowsOfDeparture;

        Member(String name, VectorClockManager<Message> manager) {
            this.name = name;
            this.manager = manager;
        }

        void markHandled(Message message) {
            handled.set(message.id);
            causalPast.or(message.causalPast);
            causalPast.set(message.id);
        }
    }
}
