package io.coordination.spring.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicatedSetTests {
    private static final ProcessId OTHER = new ProcessId("other", 1);

    private static final class End implements ReplicatedSet.Outlet {
        final ReplicatedSet set = new ReplicatedSet(this);
        final Set<List<String>> own = new HashSet<>();
        final Set<List<String>> copy = new HashSet<>();
        final Queue<Body> underWay = new ArrayDeque<>();

        @Override
        public boolean send(ProcessId to, Body body) {
            return underWay.size() < 3 && underWay.add(body);
        }

        @Override
        public void added(ProcessId owner, List<String> fact) {
            assertThat(copy.add(fact)).isTrue();
        }

        @Override
        public void removed(ProcessId owner, List<String> fact) {
            assertThat(copy.remove(fact)).isTrue();
        }

        void deliverTo(End other) throws MalformedMessageException {
            while (!underWay.isEmpty()) {
                other.set.received(OTHER, underWay.remove());
            }
        }
    }

    @Test
    void copiesAgreeAfterLossesFullLinksAndPartings() throws MalformedMessageException {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<End> ends = List.of(new End(), new End());
            ends.forEach(end -> end.set.linked(OTHER));
            for (int step = 0; step < 300; step++) {
                int which = random.nextInt(2);
                step(ends.get(which), ends.get(1 - which), random);
            }
            for (int round = 0; round < 10; round++) {
                ends.get(round % 2).set.beat();
                ends.get(round % 2).deliverTo(ends.get(1 - round % 2));
            }
            assertThat(ends.get(0).copy.equals(ends.get(1).own)
                            && ends.get(1).copy.equals(ends.get(0).own))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    private static void step(End end, End other, SplittableRandom random) throws MalformedMessageException {
        List<String> fact = List.of("x".repeat(3_000) + random.nextInt(30));
        switch (random.nextInt(12)) {
            case 0 -> end.underWay.poll();
            case 1 -> end.set.beat();
            case 2 -> {
                end.set.gone(OTHER);
                end.set.linked(OTHER);
            }
            case 3, 4 -> end.deliverTo(other);
            case 5, 6 -> end.set.flush();
            case 7, 8 -> {
                end.own.remove(fact);
                end.set.remove(fact);
            }
            default -> {
                end.own.add(fact);
                end.set.add(fact);
            }
        }
    }

    /** Eleven of these facts fill a batch, so with 22 facts the last batch is exactly full. */
    @ParameterizedTest
    @ValueSource(ints = {0, 22, 23})
    void aProcessHasAllFactsAfterTheLastBatchAndKeepsThemWhileTheyComeAgain(int count)
            throws MalformedMessageException {
        End sender = new End();
        End receiver = new End();
        IntStream.range(0, count).forEach(i -> sender.set.add(List.of("x".repeat(3_000) + i)));
        sender.set.linked(OTHER);
        receiver.set.linked(OTHER);

        sender.set.flush();
        while (!sender.underWay.isEmpty()) {
            assertThat(receiver.set.hasAllOf(OTHER)).isFalse();
            receiver.set.received(OTHER, sender.underWay.remove());
        }
        assertThat(receiver.set.hasAllOf(OTHER)).isTrue();

        sender.set.linked(OTHER);
        sender.set.flush();
        receiver.set.received(OTHER, sender.underWay.remove());
        assertThat(receiver.copy).hasSize(count);
    }

    @Test
    void aLostFirstBatchIsAskedForWithoutABeat() throws MalformedMessageException {
        End sender = new End();
        End receiver = new End();
        sender.set.linked(OTHER);
        receiver.set.linked(OTHER);
        sender.set.flush();
        sender.underWay.clear();

        receiver.set.askIfSilent(OTHER);
        receiver.deliverTo(sender);
        sender.set.flush();
        sender.deliverTo(receiver);
        receiver.set.askIfSilent(OTHER);

        assertThat(receiver.set.hasAllOf(OTHER)).isTrue();
        assertThat(receiver.underWay).isEmpty();
    }

    @Test
    void aFactThatIsTooLongIsRefused() {
        assertThat(new End().set.add(List.of("x".repeat(ReplicatedSet.LONGEST_FACT + 1))))
                .isFalse();
    }
}
