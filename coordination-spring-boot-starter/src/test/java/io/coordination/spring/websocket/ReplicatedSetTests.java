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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class ReplicatedSetTests {
    private static final ProcessId REMOTE_PROCESS = new ProcessId("other", 1);
    private static final List<List<String>> LARGE_ENTRIES =
            IntStream.range(0, 30).mapToObj(i -> List.of("x".repeat(3_000) + i)).toList();

    private static final class Endpoint implements ReplicatedSet.Callbacks {
        final ReplicatedSet set = new ReplicatedSet(this);
        final Set<List<String>> localEntries = new HashSet<>();
        final Set<List<String>> replica = new HashSet<>();
        final Queue<Body> inFlight = new ArrayDeque<>();

        @Override
        public boolean send(ProcessId to, Body body) {
            return inFlight.size() < 3 && inFlight.add(body);
        }

        @Override
        public void onAdded(ProcessId owner, List<String> entry) {
            assertThat(replica.add(entry)).isTrue();
        }

        @Override
        public void onRemoved(ProcessId owner, List<String> entry) {
            assertThat(replica.remove(entry)).isTrue();
        }

        void deliverTo(Endpoint other) throws MalformedMessageException {
            while (!inFlight.isEmpty()) {
                other.set.onReceived(REMOTE_PROCESS, inFlight.remove());
            }
        }
    }

    @Test
    void replicasConvergeAfterLossesAndReconnects() throws MalformedMessageException {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Endpoint> endpoints = List.of(new Endpoint(), new Endpoint());
            endpoints.forEach(endpoint -> endpoint.set.onLinked(REMOTE_PROCESS));
            for (int step = 0; step < 300; step++) {
                int index = random.nextInt(2);
                performRandomAction(endpoints.get(index), endpoints.get(1 - index), random);
            }
            for (int round = 0; round < 10; round++) {
                endpoints.get(round % 2).set.sendHeartbeat();
                endpoints.get(round % 2).deliverTo(endpoints.get(1 - round % 2));
            }
            assertThat(endpoints.get(0).replica.equals(endpoints.get(1).localEntries)
                            && endpoints.get(1).replica.equals(endpoints.get(0).localEntries))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    private static void performRandomAction(Endpoint endpoint, Endpoint other, SplittableRandom random)
            throws MalformedMessageException {
        List<String> entry = LARGE_ENTRIES.get(random.nextInt(LARGE_ENTRIES.size()));
        switch (random.nextInt(12)) {
            case 0 -> endpoint.inFlight.poll();
            case 1 -> endpoint.set.sendHeartbeat();
            case 2 -> {
                endpoint.set.onDeparted(REMOTE_PROCESS);
                endpoint.set.onLinked(REMOTE_PROCESS);
            }
            case 3, 4 -> endpoint.deliverTo(other);
            case 5, 6 -> endpoint.set.flush();
            case 7, 8 -> {
                endpoint.localEntries.remove(entry);
                endpoint.set.remove(entry);
            }
            default -> {
                endpoint.localEntries.add(entry);
                endpoint.set.add(entry);
            }
        }
    }

    /** Eleven of these entries fill a batch, so with 22 entries the last batch is exactly full. */
    @ParameterizedTest
    @ValueSource(ints = {0, 22, 23})
    void replicaIsCompleteAfterLastBatchAndSurvivesResync(int count) throws MalformedMessageException {
        Endpoint sender = new Endpoint();
        Endpoint receiver = new Endpoint();
        IntStream.range(0, count).forEach(i -> sender.set.add(List.of("x".repeat(3_000) + i)));
        sender.set.onLinked(REMOTE_PROCESS);
        receiver.set.onLinked(REMOTE_PROCESS);

        sender.set.flush();
        while (!sender.inFlight.isEmpty()) {
            assertThat(receiver.set.isSynchronizedWith(REMOTE_PROCESS)).isFalse();
            receiver.set.onReceived(REMOTE_PROCESS, sender.inFlight.remove());
        }
        assertThat(receiver.set.isSynchronizedWith(REMOTE_PROCESS)).isTrue();

        sender.set.onLinked(REMOTE_PROCESS);
        sender.set.flush();
        receiver.set.onReceived(REMOTE_PROCESS, sender.inFlight.remove());
        assertThat(receiver.replica).hasSize(count);
    }

    @Test
    void lostFirstBatchIsRequestedWithoutHeartbeat() throws MalformedMessageException {
        Endpoint sender = new Endpoint();
        Endpoint receiver = new Endpoint();
        sender.set.onLinked(REMOTE_PROCESS);
        receiver.set.onLinked(REMOTE_PROCESS);
        sender.set.flush();
        sender.inFlight.clear();

        receiver.set.requestResyncIfNothingReceived(REMOTE_PROCESS);
        receiver.deliverTo(sender);
        sender.set.flush();
        sender.deliverTo(receiver);
        receiver.set.requestResyncIfNothingReceived(REMOTE_PROCESS);

        assertThat(receiver.set.isSynchronizedWith(REMOTE_PROCESS)).isTrue();
        assertThat(receiver.inFlight).isEmpty();
    }

    @Test
    void oversizedEntryIsRejected() {
        assertThat(new Endpoint().set.add(List.of("x".repeat(ReplicatedSet.MAX_FACT_LENGTH + 1))))
                .isFalse();
    }
}
