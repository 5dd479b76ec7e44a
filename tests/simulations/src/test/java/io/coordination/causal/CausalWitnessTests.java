package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.causal.Instances.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Scripted scenarios for rules that the walks exercise too rarely. Each scenario fails without its rule and passes with
 * it.
 */
class CausalWitnessTests {

    private static final Duration CUT = Duration.ofMillis(2_500);

    /** The state that a subscriber builds from its messages: their concatenated text. */
    private static final class Story implements MessageHandler<String>, StateTransfer<String> {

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
    void whoWasAwayGoesOnWhereAnotherOneHasAllThatItHad() {
        assertThat(storyOfOneThatWasAway()).contains("own");
        assertThat(Mutant.of(CutRequests.class, ">= each.getValue()", ">= 0")
                        .run(CausalWitnessTests::storyOfOneThatWasAway))
                .doesNotContain("own");
    }

    /**
     * The other instances run out of capacity and stop waiting early. The partitioned instance still has its own
     * message, which they have not received.
     */
    private static String storyOfOneThatWasAway() {
        Instances all = new Instances();
        all.settings = MessageSettings.defaults().withWindow(4).withPatience(Duration.ofSeconds(10));
        Instance a = all.start("a", new Story().subscriber());
        Instance b = all.start("b", new Story().subscriber());
        Story story = new Story();
        Instance c = all.start("c", story.subscriber());
        all.links.cut("a", "c");
        all.links.cut("b", "c");
        c.publish("story", "own ");
        for (int i = 0; i < 33; i++) {
            a.publish("story", "a" + i + " ");
            b.publish("story", "b" + i + " ");
            all.pass(Duration.ofMillis(20));
        }
        all.pass(CUT);
        long late = all.time.now().nanos() + 100_000_000;
        all.links.losing = (from, to, body) -> from.equals(c.self)
                && body.bytes()[0] == SyncWriter.PUBLISHED
                && all.time.now().nanos() < late;
        all.links.mend("a", "c");
        all.links.mend("b", "c");
        all.pass(Duration.ofSeconds(5));
        assertThat(c.news).contains("skipped 1 to 33 of a/1");
        assertThat(story.text).contains("a0", "a32", "b0", "b32");
        return story.text;
    }

    @Test
    void whoBeginsIsGivenWhatComesAfterWhatItIsGiven() {
        assertThat(storyOfOneThatBegins()).isEqualTo("cause effect ");
        assertThat(Mutant.of(KnownProcesses.class, "!speaksOfAll(remote)", "false")
                        .run(CausalWitnessTests::storyOfOneThatBegins))
                .isEqualTo("cause ");
    }

    /**
     * The new instance starts from the position of {@code d}. Instance {@code d} has learned from {@code v} that the
     * effect was handled, but nothing about the cause, whose sender has left permanently.
     */
    private static String storyOfOneThatBegins() {
        Instances all = new Instances();
        all.links.cut("e", "s");
        Instance d = all.start("d", told(new Story()));
        Instance e = all.start("e", told(new Story()));
        Instance s = all.start("s", told(new Story()));
        // Drop the progress reports from e to d.
        all.links.losing = (from, to, body) -> from.equals(e.self) && to.equals(d.self);
        s.publish("story", "cause ");
        all.settle();
        d.publish("story", "effect ");
        all.settle();
        s.crash();
        all.pass(Duration.ofSeconds(5));
        all.links.cut("d", "v");
        Instance v = all.start("v", told(new Story()));
        all.links.losing = (from, to, body) -> false;
        e.synchronizer.close();
        e.crash();
        all.links.mend("d", "v");
        all.pass(Duration.ofMillis(2));
        all.links.losing = (from, to, body) -> from.equals(v.self) && to.equals(d.self);
        all.links.cut("v", "x");
        Story story = new Story();
        all.start("x", told(story));
        return story.text;
    }

    @Test
    void copiesThatStartTogetherWaitForARegisteredOne() {
        assertThat(newsOfACopyWithASlowLink()).isEmpty();
        assertThat(Mutant.of(Joining.class, "if (running == null", "$0 || startedAt >= 0")
                        .run(CausalWitnessTests::newsOfACopyWithASlowLink))
                .contains("skipped 1 to 1 of old/1");
    }

    private static List<String> newsOfACopyWithASlowLink() {
        Instances all = new Instances();
        all.links.areDiscovered = true;
        all.start("old", told(new Story())).publish("story", "before ");
        List<Instance> copies = new ArrayList<>();
        for (String node : List.of("a", "b")) {
            all.links.cut("old", node);
            Instance copy = all.create(node, builder -> builder);
            copy.end.list("old");
            copy.start();
            copies.add(copy);
        }
        all.pass(CUT);
        all.links.heal();
        all.awaitPart();
        return copies.get(0).news;
    }

    @Test
    void busyWorkersReachEachOtherAgainWhenTheirOnlyVoterReturnsLate() {
        assertThat(skipsLongAfterTheVoterHasReturned()).isEmpty();
        assertThat(Mutant.of(Broadcast.class, "remote.phase == Phase.RESYNCING", "false")
                        .run(CausalWitnessTests::skipsLongAfterTheVoterHasReturned))
                .isNotEmpty();
    }

    private static List<String> skipsLongAfterTheVoterHasReturned() {
        Instances all = new Instances();
        List<Instance> running = new ArrayList<>();
        Instance voter = all.start("voter");
        for (String node : List.of("a", "b")) {
            running.add(all.createWorker(node, builder -> builder));
            running.get(running.size() - 1).start();
        }
        all.awaitPart();
        voter.synchronizer.close();
        voter.crash();
        publishFor(all.settings.patience().plusSeconds(5), running, all);
        running.add(all.create("voter", builder -> builder));
        running.get(2).start();
        publishFor(Duration.ofSeconds(10), running, all);
        running.forEach(each -> each.news.clear());
        publishFor(Duration.ofSeconds(10), running, all);
        return running.stream().flatMap(each -> each.news.stream()).toList();
    }

    private static void publishFor(Duration length, List<Instance> publishers, Instances all) {
        for (long millis = 0; millis < length.toMillis(); millis += 20) {
            publishers.forEach(each -> {
                Object unused = each.synchronizer.publish("story", "text");
            });
            all.pass(Duration.ofMillis(20));
        }
    }

    /** Creates a subscriber that does not take part in state transfer. */
    private static Subscriber<String> told(Story story) {
        return Subscriber.of("story", String.class, story);
    }
}
