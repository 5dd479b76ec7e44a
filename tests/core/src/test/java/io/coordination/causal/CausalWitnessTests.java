package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.causal.Instances.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scripted scenarios (witnesses) for rules that the random simulations ({@link CausalWalk}) exercise too rarely. Each
 * scenario fails without its rule and passes with it.
 */
@Tag("integration")
class CausalWitnessTests {

    private static final Duration PARTITION_DURATION = Duration.ofMillis(2_500);

    /** A subscriber whose state is the concatenated text of its messages. */
    private static final class TextAccumulator implements MessageHandler<String>, StateTransfer<String> {

        private String text = "";

        Subscriber<String> subscriber() {
            return Subscriber.of("story", String.class, this).withTransfer(String.class, this);
        }

        @Override
        public void handle(ReceivedMessage<String> message) {
            text += message.payload();
        }

        @Override
        public String snapshot() {
            return text;
        }

        @Override
        public void restore(String state) {
            text = state;
        }
    }

    @Test
    void stateTransferAfterPartitionKeepsOwnMessages() {
        assertThat(runPartitionScenario()).contains("own");
        assertThat(Mutant.of(CutRequestHandler.class, ">= entry.getValue()", ">= 0")
                        .run(CausalWitnessTests::runPartitionScenario))
                .doesNotContain("own");
    }

    /**
     * Returns the state of a partitioned instance after it has rejoined. The other instances run out of capacity and
     * stop waiting for it early. The partitioned instance still has its own message, which they have not received.
     */
    private static String runPartitionScenario() {
        Instances cluster = new Instances();
        cluster.settings = MessageSettings.defaults().withWindow(4).withPatience(Duration.ofSeconds(10));
        Instance a = cluster.start("a", new TextAccumulator().subscriber());
        Instance b = cluster.start("b", new TextAccumulator().subscriber());
        TextAccumulator accumulator = new TextAccumulator();
        Instance c = cluster.start("c", accumulator.subscriber());
        cluster.links.cut("a", "c");
        cluster.links.cut("b", "c");
        c.publish("story", "own ");
        for (int i = 0; i < 33; i++) {
            a.publish("story", "a" + i + " ");
            b.publish("story", "b" + i + " ");
            cluster.advance(Duration.ofMillis(20));
        }
        cluster.advance(PARTITION_DURATION);
        long lossEndsAt = cluster.time.now().nanos() + 100_000_000;
        cluster.links.extraLoss = (from, to, body) -> from.equals(c.self)
                && body.bytes()[0] == SyncWriter.PUBLISHED
                && cluster.time.now().nanos() < lossEndsAt;
        cluster.links.restore("a", "c");
        cluster.links.restore("b", "c");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(c.events).contains("skipped 1 to 33 of a/1");
        assertThat(accumulator.text).contains("a0", "a32", "b0", "b32");
        return accumulator.text;
    }

    @Test
    void joiningInstanceReceivesTheEffectAfterTheCause() {
        assertThat(runJoinScenario()).isEqualTo("cause effect ");
        assertThat(Mutant.of(KnownProcesses.class, "!isCoveredByDigest(remote)", "false")
                        .run(CausalWitnessTests::runJoinScenario))
                .isEqualTo("cause ");
    }

    /**
     * Returns the state of a new instance that starts from the position of {@code d}. Instance {@code d} has learned
     * from {@code v} that the effect was handled, but nothing about the cause, whose sender has left permanently.
     */
    private static String runJoinScenario() {
        Instances cluster = new Instances();
        cluster.links.cut("e", "s");
        Instance d = cluster.start("d", subscriberWithoutTransfer(new TextAccumulator()));
        Instance e = cluster.start("e", subscriberWithoutTransfer(new TextAccumulator()));
        Instance s = cluster.start("s", subscriberWithoutTransfer(new TextAccumulator()));
        // Drop the progress reports from e to d.
        cluster.links.extraLoss = (from, to, body) -> from.equals(e.self) && to.equals(d.self);
        s.publish("story", "cause ");
        cluster.settle();
        d.publish("story", "effect ");
        cluster.settle();
        s.crash();
        cluster.advance(Duration.ofSeconds(5));
        cluster.links.cut("d", "v");
        Instance v = cluster.start("v", subscriberWithoutTransfer(new TextAccumulator()));
        cluster.links.extraLoss = (from, to, body) -> false;
        e.synchronizer.close();
        e.crash();
        cluster.links.restore("d", "v");
        cluster.advance(Duration.ofMillis(2));
        cluster.links.extraLoss = (from, to, body) -> from.equals(v.self) && to.equals(d.self);
        cluster.links.cut("v", "x");
        TextAccumulator accumulator = new TextAccumulator();
        cluster.start("x", subscriberWithoutTransfer(accumulator));
        return accumulator.text;
    }

    @Test
    void startingInstancesWaitForRegisteredInstance() {
        assertThat(runSlowLinkScenario()).isEmpty();
        assertThat(Mutant.of(JoinProtocol.class, "if (runningNodes == null", "$0 || startedAt >= 0")
                        .run(CausalWitnessTests::runSlowLinkScenario))
                .contains("skipped 1 to 1 of old/1");
    }

    private static List<String> runSlowLinkScenario() {
        Instances cluster = new Instances();
        cluster.links.usesDiscovery = true;
        cluster.start("old", subscriberWithoutTransfer(new TextAccumulator())).publish("story", "before ");
        List<Instance> starting = new ArrayList<>();
        for (String node : List.of("a", "b")) {
            cluster.links.cut("old", node);
            Instance instance = cluster.create(node, builder -> builder);
            instance.endpoint.addListedMember("old");
            instance.start();
            starting.add(instance);
        }
        cluster.advance(PARTITION_DURATION);
        cluster.links.heal();
        cluster.awaitJoin();
        return starting.get(0).events;
    }

    @Test
    void busyWorkersRecoverWhenTheOnlyVoterReturnsLate() {
        assertThat(runVoterReturnScenario()).isEmpty();
        assertThat(Mutant.of(Broadcast.class, "remoteProcess.phase == Phase.RESYNCING", "false")
                        .run(CausalWitnessTests::runVoterReturnScenario))
                .isNotEmpty();
    }

    private static List<String> runVoterReturnScenario() {
        Instances cluster = new Instances();
        List<Instance> running = new ArrayList<>();
        Instance voter = cluster.start("voter");
        for (String node : List.of("a", "b")) {
            running.add(cluster.createWorker(node, builder -> builder));
            running.get(running.size() - 1).start();
        }
        cluster.awaitJoin();
        voter.synchronizer.close();
        voter.crash();
        publishFor(cluster.settings.patience().plusSeconds(5), running, cluster);
        running.add(cluster.create("voter", builder -> builder));
        running.get(2).start();
        publishFor(Duration.ofSeconds(10), running, cluster);
        running.forEach(member -> member.events.clear());
        publishFor(Duration.ofSeconds(10), running, cluster);
        return running.stream().flatMap(member -> member.events.stream()).toList();
    }

    private static void publishFor(Duration duration, List<Instance> publishers, Instances cluster) {
        for (long millis = 0; millis < duration.toMillis(); millis += 20) {
            publishers.forEach(member -> {
                Object unused = member.synchronizer.publish("story", "text");
            });
            cluster.advance(Duration.ofMillis(20));
        }
    }

    /** Creates a subscriber that does not take part in state transfer. */
    private static Subscriber<String> subscriberWithoutTransfer(TextAccumulator accumulator) {
        return Subscriber.of("story", String.class, accumulator);
    }
}
