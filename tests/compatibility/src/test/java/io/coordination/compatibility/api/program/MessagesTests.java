package io.coordination.compatibility.api.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.causal.ClockOrder;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.DeadLetters;
import io.coordination.causal.Guarantee;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.MessageSettings;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.NotConfirmedException;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.StateTransfer;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.PeerChannel;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the messaging API with instances that notify each other of sold seats. */
class MessagesTests {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final PublishOptions NO_WAIT = PublishOptions.defaults().withWaitAtMost(Duration.ZERO);

    private final Cluster cluster = new Cluster();
    private final List<DeadLetter> deadLetters = new ArrayList<>();
    private final RecordingObserver observer = new RecordingObserver();
    private final PeerChannel senderChannel = cluster.channel(Cluster.ONE);
    private final PeerChannel receiverChannel = cluster.channel(Cluster.TWO);
    private final CrossInstanceSynchronizer sender = createSynchronizer(Cluster.ONE, senderChannel);
    private final CrossInstanceSynchronizer receiver = createSynchronizer(Cluster.TWO, receiverChannel);

    private CrossInstanceSynchronizer createSynchronizer(ProcessId self, PeerChannel channel) {
        DeadLetters deadLetterHandler = deadLetters::add;
        return new SynchronizerBuilder(self, new TextCodec())
                .channel(channel)
                .settings(MessageSettings.defaults())
                .observer(observer)
                .deadLetters(deadLetterHandler)
                .workers(cluster.workers)
                .timeSource(cluster.time)
                .scheduler(cluster.time)
                .farewell(Duration.ZERO)
                .build();
    }

    private void start() {
        sender.start();
        receiver.start();
        senderChannel.start();
        receiverChannel.start();
        cluster.time.advance(SECOND.multipliedBy(10));
    }

    @AfterEach
    void close() {
        sender.close();
        receiver.close();
        senderChannel.close();
        receiverChannel.close();
    }

    private static final class TextCodec implements PayloadCodec {

        @Override
        public byte[] write(Object value) {
            return value.toString().getBytes(UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            return new String(bytes, UTF_8);
        }
    }

    /** Tracks the sold seats, and transfers them to an instance that starts later. */
    private static final class SoldSeats implements MessageHandler<String>, StateTransfer<String> {

        private final List<String> sold = new ArrayList<>();
        private final List<ReceivedMessage<String>> messages = new ArrayList<>();

        @Override
        public void handle(ReceivedMessage<String> message) {
            messages.add(message);
            sold.add(message.payload());
        }

        @Override
        public String snapshot() {
            return String.join(",", sold);
        }

        @Override
        public void restore(String state) {
            sold.addAll(List.of(state.split(",")));
        }
    }

    private static final class InMemoryInbox implements Inbox {

        private final Set<MessageId> seen = new HashSet<>();

        @Override
        public boolean handleOnce(String subscriber, MessageId message, Handling handling) throws Exception {
            boolean isNew = seen.add(message);
            if (isNew) {
                handling.run();
            }
            return isNew;
        }

        @Override
        public void forget(ProcessId sender) {
            seen.removeIf(message -> message.sender().equals(sender));
        }
    }

    @Test
    void publishedMessagesAreHandledByOtherInstances() {
        SoldSeats soldSeats = new SoldSeats();
        CrossInstanceSynchronizer.Subscription subscription =
                receiver.subscribe(Subscriber.of("seats", String.class, soldSeats)
                        .withName("board")
                        .withOptions(SubscriberOptions.defaults().withInbox(new InMemoryInbox()))
                        .withTransfer(String.class, soldSeats));
        start();

        CompletionStage<MessageId> handled = sender.publish("seats", "A-12", NO_WAIT.withGuarantee(Guarantee.HANDLED));
        CompletionStage<MessageId> accepted = sender.publish("seats", "A-13");
        cluster.time.advance(SECOND);

        assertThat(soldSeats.sold).containsExactly("A-12", "A-13");
        MessageId id = handled.toCompletableFuture().join();
        assertThat(id).isEqualTo(new MessageId(Cluster.ONE, id.number()));
        assertThat(accepted.toCompletableFuture().join().number()).isEqualTo(id.number() + 1);
        ReceivedMessage<String> first = soldSeats.messages.get(0);
        assertThat(first)
                .isEqualTo(new ReceivedMessage<>(
                        first.topic(),
                        first.payload(),
                        first.id(),
                        first.clock(),
                        first.attempt(),
                        first.toPrevious()));
        assertThat(first.order(soldSeats.messages.get(1))).isEqualTo(ClockOrder.BEFORE);
        assertThat(observer.events).contains("joined", "published seats", "handled board");
        assertCopyIsEqual(receiver.status());
        subscription.close();
    }

