package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.causal.Instances.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what happens to messages whose subscriber fails or has unsubscribed. */
class SubscriberTests {

    private static final SubscriberOptions OPTIONS =
            SubscriberOptions.defaults().withBackoff(Duration.ofMillis(100), Duration.ofMillis(300));

    private final Instances instances = new Instances();
    private final List<String> handled = new ArrayList<>();

    private Subscriber<String> recordingSubscriber() {
        return Subscriber.of("topic", String.class, message -> handled.add(message.payload()));
    }

    @Test
    void messageIsRetriedWithBackoffAndNotOvertaken() {
        List<Long> attemptTimesMillis = new ArrayList<>();
        Instance instance = instances.start(
                "one",
                Subscriber.of("topic", String.class, message -> {
                            handled.add(message.payload() + " " + message.attempt());
                            if (message.payload().equals("first")) {
                                attemptTimesMillis.add(instances.time.now().nanos() / 1_000_000);
                                if (message.attempt() < 5) {
                                    throw new IOException("not yet");
                                }
                            }
                        })
                        .withOptions(OPTIONS));
        instance.publish("topic", "first");
        instance.publish("topic", "second");
        instances.advance(Duration.ofSeconds(2));
        assertThat(handled).containsExactly("first 1", "first 2", "first 3", "first 4", "first 5", "second 1");
        long startMillis = attemptTimesMillis.get(0);
        assertThat(attemptTimesMillis)
                .containsExactly(
                        startMillis, startMillis + 100, startMillis + 300, startMillis + 600, startMillis + 900);
        assertThat(instance.deadLetters).isEmpty();
    }

    @Test
    void failingMessageBecomesDeadLetterAndNextIsHandled() {
        Instance instance = instances.start(
                "one",
                Subscriber.of("topic", String.class, message -> {
                            if (message.payload().equals("bad")) {
                                throw new StackOverflowError("deep");
                            }
                            handled.add(message.payload());
                        })
                        .withOptions(OPTIONS.withAttempts(3)));
        CompletableFuture<MessageId> confirmed = instance.publishWithGuarantee(Guarantee.HANDLED, "topic", "bad");
        instance.publish("topic", "good");
        instances.advance(Duration.ofMillis(299));
        assertThat(confirmed).isNotDone();
        instances.advance(Duration.ofMillis(1));
        assertThat(handled).containsExactly("good");
        assertThat(confirmed).isCompleted();
        assertThat(instance.deadLetters).singleElement().satisfies(letter -> {
            assertThat(letter.subscriber()).isEqualTo("topic");
            assertThat(letter.topic()).isEqualTo("topic");
            assertThat(letter.id()).isEqualTo(new MessageId(instance.self, 1));
            assertThat(letter.payload().bytes()).asString().isEqualTo("bad");
            assertThat(letter.attempts()).isEqualTo(3);
            assertThat(letter.cause()).hasMessage("deep");
        });
    }

    @Test
    void unreadableMessageBecomesDeadLetterImmediately() {
        Instance instance = instances.start(
                "one",
                Subscriber.of("topic", Integer.class, message -> handled.add("a number"))
                        .withName("numbers"),
                recordingSubscriber());
        instance.publish("topic", "a text");
        instances.settle();
        assertThat(handled).containsExactly("a text");
        assertThat(instance.deadLetters).singleElement().satisfies(letter -> {
            assertThat(letter.subscriber()).isEqualTo("numbers");
            assertThat(letter.attempts()).isZero();
        });
    }

