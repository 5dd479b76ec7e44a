package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.Instances.Instance;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests handlers that exceed their timeout. The handlers run on real threads, while the test controls virtual time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HandlerTimeoutTests {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final SubscriberOptions OPTIONS =
            SubscriberOptions.defaults().withTimeout(SECOND).withBackoff(SECOND, SECOND);

    private final Instances cluster = new Instances();
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final CountDownLatch handlerEntered = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private final CountDownLatch handlerRelease = new CountDownLatch(1);

    @AfterEach
    void close() {
        handlerRelease.countDown();
        executor.shutdownNow();
    }

    private Instance start(MessageHandler<String> handler) {
        Instance instance = cluster.create("one", builder -> builder.workers(executor));
        instance.subscribe(Subscriber.of("topic", String.class, handler).withOptions(OPTIONS));
        instance.start();
        cluster.awaitJoin();
        return instance;
    }

    @Test
    void timedOutHandlerIsInterruptedAndRetried() throws InterruptedException {
        Instance instance = start(message -> {
            log.add(message.payload() + " " + message.attempt());
            if (message.attempt() == 1) {
                handlerEntered.countDown();
                new CountDownLatch(1).await();
            }
        });
        CompletableFuture<MessageId> confirmed = instance.publishWithGuarantee(Guarantee.HANDLED, "topic", "first");
        handlerEntered.await();
        cluster.advance(SECOND.minusNanos(1));
        assertThat(confirmed).isNotDone();
        while (!confirmed.isDone()) {
            cluster.advance(Duration.ofMillis(1));
        }
        assertThat(log).containsExactly("first 1", "first 2");
    }

    @Test
    void nextMessageWaitsForTimedOutHandler() throws Exception {
        Instance instance = start(message -> {
            if (message.payload().equals("first")) {
                handlerEntered.countDown();
                blockUntilReleased();
            }
            log.add(message.payload() + (Thread.currentThread().isInterrupted() ? ", interrupted" : ""));
        });
        instance.publish("topic", "first");
        CompletableFuture<MessageId> confirmed = instance.publishWithGuarantee(Guarantee.HANDLED, "topic", "second");
        handlerEntered.await();
        cluster.advance(SECOND);
        interrupted.await();
        cluster.advance(Duration.ofSeconds(20));
        assertThat(log).isEmpty();
        assertThat(instance.synchronizer.status().subscribers()).singleElement().satisfies(subscriber -> {
            assertThat(subscriber.running()).isEqualTo(1);
            assertThat(subscriber.waiting()).isEqualTo(1);
        });
        handlerRelease.countDown();
        confirmed.get();
        assertThat(log).containsExactly("first", "second");
    }

    @Test
    void earlierMessagesAreReportedWhileAHandlerBlocks() throws InterruptedException {
        CountDownLatch allPublished = new CountDownLatch(1);
        Instance instance = start(message -> {
            if (message.payload().equals("gate")) {
                allPublished.await();
            } else if (message.payload().equals("slow")) {
                handlerEntered.countDown();
                blockUntilReleased();
            }
        });
        instance.publish("topic", "gate");
        instance.publish("topic", "quick");
        instance.publish("topic", "slow");
        allPublished.countDown();
        handlerEntered.await();
        cluster.advance(Duration.ofMillis(20));
        assertThat(instance.synchronizer.status().unhandledMessages()).isEqualTo(1);
    }

    @Test
    void closeInterruptsTheHandlerAndStopsDelivery() throws InterruptedException {
        Instance instance = start(message -> {
            log.add(message.payload());
            handlerEntered.countDown();
            blockUntilReleased();
        });
        instance.publish("topic", "first");
        instance.publish("topic", "second");
        handlerEntered.await();
        instance.synchronizer.close();
        interrupted.await();
        handlerRelease.countDown();
        executor.shutdown();
        while (!executor.isTerminated()) {
            cluster.advance(SECOND);
        }
        assertThat(log).containsExactly("first");
    }

    @Test
    void finishWaitsForTheHandlerAndAppliesItsTimeout() throws Exception {
        Instance instance = start(message -> {
            log.add(message.payload());
            handlerEntered.countDown();
            blockUntilReleased();
            log.add("ended");
        });
        instance.publish("topic", "first");
        instance.publish("topic", "second");
        handlerEntered.await();
        CompletableFuture<?> finished = instance.synchronizer.finish().toCompletableFuture();
        instance.publish("topic", "third");
        assertThat(finished).isNotDone();
        cluster.advance(SECOND);
        interrupted.await();
        handlerRelease.countDown();

        finished.get();
        assertThat(log).containsExactly("first", "ended");
    }

    private void blockUntilReleased() {
        while (true) {
            try {
                handlerRelease.await();
                return;
            } catch (InterruptedException interruption) {
                interrupted.countDown();
            }
        }
    }
}