    private static void assertCopyIsEqual(MessagesStatus status) {
        assertThat(status.state()).isEqualTo(MessagesStatus.State.JOINED);
        assertThat(status.longestHeldBack()).isNull();
        assertThat(new MessagesStatus(
                        status.process(),
                        status.state(),
                        status.clock(),
                        status.members().stream()
                                .map(member -> new MessagesStatus.MemberProgress(
                                        member.process(),
                                        member.linked(),
                                        member.waitedFor(),
                                        member.undelivered(),
                                        member.unhandled()))
                                .toList(),
                        status.subscribers().stream()
                                .map(progress -> new MessagesStatus.SubscriberProgress(
                                        progress.name(),
                                        progress.topic(),
                                        progress.waiting(),
                                        progress.running(),
                                        progress.attempt()))
                                .toList(),
                        status.heldBack().stream()
                                .limit(MessagesStatus.MOST_HELD_BACK)
                                .map(held -> new MessagesStatus.HeldBack(held.id(), held.waitsFor(), held.since()))
                                .toList(),
                        status.heldBackMessages(),
                        status.bufferedBytes(),
                        status.unhandledMessages(),
                        status.keptBytes()))
                .isEqualTo(status);
    }

    @Test
    void unhandledMessageBecomesDeadLetter() {
        receiver.subscribe(Subscriber.of("seats", String.class, message -> {
                    throw new IllegalStateException("no such seat");
                })
                .withOptions(SubscriberOptions.defaults().withAttempts(1)));
        start();
        sender.publish("seats", "Z-99", NO_WAIT);
        cluster.time.advance(SECOND);

        DeadLetter letter = deadLetters.get(0);
        assertThat(letter)
                .isEqualTo(new DeadLetter(
                        letter.subscriber(),
                        letter.topic(),
                        letter.id(),
                        letter.payload(),
                        letter.attempts(),
                        letter.cause()));
        assertThat(letter.cause()).hasMessage("no such seat");
        assertThat(letter.id().sender()).isEqualTo(Cluster.ONE);
        assertThat(letter.attempts()).isOne();
        assertThat(observer.events).contains("dead letter of seats");
    }

    @Test
    void publisherIsNotifiedOfFailures() {
        assertThatExceptionOfType(MessageRefusedException.class)
                .isThrownBy(() -> sender.publish("seats", "early", NO_WAIT))
                .satisfies(exception ->
                        assertThat(exception.reason()).isEqualTo(MessageRefusedException.Reason.NOT_JOINED));
        receiver.subscribe(Subscriber.of("seats", String.class, message -> {
            throw new IllegalStateException("not yet");
        }));
        start();
        PublishOptions shortConfirmation =
                NO_WAIT.withGuarantee(Guarantee.HANDLED).withConfirmWithin(Duration.ofMillis(10));

        var unconfirmed = sender.publish("seats", "A-12", shortConfirmation).toCompletableFuture();
        cluster.time.advance(SECOND);

        assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(unconfirmed::join)
                .havingCause()
                .isInstanceOfSatisfying(
                        NotConfirmedException.class,
                        notConfirmed ->
                                assertThat(notConfirmed.message().sender()).isEqualTo(Cluster.ONE));
    }

