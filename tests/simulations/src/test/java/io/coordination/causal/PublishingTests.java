package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

    private final Instances all = new Instances();
    private final List<String> handled = new ArrayList<>();
    private boolean isFailing = true;

    /** Returns a subscriber that fails until {@code isFailing} is cleared, and then succeeds within a second. */
    private Subscriber<String> slow() {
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

    private static Reason refusal(Instance instance, String topic, Object payload) {
        AtomicReference<Reason> reason = new AtomicReference<>();
        PublishOptions atOnce = PublishOptions.defaults().withWaitAtMost(Duration.ZERO);
        assertThatExceptionOfType(MessageRefusedException.class)
                .isThrownBy(() -> instance.synchronizer.publish(topic, payload, atOnce))
                .withMessageContaining("\"" + topic + "\" was not published. ")
                .satisfies(refused -> reason.set(refused.reason()));
        return reason.get();
    }

    @Test
    void everyRefusalSaysWhy() {
        all.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        Instance one = all.create("one", builder -> builder);
        assertThat(refusal(one, "topic", "early")).isEqualTo(Reason.NOT_JOINED);
        one.subscribe(slow());
        one.start();
        all.awaitPart();
        assertThat(refusal(one, "", "text")).isEqualTo(Reason.INVALID);
        assertThat(refusal(one, "two\nlines", "text")).isEqualTo(Reason.INVALID);
        assertThat(refusal(one, "topic", 7)).isEqualTo(Reason.INVALID);
        assertThat(refusal(one, "topic", "x".repeat(MessageSettings.LARGEST_PAYLOAD + 1)))
                .isEqualTo(Reason.TOO_LARGE);
        for (int i = 0; i < MessageSettings.SMALLEST_WINDOW; i++) {
            one.publish("topic", "x".repeat(MessageSettings.LARGEST_PAYLOAD));
        }
        assertThat(refusal(one, "topic", "text")).isEqualTo(Reason.NO_ROOM);
        one.synchronizer.close();
        assertThat(refusal(one, "topic", "late")).isEqualTo(Reason.CLOSED);
    }

    @Test
    void publishersWaitForRoomInTheirOrder() throws InterruptedException {
        all.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        Instance one = all.start("one", slow());
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < MessageSettings.SMALLEST_WINDOW; i++) {
            one.publish("topic", "early " + i);
            expected.add("early " + i);
        }
        List<Thread> publishers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            String payload = "late " + i;
            publishers.add(waiting(one, payload, HOUR, new CompletableFuture<>()));
            expected.add(payload);
        }
        isFailing = false;
        while (handled.size() < expected.size()) {
            all.settle();
        }
        for (Thread thread : publishers) {
            thread.join();
        }
        assertThat(handled).isEqualTo(expected);
    }

    @Test
    void whoeverWaitsForRoomGivesUpInTimeOrWhenInterrupted() throws Exception {
        all.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        Instance one = all.start("one", slow());
        for (int i = 0; i < MessageSettings.SMALLEST_WINDOW; i++) {
            one.publish("topic", "early");
        }
        CompletableFuture<Throwable> late = new CompletableFuture<>();
        CompletableFuture<Throwable> stopped = new CompletableFuture<>();
        Thread first = waiting(one, "late", Duration.ofSeconds(1), late);
        Thread second = waiting(one, "stopped", HOUR, stopped);
        all.pass(Duration.ofMillis(999));
        assertThat(first.getState()).isNotEqualTo(Thread.State.TERMINATED);
        all.pass(Duration.ofMillis(1));
        assertThat(late.get()).isInstanceOf(MessageRefusedException.class).hasMessageContaining("waited PT1S");
        second.interrupt();
        assertThat(stopped.get()).isInstanceOf(MessageRefusedException.class).hasMessageContaining("interrupted");
        isFailing = false;
        all.pass(Duration.ofSeconds(5));
        assertThat(handled).containsOnly("early").hasSize(MessageSettings.SMALLEST_WINDOW);
    }

    /**
     * Starts a thread that waits for capacity. The future completes with the refusal, or with null if the message was
     * accepted.
     */
    private static Thread waiting(
            Instance instance, String payload, Duration atMost, CompletableFuture<Throwable> refused) {
        Thread thread = new Thread(() -> {
            try {
                Object unused = instance.synchronizer.publish(
                        "topic", payload, PublishOptions.defaults().withWaitAtMost(atMost));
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
    void itsPublisherIsToldWhenAllHaveItAndWhenAllHaveHandledIt() {
        Instance one = all.start("one");
        Instance other = all.start("other", slow());
        all.links.losing = (from, to, body) -> to.equals(other.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
        CompletableFuture<MessageId> delivered = one.publishUntil(Guarantee.DELIVERED, "topic", "text");
        CompletableFuture<MessageId> whenHandled = one.publishUntil(Guarantee.HANDLED, "topic", "text");
        assertThat(one.publishUntil(Guarantee.ACCEPTED, "topic", "text")).isCompleted();
        all.settle();
        assertThat(delivered).isNotDone();
        all.links.losing = (from, to, body) -> false;
        all.pass(Duration.ofSeconds(1));
        assertThat(delivered).isCompletedWithValue(new MessageId(one.self, 1));
        assertThat(whenHandled).isNotDone();
        isFailing = false;
        all.pass(Duration.ofSeconds(2));
        assertThat(whenHandled).isCompletedWithValue(new MessageId(one.self, 2));
    }

    @ParameterizedTest
    @EnumSource(names = {"DELIVERED", "HANDLED"})
    void itsPublisherIsToldWhoHasNotConfirmedInTime(Guarantee guarantee) {
        Instance one = all.start("one");
        Instance other = all.start("other", slow());
        if (guarantee == Guarantee.DELIVERED) {
            all.links.losing = (from, to, body) -> to.equals(other.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
        }
        CompletableFuture<MessageId> confirmed = one.synchronizer
                .publish(
                        "topic",
                        "text",
                        PublishOptions.defaults().withGuarantee(guarantee).withConfirmWithin(Duration.ofSeconds(2)))
                .toCompletableFuture();
        all.pass(Duration.ofMillis(1_999));
        assertThat(confirmed).isNotDone();
        all.pass(Duration.ofMillis(1));
        assertThatThrownBy(confirmed::join)
                .cause()
                .isInstanceOfSatisfying(
                        NotConfirmedException.class,
                        late -> assertThat(late.message()).isEqualTo(new MessageId(one.self, 1)))
                .hasMessageContaining(other.self.toString());
        // The message is still delivered to the instances that have not confirmed it.
        all.links.losing = (from, to, body) -> false;
        isFailing = false;
        all.pass(Duration.ofSeconds(2));
        assertThat(handled).containsExactly("text");
    }

    @Test
    void whatIsNotConfirmedFailsWhenTheProcessGoes() {
        Instance one = all.start("one");
        all.start("other", slow());
        CompletableFuture<MessageId> confirmed = one.publishUntil(Guarantee.HANDLED, "topic", "text");
        one.synchronizer.close();
        all.settle();
        assertThatThrownBy(confirmed::join)
                .hasCauseInstanceOf(NotConfirmedException.class)
                .hasMessageContaining("shutting down");
        assertThat(one.news).contains("left early");
    }

    @Test
    void whatIsPublishedBeforeAProcessTakesPartIsSentWhenItDoes() {
        Instance one = all.create("one", builder -> builder);
        isFailing = false;
        one.subscribe(slow());
        CompletableFuture<MessageId> early = one.synchronizer
                .publish("topic", "early", PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                .toCompletableFuture();
        assertThat(early).isNotDone();

        one.start();
        all.awaitPart();

        assertThat(handled).containsExactly("early");
        assertThat(early).isCompletedWithValue(new MessageId(one.self, 1));
    }

    @Test
    void whoStartsALittleLaterIsGivenAllFromTheBeginning() {
        isFailing = false;
        Instance one = all.create("one", builder -> builder);
        one.end.list("other");
        one.start();
        all.awaitPart();
        one.publish("topic", "first");
        all.pass(Duration.ofSeconds(10));
        one.publish("topic", "second");

        all.start("other", slow());

        assertThat(handled).containsExactly("first", "second");
    }

    /** Messages are retained for the frozen instance as long as they fit into the reserve. */
    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void oneThatStandsStillHoldsUpOthersForASecondAtMost(int messages) {
        all.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        isFailing = false;
        Instance one = all.start("one");
        Instance still = all.start("still", slow());
        all.links.losing = (from, to, body) -> from.equals(still.self) || to.equals(still.self);
        for (int i = 0; i < messages; i++) {
            long since = all.time.now().nanos();
            while (!one.synchronizer.tryPublish("topic", "text " + i)) {
                assertThat(all.time.now().nanos() - since).isLessThan(1_250_000_000L);
                all.pass(Duration.ofMillis(10));
            }
        }
        all.links.losing = (from, to, body) -> false;
        all.pass(Duration.ofSeconds(10));
        one.publish("topic", "last");
        all.settle();

        assertThat(handled).endsWith("last");
        assertThat(handled.size() == messages + 1).isEqualTo(messages == 20);
        assertThat(still.news.toString().contains("skipped")).isEqualTo(messages == 200);
    }

    @Test
    void handlersDoNotWaitForEachOther() {
        assertThat(refusalsOfHandlers()).isEmpty();
        assertThat(Mutant.of(PublishWindow.class, "MessageSettings.RESERVE * (long)", "")
                        .run(PublishingTests::refusalsOfHandlers))
                .isNotEmpty();
    }

    /**
     * Each of three instances publishes one message for each order that it receives, and all instances subscribe to
     * those messages.
     */
    private static List<DeadLetter> refusalsOfHandlers() {
        Instances all = new Instances();
        all.settings = MessageSettings.defaults().withWindow(MessageSettings.SMALLEST_WINDOW);
        List<Instance> instances = new ArrayList<>();
        for (String node : List.of("one", "two", "three")) {
            Instance instance = all.create(node, builder -> builder);
            instance.subscribe(
                    Subscriber.of("placed", String.class, message -> instance.publish("reserved", message.payload())));
            instance.subscribe(Subscriber.of("reserved", String.class, message -> {}));
            instance.start();
            instances.add(instance);
        }
        all.awaitPart();
        for (Instance instance : instances) {
            for (int each = 0; each < MessageSettings.SMALLEST_WINDOW; each++) {
                instance.publish("placed", "order");
            }
        }
        all.pass(Duration.ofMinutes(1));
        return instances.stream().flatMap(each -> each.deadLetters.stream()).toList();
    }
}
