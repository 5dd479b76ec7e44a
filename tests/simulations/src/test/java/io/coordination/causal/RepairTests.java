package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.Instances.Instance;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Verifies that any instance that holds a message can retransmit it for as long as another instance may need it. */
class RepairTests {

    private static final int LARGE = 30_000;

    private final Instances all = new Instances();

    @Test
    void aMessageOfAProcessThatHasDiedComesFromAnother() {
        Instance sender = all.start("sender");
        all.start("other");
        List<String> handled = new ArrayList<>();
        Instance receiver = all.start("receiver", reader(handled));
        losePublished(sender, receiver);
        sender.publish("topic", "last words");
        all.pass(Duration.ofMillis(2));
        sender.crash();
        all.settle();
        assertThat(handled).containsExactly("last words");
    }

    @Test
    void theNewestIsKeptForOthersWhenThereIsNoRoomForAll() {
        all.settings = MessageSettings.defaults()
                .withUnhandledBytes(MessageSettings.LARGEST_PAYLOAD)
                .withPatience(Duration.ofSeconds(2));
        Instance sender = all.start("sender");
        Instance other = all.start("other");
        List<String> handled = new ArrayList<>();
        Instance receiver = all.start("receiver", reader(handled));
        // The other instance does not learn that the first message can be discarded.
        all.links.losing = (from, to, body) -> to.equals(other.self) && body.bytes()[0] == SyncWriter.DIGEST;
        sender.publish("topic", "first" + " ".repeat(LARGE));
        all.settle();
        losePublished(sender, receiver);
        sender.publish("topic", "second" + " ".repeat(LARGE));
        all.pass(Duration.ofMillis(2));
        sender.crash();
        all.settle();
        assertThat(handled).extracting(String::trim).containsExactly("first", "second");
    }

    @Test
    void nobodyIsForgottenBecauseOfAnOldMessageThatComesLate() throws MalformedMessageException {
        Instance sender = all.start("sender");
        List<Body> early = new ArrayList<>();
        all.links.losing = (from, to, body) -> {
            if (from.nodeId().equals("receiver") && body.bytes()[0] == SyncWriter.DIGEST) {
                early.add(body);
            }
            return false;
        };
        Instance receiver = all.start("receiver", reader(new ArrayList<>()));
        sender.end.hand(receiver.self, early.get(0));
        losePublished(sender, receiver);
        CompletionStage<MessageId> handled = sender.synchronizer.publish(
                "topic", "important", PublishOptions.defaults().withGuarantee(Guarantee.HANDLED));
        all.pass(Duration.ofMillis(5));
        assertThat(handled.toCompletableFuture()).isNotDone();
        all.links.losing = (from, to, body) -> false;
        all.pass(Duration.ofSeconds(2));
        assertThat(handled.toCompletableFuture()).isCompleted();
    }

    @Test
    void whatItsSenderHasForgottenComesFromWhoeverLetSomebodyBegin() {
        all.start("donor");
        Instance sender = all.start("sender");
        // The sender does not learn that the receiver has joined.
        all.links.losing = (from, to, body) -> to.equals(sender.self) && saysThatItTakesPart(from, body);
        List<String> handled = new ArrayList<>();
        Instance receiver = all.start("receiver", reader(handled));
        sender.publish("topic", "first");
        all.settle();
        assertThat(handled).isEmpty();
        all.links.losing = (from, to, body) -> false;
        sender.publish("topic", "second");
        all.pass(Duration.ofSeconds(2));
        assertThat(handled).containsExactly("first", "second");
        assertThat(receiver.news).isEmpty();
    }

    private static boolean saysThatItTakesPart(ProcessId from, Body body) {
        try {
            return from.nodeId().equals("receiver")
                    && SyncReader.read(from, body) instanceof Digest digest
                    && digest.phase() == Phase.JOINED;
        } catch (MalformedMessageException e) {
            throw new AssertionError(e);
        }
    }

    private void losePublished(Instance from, Instance to) {
        all.links.losing = (sender, receiver, body) ->
                sender.equals(from.self) && receiver.equals(to.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
    }

    private static Subscriber<String> reader(List<String> handled) {
        return Subscriber.of("topic", String.class, message -> handled.add(message.payload()));
    }
}
