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
final class Conversation {

    private static final int MESSAGES = 60;
    private static final int MOST_STEPS = 100_000;
    private static final String LEAVER = "c";

    private final long seed;
    private final SplittableRandom random;
    private final List<Member> members = new ArrayList<>();
    private final BitSet ofLeaver = new BitSet();
    private final boolean isToLeave;
    private boolean hasLeft;
    private int sent;
    private int waited;
    private int refused;
    private int repeated;

    Conversation(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        List<String> names = List.of("a", "b", LEAVER, "d", "e").subList(0, 2 + random.nextInt(4));
        int room = 1 + random.nextInt(20);
        names.forEach(name -> members.add(new Member(name, new VectorClockManager<>(name, names, room))));
        isToLeave = names.contains(LEAVER) && random.nextBoolean();
    }

    /**
     * Runs the simulation to completion.
     *
     * @throws AssertionError if a member handled a message too early, twice or not at all
     */
    void run() {
        for (int steps = 0; !isOver(); steps++) {
            assertThat(steps).as("steps of seed %d", seed).isLessThan(MOST_STEPS);
            Member member = members.get(random.nextInt(members.size()));
            if (sent < MESSAGES && random.nextInt(4) == 0) {
                send(member);
            } else if (isToLeave && !hasLeft && sent > MESSAGES / 2) {
                leave();
            } else if (hasLeft && !member.knowsWhoLeft && random.nextInt(50) == 0) {
                member.knowsWhoLeft = true;
                member.manager.remove(LEAVER).forEach(next -> handle(member, next));
            } else if (!member.coming.isEmpty()) {
                receive(member, member.coming.remove(random.nextInt(member.coming.size())));
            }
        }
        for (Member member : members) {
            member.handled.or(ofLeaver);
            assertThat(member.handled.cardinality())
                    .as("handled by %s", at(member))
                    .isEqualTo(sent);
            assertThat(member.manager.buffered())
                    .as("buffered by %s", at(member))
                    .isZero();
        }
    }

    int waited() {
        return waited;
    }

    int refused() {
        return refused;
    }

    int repeated() {
        return repeated;
    }

    private boolean isOver() {
        return sent == MESSAGES
                && hasLeft == isToLeave
                && members.stream().allMatch(member -> member.coming.isEmpty() && member.knowsWhoLeft == isToLeave);
    }

    private void leave() {
        hasLeft = true;
        members.removeIf(member -> member.name.equals(LEAVER));
        members.forEach(member -> member.coming.removeIf(next -> ofLeaver.get(next.id) && random.nextBoolean()));
    }

    private void send(Member sender) {
        Message message = new Message(sent++, sender.name, sender.manager.stamp(), (BitSet) sender.past.clone());
        ofLeaver.set(message.id, sender.name.equals(LEAVER) && isToLeave);
        sender.add(message);
        for (Member member : members) {
            for (int copies = member == sender ? 0 : 1 + random.nextInt(2); copies > 0; copies--) {
                member.coming.add(message);
            }
        }
    }

    private void receive(Member member, Message message) {
        Reception<Message> reception = member.manager.receive(message.sender, message.stamp, message);
        if (reception instanceof Deliverable<Message> deliverable) {
            assertThat(deliverable.messages()).startsWith(message);
            deliverable.messages().forEach(next -> handle(member, next));
        } else if (reception instanceof Buffered<Message> buffered) {
            assertThat(member.manager.clock().get(buffered.member()))
                    .as("%s waits at %s for %s", message, at(member), buffered)
                    .isLessThan(buffered.number());
            waited++;
        } else if (reception instanceof Duplicate<Message>) {
            repeated++;
        } else if (member.knowsWhoLeft && ofLeaver.get(message.id)) {
            assertThat(reception).isEqualTo(new Refused<>(Why.UNKNOWN_MEMBER));
        } else {
            assertThat(reception).as("%s at %s", message, at(member)).isEqualTo(new Refused<>(Why.NO_ROOM));
            member.coming.add(message);
            refused++;
        }
    }

    private void handle(Member member, Message message) {
        assertThat(member.handled.get(message.id))
                .as("%s handled twice by %s", message, at(member))
                .isFalse();
        BitSet missing = (BitSet) message.past.clone();
        missing.andNot(member.handled);
        if (member.knowsWhoLeft) {
            missing.andNot(ofLeaver);
        }
        assertThat(missing)
                .as("not handled by %s before %s", at(member), message)
                .isEqualTo(new BitSet());
        member.add(message);
    }

    private String at(Member member) {
        return member.name + " with seed " + seed;
    }

    /**
     * A message in the simulation.
     *
     * @param past all messages that happened before it
     */
    private record Message(int id, String sender, VectorClock stamp, BitSet past) {}

    private static final class Member {

        final String name;
        final VectorClockManager<Message> manager;
        final List<Message> coming = new ArrayList<>();

        /** The messages that this member has handled or sent. */
        final BitSet handled = new BitSet();

        /** The handled or sent messages, and all messages that happened before them. */
        final BitSet past = new BitSet();

        boolean knowsWhoLeft;

        Member(String name, VectorClockManager<Message> manager) {
            this.name = name;
            this.manager = manager;
        }

        void add(Message message) {
            handled.set(message.id);
            past.or(message.past);
            past.set(message.id);
        }
    }
}
