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

    private final Instances all = new Instances();
    private final List<String> handled = new ArrayList<>();

    private Subscriber<String> reader() {
        return Subscriber.of("topic", String.class, message -> handled.add(message.payload()));
    }

    @Test
    void aMessageIsTriedAgainAfterLongerAndLongerPausesAndNothingOvertakesIt() {
        List<Long> millis = new ArrayList<>();
        Instance one = all.start(
                "one",
                Subscriber.of("topic", String.class, message -> {
                            handled.add(message.payload() + " " + message.attempt());
                            if (message.payload().equals("first")) {
                                millis.add(all.time.now().nanos() / 1_000_000);
                                if (message.attempt() < 5) {
                                    throw new IOException("not yet");
                                }
                            }
                        })
                        .withOptions(OPTIONS));
        one.publish("topic", "first");
        one.publish("topic", "second");
        all.pass(Duration.ofSeconds(2));
        assertThat(handled).containsExactly("first 1", "first 2", "first 3", "first 4", "first 5", "second 1");
        long begun = millis.get(0);
        assertThat(millis).containsExactly(begun, begun + 100, begun + 300, begun + 600, begun + 900);
        assertThat(one.deadLetters).isEmpty();
    }

    @Test
    void aMessageThatKeepsFailingIsADeadLetterAndTheNextOneIsHandled() {
        Instance one = all.start(
                "one",
                Subscriber.of("topic", String.class, message -> {
                            if (message.payload().equals("bad")) {
                                throw new StackOverflowError("deep");
                            }
                            handled.add(message.payload());
                        })
                        .withOptions(OPTIONS.withAttempts(3)));
        CompletableFuture<MessageId> confirmed = one.publishUntil(Guarantee.HANDLED, "topic", "bad");
        one.publish("topic", "good");
        all.pass(Duration.ofMillis(299));
        assertThat(confirmed).isNotDone();
        all.pass(Duration.ofMillis(1));
        assertThat(handled).containsExactly("good");
        assertThat(confirmed).isCompleted();
        assertThat(one.deadLetters).singleElement().satisfies(letter -> {
            assertThat(letter.subscriber()).isEqualTo("topic");
            assertThat(letter.topic()).isEqualTo("topic");
            assertThat(letter.id()).isEqualTo(new MessageId(one.self, 1));
            assertThat(letter.payload().bytes()).asString().isEqualTo("bad");
            assertThat(letter.attempts()).isEqualTo(3);
            assertThat(letter.cause()).hasMessage("deep");
        });
    }

    @Test
    void whatCannotBeReadIsADeadLetterAtOnce() {
        Instance one = all.start(
                "one",
                Subscriber.of("topic", Integer.class, message -> handled.add("a number"))
                        .withName("numbers"),
                reader());
        one.publish("topic", "a text");
        all.settle();
        assertThat(handled).containsExactly("a text");
        assertThat(one.deadLetters).singleElement().satisfies(letter -> {
            assertThat(letter.subscriber()).isEqualTo("numbers");
            assertThat(letter.attempts()).isZero();
        });
    }

    @Test
    void theNextMessageComesEvenIfWhatTakesDeadLettersFails() {
        List<MessageId> lost = new ArrayList<>();
        Instance one = all.create(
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
        one.subscribe(Subscriber.of("topic", String.class, message -> {
                    handled.add(message.payload());
                    throw new IOException("never");
                })
                .withOptions(OPTIONS.withAttempts(1)));
        one.start();
        all.awaitPart();
        one.publish("topic", "first");
        one.publish("topic", "second");
        all.settle();
        assertThat(handled).containsExactly("first", "second");
        assertThat(lost).containsExactly(new MessageId(one.self, 1), new MessageId(one.self, 2));
    }

    @Test
    void whatAHandlerPublishesComesAfterWhatItWasGiven() {
        Instance asks = all.start("asks");
        Instance[] answers = new Instance[1];
        answers[0] = all.start("answers", Subscriber.of("topic", String.class, message -> {
            if (message.payload().equals("3 + 4")) {
                answers[0].publish("topic", "7");
            }
        }));
        Instance listens = all.start("listens", reader());
        all.links.losing = (from, to, body) ->
                from.equals(asks.self) && to.equals(listens.self) && body.bytes()[0] == SyncWriter.PUBLISHED;
        asks.publish("topic", "3 + 4");
        all.pass(Duration.ofMillis(3));
        assertThat(handled).isEmpty();
        assertThat(listens.synchronizer.status().heldBack()).singleElement().satisfies(held -> {
            assertThat(held.id()).isEqualTo(new MessageId(answers[0].self, 1));
            assertThat(held.waitsFor()).isEqualTo(new MessageId(asks.self, 1));
        });
        // The repair request to the sender fails, so the other instance is asked next.
        all.pass(Duration.ofSeconds(1));
        assertThat(handled).containsExactly("3 + 4", "7");
    }

    @Test
    void nobodyWaitsForASubscriberThatHasGone() {
        Instance one = all.start("one");
        Instance other = all.start("other");
        CrossInstanceSynchronizer.Subscription subscription =
                other.subscribe(Subscriber.of("topic", String.class, message -> {
                            handled.add(message.payload());
                            throw new IOException("never");
                        })
                        .withOptions(OPTIONS.withBackoff(Duration.ofHours(1), Duration.ofHours(1))));
        CompletableFuture<MessageId> first = one.publishUntil(Guarantee.HANDLED, "topic", "first");
        CompletableFuture<MessageId> second = one.publishUntil(Guarantee.HANDLED, "topic", "second");
        all.settle();
        assertThat(handled).containsExactly("first");
        assertThat(first).isNotDone();
        subscription.close();
        all.settle();
        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        one.publish("topic", "third");
        all.pass(Duration.ofHours(2));
        assertThat(handled).containsExactly("first");
    }

    @Test
    void twoSubscribersOfOneNameAreRefused() {
        Instance one = all.start("one", reader());
        assertThatThrownBy(() -> one.subscribe(reader()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"topic\"")
                .hasMessageContaining("Choose a different name");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messagesAreHandledOnceThereAreThreadsAgain(boolean isError) {
        AtomicInteger refusals = new AtomicInteger(3);
        Instance one = all.create(
                "one",
                builder -> builder.workers(task -> {
                    if (refusals.getAndDecrement() <= 0) {
                        all.time.at(all.time.now().nanos(), task);
                    } else if (isError) {
                        throw new OutOfMemoryError("unable to create native thread");
                    } else {
                        throw new RejectedExecutionException("no thread");
                    }
                }));
        one.subscribe(reader());
        one.start();
        all.awaitPart();
        one.publish("topic", "first");
        all.pass(Duration.ofMillis(2_999));
        assertThat(handled).isEmpty();
        all.pass(Duration.ofMillis(1));
        assertThat(handled).containsExactly("first");
    }
}