    @Test
    void deliveryContinuesIfDeadLetterHandlerFails() {
        List<MessageId> lost = new ArrayList<>();
        Instance instance = instances.create(
                "one",
                builder -> builder.deadLetters(letter -> {
                            throw new NoClassDefFoundError("gone");
                        })
                        .observer(new MessageObserver() {
                            @Override
                            public void deadLetterNotTaken(DeadLetter letter, Throwable failure) {
                                lost.add(letter.id());
                            }
                        }));
        instance.subscribe(Subscriber.of("topic", String.class, message -> {
                    handled.add(message.payload());
                    throw new IOException("never");
                })
                .withOptions(OPTIONS.withAttempts(1)));
        instance.start();
        instances.awaitJoin();
        instance.publish("topic", "first");
        instance.publish("topic", "second");
        instances.settle();
        assertThat(handled).containsExactly("first", "second");
        assertThat(lost).containsExactly(new MessageId(instance.self, 1), new MessageId(instance.self, 2));
    }

    @Test
    void replyFromHandlerIsDeliveredAfterItsCause() {
        Instance requester = instances.start("asks");
        Instance[] responder = new Instance[1];
        responder[0] = instances.start("answers", Subscriber.of("topic", String.class, message -> {
            if (message.payload().equals("3 + 4")) {
                responder[0].publish("topic", "7");
            }
        }));
        Instance observer = instances.start("listens", recordingSubscriber());
        instances.links.extraLoss = (from, to, body) ->
                from.equals(requester.self) && to.equals(observer.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
        requester.publish("topic", "3 + 4");
        instances.advance(Duration.ofMillis(3));
        assertThat(handled).isEmpty();
        assertThat(observer.synchronizer.status().heldBack()).singleElement().satisfies(held -> {
            assertThat(held.id()).isEqualTo(new MessageId(responder[0].self, 1));
            assertThat(held.waitsFor()).isEqualTo(new MessageId(requester.self, 1));
        });
        // The repair request to the sender fails, so the other instance is asked next.
        instances.advance(Duration.ofSeconds(1));
        assertThat(handled).containsExactly("3 + 4", "7");
    }

    @Test
    void closedSubscriptionDoesNotBlockPublishers() {
        Instance instance = instances.start("one");
        Instance other = instances.start("other");
        CrossInstanceSynchronizer.Subscription subscription =
                other.subscribe(Subscriber.of("topic", String.class, message -> {
                            handled.add(message.payload());
                            throw new IOException("never");
                        })
                        .withOptions(OPTIONS.withBackoff(Duration.ofHours(1), Duration.ofHours(1))));
        CompletableFuture<MessageId> first = instance.publishWithGuarantee(Guarantee.HANDLED, "topic", "first");
        CompletableFuture<MessageId> second = instance.publishWithGuarantee(Guarantee.HANDLED, "topic", "second");
        instances.settle();
        assertThat(handled).containsExactly("first");
        assertThat(first).isNotDone();
        subscription.close();
        instances.settle();
        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        instance.publish("topic", "third");
        instances.advance(Duration.ofHours(2));
        assertThat(handled).containsExactly("first");
    }

    @Test
    void duplicateSubscriberNameIsRejected() {
        Instance instance = instances.start("one", recordingSubscriber());
        assertThatThrownBy(() -> instance.subscribe(recordingSubscriber()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"topic\"")
                .hasMessageContaining("Choose a different name");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messagesAreHandledOnceThreadsAreAvailable(boolean isError) {
        AtomicInteger remainingRejections = new AtomicInteger(3);
        Instance instance = instances.create(
                "one",
                builder -> builder.workers(task -> {
                    if (remainingRejections.getAndDecrement() <= 0) {
                        instances.time.at(instances.time.now().nanos(), task);
                    } else if (isError) {
                        throw new OutOfMemoryError("unable to create native thread");
                    } else {
                        throw new RejectedExecutionException("no thread");
                    }
                }));
        instance.subscribe(recordingSubscriber());
        instance.start();
        instances.awaitJoin();
        instance.publish("topic", "first");
        instances.advance(Duration.ofMillis(2_999));
        assertThat(handled).isEmpty();
        instances.advance(Duration.ofMillis(1));
        assertThat(handled).containsExactly("first");
    }
}
