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

    private static final int LARGE_PAYLOAD_SIZE = 30_000;

    private final Instances cluster = new Instances();

    @Test
    void anotherInstanceResendsMessageOfCrashedSender() {
        Instance sender = cluster.start("sender");
        cluster.start("other");
        List<String> handled = new ArrayList<>();
        Instance receiver = cluster.start("receiver", recordingSubscriber(handled));
        dropPublishedMessages(sender, receiver);
        sender.publish("topic", "last message");
        cluster.advance(Duration.ofMillis(2));
        sender.crash();
        cluster.settle();
        assertThat(handled).containsExactly("last message");
    }

    @Test
    void newestMessageIsRetainedWhenCapacityIsLimited() {
        cluster.settings = MessageSettings.defaults()
                .withUnhandledBytes(MessageSettings.LARGEST_PAYLOAD)
                .withPatience(Duration.ofSeconds(2));
        Instance sender = cluster.start("sender");
        Instance other = cluster.start("other");
        List<String> handled = new ArrayList<>();
        Instance receiver = cluster.start("receiver", recordingSubscriber(handled));
        // The other instance does not learn that the first message can be discarded.
        cluster.links.extraLoss = (from, to, body) -> to.equals(other.self) && body.bytes()[0] == SyncWriter.DIGEST;
        sender.publish("topic", "first" + " ".repeat(LARGE_PAYLOAD_SIZE));
        cluster.settle();
        dropPublishedMessages(sender, receiver);
        sender.publish("topic", "second" + " ".repeat(LARGE_PAYLOAD_SIZE));
        cluster.advance(Duration.ofMillis(2));
        sender.crash();
        cluster.settle();
        assertThat(handled).extracting(String::trim).containsExactly("first", "second");
    }

    @Test
    void lateStaleDigestDoesNotDropAnInstance() throws MalformedMessageException {
        Instance sender = cluster.start("sender");
        List<Body> earlyDigests = new ArrayList<>();
        cluster.links.extraLoss = (from, to, body) -> {
            if (from.nodeId().equals("receiver") && body.bytes()[0] == SyncWriter.DIGEST) {
                earlyDigests.add(body);
            }
            return false;
        };
        Instance receiver = cluster.start("receiver", recordingSubscriber(new ArrayList<>()));
        sender.endpoint.inject(receiver.self, earlyDigests.get(0));
        dropPublishedMessages(sender, receiver);
        CompletionStage<MessageId> handled = sender.synchronizer.publish(
                "topic", "important", PublishOptions.defaults().withGuarantee(Guarantee.HANDLED));
        cluster.advance(Duration.ofMillis(5));
        assertThat(handled.toCompletableFuture()).isNotDone();
        cluster.links.extraLoss = (from, to, body) -> false;
        cluster.advance(Duration.ofSeconds(2));
        assertThat(handled.toCompletableFuture()).isCompleted();
    }

    @Test
    void snapshotProviderResendsMessageDiscardedBySender() {
        cluster.start("donor");
        Instance sender = cluster.start("sender");
        // The sender does not learn that the receiver has joined.
        cluster.links.extraLoss = (from, to, body) -> to.equals(sender.self) && isJoinedDigest(from, body);
        List<String> handled = new ArrayList<>();
        Instance receiver = cluster.start("receiver", recordingSubscriber(handled));
        sender.publish("topic", "first");
        cluster.settle();
        assertThat(handled).isEmpty();
        cluster.links.extraLoss = (from, to, body) -> false;
        sender.publish("topic", "second");
        cluster.advance(Duration.ofSeconds(2));
        assertThat(handled).containsExactly("first", "second");
        assertThat(receiver.events).isEmpty();
    }

    @Test
    void senderHearsOfProgressFourTimesAsOftenAsTheOthers() {
        cluster.settings = MessageSettings.defaults().withWindow(16);
        Instance sender = cluster.start("sender");
        cluster.start("other");
        Instance receiver = cluster.start("receiver", recordingSubscriber(new ArrayList<>()));
        cluster.settle();
        List<String> informed = new ArrayList<>();
        cluster.links.extraLoss = (from, to, body) -> {
            if (from.equals(receiver.self) && body.bytes()[0] == SyncWriter.DIGEST) {
                informed.add(to.nodeId());
            }
            return false;
        };

        for (int i = 0; i < 16; i++) {
            sender.publish("topic", "message");
            cluster.advance(Duration.ofMillis(3));
        }

        assertThat(informed).containsExactly("sender", "sender", "sender", "other", "sender");
    }

    private static boolean isJoinedDigest(ProcessId from, Body body) {
        try {
            return from.nodeId().equals("receiver")
                    && SyncReader.read(from, body) instanceof Digest digest
                    && digest.phase() == Phase.JOINED;
        } catch (MalformedMessageException e) {
            throw new AssertionError(e);
        }
    }

    private void dropPublishedMessages(Instance from, Instance to) {
        cluster.links.extraLoss = (sender, receiver, body) ->
                sender.equals(from.self) && receiver.equals(to.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
    }

    private static Subscriber<String> recordingSubscriber(List<String> handled) {
        return Subscriber.of("topic", String.class, message -> handled.add(message.payload()));
    }
}
