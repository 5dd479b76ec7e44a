package io.coordination.peerjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.peerjob.JobWire.Bundle;
import io.coordination.peerjob.Proposal.Result;
import io.coordination.test.VirtualTime;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A random walk (a seeded, randomized simulation) in which voters and two workers read and change one job. Messages are
 * lost, duplicated and delayed, and one voter at a time restarts. Each change appends its number to the history, so the
 * final history shows which changes were written.
 */
final class VoterWalk {

    private static final int EVENT_COUNT = 300;
    private static final long NANOS_PER_MILLI = 1_000_000;

    final List<String> writtenChanges = new ArrayList<>();
    final List<String> rejectedChanges = new ArrayList<>();
    int restarts;

    private final Random random;
    private final VirtualTime time = new VirtualTime();
    private final List<String> voters;
    private final Map<String, Node> nodes = new TreeMap<>();
    private final Map<Long, String> writerOfVersion = new HashMap<>();
    private final Set<String> confirmedChanges = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();

    /** Whether the wall clocks advance. If they do not, writers choose equal ballots. */
    private final boolean clocksAdvance;

    private long confirmedVersion;
    private int changeCount;
    private boolean hasFaults = true;

    VoterWalk(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        voters = List.of("a", "b", "c", "d", "e").subList(0, seed % 4 == 3 ? 4 + random.nextInt(2) : 3);
        clocksAdvance = random.nextBoolean();
        voters.forEach(voter -> nodes.put(voter, new Node(voter, 1)));
        List.of("x", "y").forEach(worker -> nodes.put(worker, new Node(worker, 1)));
    }

    VoterWalk run() {
        for (int event = 0; event < EVENT_COUNT; event++) {
            Node node = List.copyOf(nodes.values()).get(random.nextInt(nodes.size()));
            if (random.nextInt(3) == 0) {
                restart(node);
            } else if (!node.isCalling) {
                node.submitRandomCall();
            }
            time.advance(Duration.ofMillis(random.nextInt(40)));
        }
        hasFaults = false;
        time.advance(Duration.ofSeconds(5));
        Proposal finalRead = new Proposal("job", Kind.READ_HISTORY, null);
        node("x").step(node -> node.submit(finalRead, time.nanos()));
        time.advance(Duration.ofSeconds(5));

        assertThat(violations).withFailMessage(() -> violations.get(0)).isEmpty();
        assertThat(finalRead.result)
                .withFailMessage("no response after the faults stopped")
                .isCompleted();
        List<String> history = List.of(finalRead.result.join().job().history().split(" "));
        assertThat(history).withFailMessage("a change was written twice").doesNotHaveDuplicates();
        assertThat(history.containsAll(confirmedChanges))
                .withFailMessage("a confirmed change is lost")
                .isTrue();
        assertThat(rejectedChanges.stream().noneMatch(history::contains))
                .withFailMessage("a refused change was written")
                .isTrue();
        return this;
    }

    private void restart(Node node) {
        if (voters.stream().allMatch(voter -> node(voter).hasVoted)) {
            Node restarted = new Node(node.id.nodeId(), node.id.incarnation() + 1);
            nodes.put(node.id.nodeId(), restarted);
            restarted.step(
                    started -> started.onReceived(restarted.id, new Bundle(Map.of(), List.of()), restarted.now()));
            restarts++;
        }
    }

    private Node node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private final class Node {

        final ProcessId id;
        final JobNode protocol;
        final Alarm alarm = new Alarm(time, () -> {
            step(node -> {});
            return Alarm.NEVER;
        });
        final long clockSkewMicros = random.nextInt(100_000);
        boolean hasVoted;
        boolean isCalling;
        long version;

        Node(String name, long incarnation) {
            id = new ProcessId(name, incarnation);
            Voters voterSet = new Voters(name, voters, new TreeSet<>(voters), Set.of());
            protocol = new JobNode(id, voterSet, Duration.ofHours(1), () -> true, this::send);
        }

        Moment now() {
            return new Moment(time.nanos(), clocksAdvance ? time.micros() + clockSkewMicros : 0);
        }

        void step(Consumer<JobNode> step) {
            if (node(id.nodeId()) == this) {
                step.accept(protocol);
                alarm.ringNoLaterThan(protocol.tick(time.nanos()));
            }
        }

        void send(String to, JobMessage message) {
            hasVoted |= message.kind() == Kind.YES;
            Bundle bundle = new Bundle(Map.copyOf(protocol.incarnations), List.of(message));
            int copies = !hasFaults ? 1 : random.nextInt(8) == 0 ? 2 * random.nextInt(2) : 1;
            for (int i = 0; i < copies; i++) {
                long delay =
                        random.nextLong(hasFaults && random.nextInt(4) == 0 ? 200 * NANOS_PER_MILLI : NANOS_PER_MILLI);
                time.at(time.nanos() + delay, () -> node(to).step(node -> node.onReceived(id, bundle, node(to).now())));
            }
        }

        void submitRandomCall() {
            String number = String.valueOf(++changeCount);
            long expected = random.nextBoolean() ? version : confirmedVersion;
            Change change = random.nextInt(4) == 0
                    ? null
                    : new Change("job", expected, new Row(expected + 1, number), number + " ");
            Proposal proposal = new Proposal("job", Kind.READ, change);
            long minVersion = confirmedVersion;
            isCalling = true;
            var unused = proposal.result.whenComplete((result, failure) -> {
                isCalling = false;
                if (failure == null) {
                    checkResult(result, minVersion);
                    if (change != null && result.isWritten()) {
                        writtenChanges.add(number);
                        recordConfirmed(change.next());
                    } else if (change != null) {
                        rejectedChanges.add(number);
                    }
                }
            });
            step(node -> node.submit(proposal, time.nanos()));
        }

        private void checkResult(Result result, long minVersion) {
            version = result.job().row().version();
            if (version < minVersion) {
                violations.add("a stale read: version " + version + " after " + minVersion);
            }
            if (version > 0) {
                recordConfirmed(result.job().row());
            }
        }

        private void recordConfirmed(Row row) {
            confirmedVersion = Math.max(confirmedVersion, row.version());
            confirmedChanges.add(row.state());
            if (!writerOfVersion
                    .computeIfAbsent(row.version(), key -> row.state())
                    .equals(row.state())) {
                violations.add("two writers of version " + row.version());
            }
        }
    }
}
