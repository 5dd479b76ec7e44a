package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.Mutant;
import io.coordination.causal.Instances.Instance;
import io.coordination.causal.MessageRefusedException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a message is published or refused, and which confirmations its publisher receives. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PublishingTests {

    private static final Duration HOUR = Duration.ofHours(1);

    private final Instances cluster = new Instances();
    private final List<String> handled = new ArrayList<>();
    private boolean isFailing = true;

    /** Returns a subscriber that fails until {@code isFailing} is cleared, and then succeeds within a second. */
    private Subscriber<String> initiallyFailingSubscriber() {
        return Subscriber.of("topic", String.class, message -> {
                    if (isFailing) {
                        throw new IOException("not yet");
                    }
                    handled.add(message.payload());
                })
                .withOptions(SubscriberOptions.defaults()
                        .withAttempts(Integer.MAX_VALUE)
                        .withBackoff(Duration.ofSeconds(1), Duration.ofSeconds(1)));
    }

    private static Reason refusalReason(Instance instance, String topic, Object payload) {
        AtomicReference<Reason> reason = new AtomicReference<>();
        PublishOptions noWait = PublishOptions.defaults().withWaitAtMost(Duration.ZERO);
        assertThatExceptionOfType(MessageRefusedException.class)
                .isThrownBy(() -> instance.synchronizer.publish(topic, payload, noWait))
                .withMessageContaining("\"" + topic + "\" was not published. ")
                .satisfies(refused -> reason.set(refused.reason()));
        return reason.get();
    }

    @Test
    void everyRefusalHasAReason() {
        cluster.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        Instance publisher = cluster.create("one", builder -> builder);
        assertThat(refusalReason(publisher, "topic", "early")).isEqualTo(Reason.NOT_JOINED);
        publisher.subscribe(initiallyFailingSubscriber());
        publisher.start();
        cluster.awaitJoin();
        assertThat(refusalReason(publisher, "", "text")).isEqualTo(Reason.INVALID);
        assertThat(refusalReason(publisher, "two\nlines", "text")).isEqualTo(Reason.INVALID);
        assertThat(refusalReason(publisher, "topic", 7)).isEqualTo(Reason.INVALID);
        assertThat(refusalReason(publisher, "topic", "x".repeat(MessageSettings.LARGEST_PAYLOAD + 1)))
                .isEqualTo(Reason.TOO_LARGE);
        for (int i = 0; i < MessageSettings.SMALLEST_WINDOW; i++) {
            publisher.publish("topic", "x".repeat(MessageSettings.LARGEST_PAYLOAD));
        }
        assertThat(refusalReason(publisher, "topic", "text")).isEqualTo(Reason.NO_ROOM);
        publisher.synchronizer.close();
        assertThat(refusalReason(publisher, "topic", "late")).isEqualTo(Reason.CLOSED);
    }

    @Test
    void publishersWaitForCapacityInOrder() throws InterruptedException {
        cluster.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        Instance publisher = cluster.start("one", initiallyFailingSubscriber());
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < MessageSettings.SMALLEST_WINDOW; i++) {
            publisher.publish("topic", "early " + i);
            expected.add("early " + i);
        }
        List<Thread> publishers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            String payload = "late " + i;
            publishers.add(startBlockedPublisher(publisher, payload, HOUR, new CompletableFuture<>()));
            expected.add(payload);
        }
        isFailing = false;
        while (handled.size() < expected.size()) {
            cluster.settle();
        }
        for (Thread thread : publishers) {
            thread.join();
        }
        assertThat(handled).isEqualTo(expected);
    }

    @Test
    void blockedPublisherFailsOnTimeoutOrInterrupt() throws Exception {
        cluster.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        Instance publisher = cluster.start("one", initiallyFailingSubscriber());
        for (int i = 0; i < MessageSettings.SMALLEST_WINDOW; i++) {
            publisher.publish("topic", "early");
        }
        CompletableFuture<Throwable> timeoutFailure = new CompletableFuture<>();
        CompletableFuture<Throwable> interruptFailure = new CompletableFuture<>();
        Thread first = startBlockedPublisher(publisher, "late", Duration.ofSeconds(1), timeoutFailure);
        Thread second = startBlockedPublisher(publisher, "stopped", HOUR, interruptFailure);
        cluster.advance(Duration.ofMillis(999));
        assertThat(first.getState()).isNotEqualTo(Thread.State.TERMINATED);
        cluster.advance(Duration.ofMillis(1));
        assertThat(timeoutFailure.get())
                .isInstanceOf(MessageRefusedException.class)
                .hasMessageContaining("waited 1 s");
        second.interrupt();
        assertThat(interruptFailure.get())
                .isInstanceOf(MessageRefusedException.class)
                .hasMessageContaining("interrupted");
        isFailing = false;
        cluster.advance(Duration.ofSeconds(5));
        assertThat(handled).containsOnly("early").hasSize(MessageSettings.SMALLEST_WINDOW);
    }

    /**
     * Starts a thread that waits for capacity. The future completes with the refusal, or with null if the message was
     * accepted.
     */
    private static Thread startBlockedPublisher(
            Instance instance, String payload, Duration maxWait, CompletableFuture<Throwable> refused) {
        Thread thread = new Thread(() -> {
            try {
                Object unused = instance.synchronizer.publish(
                        "topic", payload, PublishOptions.defaults().withWaitAtMost(maxWait));
                refused.complete(null);
            } catch (MessageRefusedException failure) {
                refused.complete(Thread.interrupted() == failure.getMessage().contains("interrupted") ? failure : null);
            }
        });
        thread.start();
        while (thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        return thread;
    }

    @Test
    void publisherIsNotifiedOfDeliveryAndHandling() {
        Instance publisher = cluster.start("one");
        Instance other = cluster.start("other", initiallyFailingSubscriber());
        cluster.links.extraLoss = (from, to, body) -> to.equals(other.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
        CompletableFuture<MessageId> delivered = publisher.publishWithGuarantee(Guarantee.DELIVERED, "topic", "text");
        CompletableFuture<MessageId> whenHandled = publisher.publishWithGuarantee(Guarantee.HANDLED, "topic", "text");
        assertThat(publisher.publishWithGuarantee(Guarantee.ACCEPTED, "topic", "text"))
                .isCompleted();
        cluster.settle();
        assertThat(delivered).isNotDone();
        cluster.links.extraLoss = (from, to, body) -> false;
        cluster.advance(Duration.ofSeconds(1));
        assertThat(delivered).isCompletedWithValue(new MessageId(publisher.self, 1));
        assertThat(whenHandled).isNotDone();
        isFailing = false;
        cluster.advance(Duration.ofSeconds(2));
        assertThat(whenHandled).isCompletedWithValue(new MessageId(publisher.self, 2));
    }

    @ParameterizedTest
    @EnumSource(names = {"DELIVERED", "HANDLED"})
    void confirmationTimeoutNamesTheLaggingInstance(Guarantee guarantee) {
        Instance publisher = cluster.start("one");
        Instance other = cluster.start("other", initiallyFailingSubscriber());
        if (guarantee == Guarantee.DELIVERED) {
            cluster.links.extraLoss =
                    (from, to, body) -> to.equals(other.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
        }
        CompletableFuture<MessageId> confirmed = publisher
                .synchronizer
                .publish(
                        "topic",
                        "text",
                        PublishOptions.defaults().withGuarantee(guarantee).withConfirmWithin(Duration.ofSeconds(2)))
                .toCompletableFuture();
        cluster.advance(Duration.ofMillis(1_999));
        assertThat(confirmed).isNotDone();
        cluster.advance(Duration.ofMillis(1));
        assertThatThrownBy(confirmed::join)
                .cause()
                .isInstanceOfSatisfying(
                        NotConfirmedException.class,
                        exception -> assertThat(exception.message()).isEqualTo(new MessageId(publisher.self, 1)))
                .hasMessageContaining(other.self.toString());
        // The message is still delivered to the instances that have not confirmed it.
        cluster.links.extraLoss = (from, to, body) -> false;
        isFailing = false;
        cluster.advance(Duration.ofSeconds(2));
        assertThat(handled).containsExactly("text");
    }

    @Test
    void pendingConfirmationFailsOnClose() {
        Instance publisher = cluster.start("one");
        cluster.start("other", initiallyFailingSubscriber());
        CompletableFuture<MessageId> confirmed = publisher.publishWithGuarantee(Guarantee.HANDLED, "topic", "text");
        publisher.synchronizer.close();
        cluster.settle();
        assertThatThrownBy(confirmed::join)
                .hasCauseInstanceOf(NotConfirmedException.class)
                .hasMessageContaining("shutting down");
        assertThat(publisher.events).contains("left early");
    }

    @Test
    void messagePublishedBeforeJoiningIsSentAfterwards() {
        Instance publisher = cluster.create("one", builder -> builder);
        isFailing = false;
        publisher.subscribe(initiallyFailingSubscriber());
        CompletableFuture<MessageId> early = publisher
                .synchronizer
                .publish("topic", "early", PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                .toCompletableFuture();
        assertThat(early).isNotDone();

        publisher.start();
        cluster.awaitJoin();

        assertThat(handled).containsExactly("early");
        assertThat(early).isCompletedWithValue(new MessageId(publisher.self, 1));
    }

    @Test
    void slightlyLateInstanceReceivesAllMessages() {
        isFailing = false;
        Instance publisher = cluster.create("one", builder -> builder);
        publisher.endpoint.addListedMember("other");
        publisher.start();
        cluster.awaitJoin();
        publisher.publish("topic", "first");
        cluster.advance(Duration.ofSeconds(10));
        publisher.publish("topic", "second");

        cluster.start("other", initiallyFailingSubscriber());

        assertThat(handled).containsExactly("first", "second");
    }

    /** Messages are retained for the frozen instance as long as they fit into the reserve capacity. */
    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void frozenInstanceDelaysOthersForAtMostASecond(int messages) {
        cluster.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        isFailing = false;
        Instance publisher = cluster.start("one");
        Instance frozen = cluster.start("still", initiallyFailingSubscriber());
        cluster.links.extraLoss = (from, to, body) -> from.equals(frozen.self) || to.equals(frozen.self);
        for (int i = 0; i < messages; i++) {
            long since = cluster.time.now().nanos();
            while (!publisher.synchronizer.tryPublish("topic", "text " + i)) {
                assertThat(cluster.time.now().nanos() - since).isLessThan(1_250_000_000L);
                cluster.advance(Duration.ofMillis(10));
            }
        }
        cluster.links.extraLoss = (from, to, body) -> false;
        cluster.advance(Duration.ofSeconds(10));
        publisher.publish("topic", "last");
        cluster.settle();

        assertThat(handled).endsWith("last");
        assertThat(handled.size() == messages + 1).isEqualTo(messages == 20);
        assertThat(frozen.events.toString().contains("skipped")).isEqualTo(messages == 200);
    }

    @Test
    void handlersDoNotWaitForEachOther() {
        assertThat(runMutualPublishingScenario()).isEmpty();
        assertThat(Mutant.of(PublishWindow.class, "MessageSettings.RESERVE_FACTOR * (long)", "")
                        .run(PublishingTests::runMutualPublishingScenario))
                .isNotEmpty();
    }

    /** Unlike a listener, it is not called again, so a refusal would lose the dead letter. */
    @Test
    void deadLetterHandlerWaitsForCapacity() {
        cluster.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        cluster.start("slow", initiallyFailingSubscriber());
        AtomicReference<Instance> self = new AtomicReference<>();
        AtomicReference<Throwable> refusal = new AtomicReference<>();
        PublishOptions patient = PublishOptions.defaults().withWaitAtMost(HOUR);
        Instance instance = cluster.create(
                "one",
                builder -> builder.deadLetters(letter -> {
                    // Ends the wait, which would block the only thread
                    Thread.currentThread().interrupt();
                    refusal.set(catchThrowable(() -> self.get().synchronizer.publish("topic", "notice", patient)));
                    Thread.interrupted();
                }));
        self.set(instance);
        instance.subscribe(Subscriber.of("numbers", Integer.class, message -> {}));
        instance.start();
        Instance sender = cluster.start("sender");
        for (int i = 0; i < MessageSettings.SMALLEST_WINDOW; i++) {
            instance.publish("topic", "fills the window");
        }

        sender.publish("numbers", "unreadable");
        cluster.settle();

        assertThat(refusal.get()).hasCauseInstanceOf(InterruptedException.class);
    }

    /**
     * Returns the dead letters of a run in which each of three instances publishes one message for each order that it
     * receives, and all instances subscribe to those messages.
     */
    private static List<DeadLetter> runMutualPublishingScenario() {
        Instances cluster = new Instances();
        cluster.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        List<Instance> instances = new ArrayList<>();
        for (String node : List.of("one", "two", "three")) {
            Instance instance = cluster.create(node, builder -> builder);
            instance.subscribe(
                    Subscriber.of("placed", String.class, message -> instance.publish("reserved", message.payload()))
                            .withOptions(SubscriberOptions.defaults().withAttempts(5)));
            instance.subscribe(Subscriber.of("reserved", String.class, message -> {}));
            instance.start();
            instances.add(instance);
        }
        cluster.awaitJoin();
        for (Instance instance : instances) {
            for (int item = 0; item < MessageSettings.SMALLEST_WINDOW; item++) {
                instance.publish("placed", "order");
            }
        }
        cluster.advance(Duration.ofMinutes(1));
        return instances.stream()
                .flatMap(instance -> instance.deadLetters.stream())
                .toList();
    }
}
