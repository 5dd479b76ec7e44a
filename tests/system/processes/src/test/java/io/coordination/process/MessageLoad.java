package io.coordination.process;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.PublishOptions;
import io.coordination.process.Line.Kind;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * Periodically publishes a message to all instances, and reports to the parent process what it publishes and receives,
 * in order.
 */
class MessageLoad {

    private static final Logger log = LoggerFactory.getLogger(MessageLoad.class);

    private final CrossInstanceSynchronizer synchronizer;
    private final Reporter reporter;
    private final String writer;
    private final Random random;
    private final int maxPauseMillis;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread publisher = new Thread(this::publishUntilStopped, "talker");

    MessageLoad(
            CrossInstanceSynchronizer synchronizer, Reporter reporter, String writer, long seed, int maxPauseMillis) {
        this.synchronizer = synchronizer;
        this.reporter = reporter;
        this.writer = writer;
        this.random = new Random(seed);
        this.maxPauseMillis = maxPauseMillis;
    }

    /**
     * Reports a received message. Any message that is published afterwards, here or on another instance, is causally
     * after this one.
     */
    @CausalListener("talk")
    void onMessage(String message) {
        reporter.report(Kind.RECEIVED, message);
    }

    @EventListener
    void onApplicationReady(ApplicationReadyEvent ready) {
        publisher.setDaemon(true);
        publisher.start();
    }

    /**
     * Stops publishing and waits for the publisher thread, so that each announced message is either published or
     * reported as refused.
     */
    @EventListener
    void onContextClosed(ContextClosedEvent closed) throws InterruptedException {
        stopped.countDown();
        publisher.join();
    }

    private void publishUntilStopped() {
        try {
            for (int number = 1; !stopped.await(random.nextInt(maxPauseMillis), TimeUnit.MILLISECONDS); number++) {
                publish(writer + ":" + number);
            }
        } catch (InterruptedException | RuntimeException failure) {
            reporter.report(Kind.BROKEN, "talk: " + failure);
        }
    }

    private void publish(String message) {
        // Report the message before any instance can receive it
        reporter.report(Kind.PUBLISHING, message);
        try {
            Object unused = synchronizer.publish(
                    "talk", message, PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
        } catch (MessageRefusedException refused) {
            log.info("The message {} was refused: {}", message, refused.reason());
            reporter.report(Kind.PUBLISH_REFUSED, message);
        }
    }
}
