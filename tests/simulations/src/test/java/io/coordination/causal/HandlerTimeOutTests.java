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
class HandlerTimeOutTests {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final SubscriberOptions OPTIONS =
            SubscriberOptions.defaults().withTimeout(SECOND).withBackoff(SECOND, SECOND);

    private final Instances all = new Instances();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final CountDownLatch inside = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private final CountDownLatch leave = new CountDownLatch(1);

    @AfterEach
    void close() {
        leave.countDown();
        threads.shutdownNow();
    }

    private Instance start(MessageHandler<String> handler) {
        Instance one = all.create("one", builder -> builder.workers(threads));
        one.subscribe(Subscriber.of("topic", String.class, handler).withOptions(OPTIONS));
        one.start();
        all.awaitPart();
        return one;
    }

    @Test
    void isInterruptedAndTriedAgain() throws InterruptedException {
        Instance one = start(message -> {
            log.add(message.payload() + " " + message.attempt());
            if (message.attempt() == 1) {
                inside.countDown();
                new CountDownLatch(1).await();
            }
        });
        CompletableFuture<MessageId> confirmed = one.publishUntil(Guarantee.HANDLED, "topic", "first");
        inside.await();
        all.pass(SECOND.minusNanos(1));
        assertThat(confirmed).isNotDone();
        while (!confirmed.isDone()) {
            all.pass(Duration.ofMillis(1));
        }
        assertThat(log).containsExactly("first 1", "first 2");
    }

    @Test
    void nothingFollowsUntilItHasReturnedAndItsInterruptIsItsOwn() throws Exception {
        Instance one = start(message -> {
            if (message.payload().equals("first")) {
                inside.countDown();
                stay();
            }
            log.add(message.payload() + (Thread.currentThread().isInterrupted() ? ", interrupted" : ""));
        });
        one.publish("topic", "first");
        CompletableFuture<MessageId> confirmed = one.publishUntil(Guarantee.HANDLED, "topic", "second");
        inside.await();
        all.pass(SECOND);
        interrupted.await();
        all.pass(Duration.ofSeconds(20));
        assertThat(log).isEmpty();
        assertThat(one.synchronizer.status().subscribers()).singleElement().satisfies(subscriber -> {
            assertThat(subscriber.running()).isEqualTo(1);
            assertThat(subscriber.waiting()).isEqualTo(1);
        });
        leave.countDown();
        confirmed.get();
        assertThat(log).containsExactly("first", "second");
    }

    @Test
    void whatWasHandledBeforeItIsReportedMeanwhile() throws InterruptedException {
        CountDownLatch allPublished = new CountDownLatch(1);
        Instance one = start(message -> {
            if (message.payload().equals("gate")) {
                allPublished.await();
            } else if (message.payload().equals("slow")) {
                inside.countDown();
                stay();
            }
        });
        one.publish("topic", "gate");
        one.publish("topic", "quick");
        one.publish("topic", "slow");
        allPublished.countDown();
        inside.await();
        all.pass(Duration.ofMillis(20));
        assertThat(one.synchronizer.status().unhandledMessages()).isEqualTo(1);
    }

    @Test
    void isInterruptedWhenTheProcessGoesAndNothingFollows() throws InterruptedException {
        Instance one = start(message -> {
            log.add(message.payload());
            inside.countDown();
            stay();
        });
        one.publish("topic", "first");
        one.publish("topic", "second");
        inside.await();
        one.synchronizer.close();
        interrupted.await();
        leave.countDown();
        threads.shutdown();
        while (!threads.isTerminated()) {
            all.pass(SECOND);
        }
        assertThat(log).containsExactly("first");
    }

    @Test
    void endsItsMessageWhenTheProcessFinishesAndIsStillInterruptedIfThatTakesTooLong() throws Exception {
        Instance one = start(message -> {
            log.add(message.payload());
            inside.countDown();
            stay();
            log.add("ended");
        });
        one.publish("topic", "first");
        one.publish("topic", "second");
        inside.await();
        CompletableFuture<?> finished = one.synchronizer.finish().toCompletableFuture();
        one.publish("topic", "third");
        assertThat(finished).isNotDone();
        all.pass(SECOND);
        interrupted.await();
        leave.countDown();

        finished.get();
        assertThat(log).containsExactly("first", "ended");
    }

    private void stay() {
        while (true) {
            try {
                leave.await();
                return;
            } catch (InterruptedException stop) {
                interrupted.countDown();
            }
        }
    }
}