    @Test
    void optionsAreUnchanged() {
        assertThat(MessageSettings.defaults())
                .isEqualTo(new MessageSettings(1_024, 16 << 20, 16 << 20, Duration.ofSeconds(30)));
        MessageSettings settings = MessageSettings.defaults()
                .withWindow(MessageSettings.SMALLEST_WINDOW)
                .withUnhandledBytes(MessageSettings.LARGEST_PAYLOAD * 10L)
                .withBufferedBytes(MessageSettings.LARGEST_PAYLOAD * 20L)
                .withPatience(SECOND);
        assertThat(settings)
                .isEqualTo(new MessageSettings(
                        settings.window(), settings.unhandledBytes(), settings.bufferedBytes(), settings.patience()))
                .isEqualTo(new MessageSettings(
                        MessageSettings.SMALLEST_WINDOW,
                        MessageSettings.LARGEST_PAYLOAD * 10L,
                        MessageSettings.LARGEST_PAYLOAD * 20L,
                        SECOND));
        assertThat(settings.withWindow(MessageSettings.LARGEST_WINDOW)).isNotEqualTo(settings);

        assertThat(PublishOptions.defaults())
                .isEqualTo(new PublishOptions(Guarantee.ACCEPTED, Duration.ofSeconds(5), Duration.ofSeconds(30)));
        PublishOptions delivered = PublishOptions.defaults().withGuarantee(Guarantee.DELIVERED);
        assertThat(delivered)
                .isEqualTo(new PublishOptions(delivered.guarantee(), delivered.waitAtMost(), delivered.confirmWithin()))
                .isEqualTo(new PublishOptions(Guarantee.DELIVERED, Duration.ofSeconds(5), Duration.ofSeconds(30)));

        assertThat(SubscriberOptions.defaults())
                .isEqualTo(new SubscriberOptions(
                        1, 5, Duration.ofMillis(100), Duration.ofSeconds(10), Duration.ofSeconds(30), null));
        SubscriberOptions options = SubscriberOptions.defaults()
                .withConcurrency(SubscriberOptions.MOST_AT_ONCE)
                .withBackoff(SECOND, SECOND.multipliedBy(2))
                .withTimeout(SECOND.multipliedBy(3));
        assertThat(options)
                .isEqualTo(new SubscriberOptions(
                        options.concurrency(),
                        options.attempts(),
                        options.firstBackoff(),
                        options.longestBackoff(),
                        options.timeout(),
                        options.inbox()))
                .isEqualTo(new SubscriberOptions(
                        SubscriberOptions.MOST_AT_ONCE,
                        5,
                        SECOND,
                        SECOND.multipliedBy(2),
                        SECOND.multipliedBy(3),
                        null));

        Subscriber<String> subscriber = Subscriber.of("seats", String.class, message -> {});
        assertThat(subscriber)
                .isEqualTo(new Subscriber<>(
                        subscriber.name(),
                        subscriber.topic(),
                        subscriber.type(),
                        subscriber.handler(),
                        subscriber.options(),
                        subscriber.stateType(),
                        subscriber.transfer()));
    }

    /** Records the message events. */
    private static final class RecordingObserver implements MessageObserver {

        private final List<String> events = new ArrayList<>();

        @Override
        public void published(String topic, MessageId id, int bytes) {
            events.add("published " + topic);
        }

        @Override
        public void refused(String topic, MessageRefusedException.Reason reason) {
            events.add(
                    switch (reason) {
                        case NOT_JOINED -> "too early: " + topic;
                        case NO_ROOM, TOO_LARGE -> "too much: " + topic;
                        case INVALID, CLOSED -> "wrong: " + topic;
                        default -> "refused: " + topic;
                    });
        }

        @Override
        public void heldBack(MessageId id, MessageId waitsFor) {
            events.add(id + " waits for " + waitsFor);
        }

        @Override
        public void handled(String subscriber, MessageId id, Duration took) {
            events.add("handled " + subscriber);
        }

        @Override
        public void failed(String subscriber, MessageId id, int attempt, Duration took, Throwable cause) {
            events.add("failed " + subscriber);
        }

        @Override
        public void deadLetter(DeadLetter letter) {
            events.add("dead letter of " + letter.topic());
        }

        @Override
        public void deadLetterNotTaken(DeadLetter letter, Throwable failure) {
            events.add("dead letter lost: " + failure);
        }

        @Override
        public void dropped(DropReason reason) {
            events.add(
                    switch (reason) {
                        case DUPLICATE -> "dropped a duplicate";
                        case BEYOND_WINDOW, NO_ROOM, TOO_MANY_PROCESSES -> "dropped for lack of capacity";
                        case IMPOSSIBLE -> "dropped an invalid message";
                        default -> "dropped";
                    });
        }

        @Override
        public void repaired(MessageId id) {
            events.add("repaired " + id);
        }

        @Override
        public void skipped(MessagesSkipped skipped) {
            assertThat(skipped)
                    .isEqualTo(new MessagesSkipped(
                            skipped.sender(), skipped.first(), skipped.last(), skipped.handledByOthers()));
        }

        @Override
        public void left(MemberLeft left) {
            assertThat(left)
                    .isEqualTo(
                            new MemberLeft(left.process(), left.reason(), left.firstUnhandled(), left.lastUnhandled()));
            MemberLeft.Reason reason = left.reason();
            events.add(
                    switch (reason) {
                        case GOODBYE, REPLACED -> left.process() + " has ended";
                        case SILENT, BEHIND -> left.process() + " timed out";
                        default -> left.process() + " left";
                    });
        }

        @Override
        public void joined() {
            events.add("joined");
        }

        @Override
        public void leftEarly() {
            events.add("left early");
        }
    }
}
