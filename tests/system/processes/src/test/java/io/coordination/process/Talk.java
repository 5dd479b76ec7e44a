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
class Talk {

    private static final Logger log = LoggerFactory.getLogger(Talk.class);

    private final CrossInstanceSynchronizer messages;
    private final Voice voice;
    private final String writer;
    private final Random random;
    private final int longestPauseMillis;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread talker = new Thread(this::talk, "talker");

    Talk(CrossInstanceSynchronizer messages, Voice voice, String writer, long seed, int longestPauseMillis) {
        this.messages = messages;
        this.voice = voice;
        this.writer = writer;
        this.random = new Random(seed);
        this.longestPauseMillis = longestPauseMillis;
    }

    /** Any message that is published afterwards, here or on another instance, is causally after this one. */
    @CausalListener("talk")
    void hear(String word) {
        voice.say(Kind.HEARD, word);
    }

    @EventListener
    void begin(ApplicationReadyEvent ready) {
        talker.setDaemon(true);
        talker.start();
    }

    /** Waits for the last message, so that each announced one is published or reported as refused. */
    @EventListener
    void end(ContextClosedEvent closed) throws InterruptedException {
        stopped.countDown();
        talker.join();
    }

    private void talk() {
        try {
            for (int number = 1; !stopped.await(random.nextInt(longestPauseMillis), TimeUnit.MILLISECONDS); number++) {
                say(writer + ":" + number);
            }
        } catch (InterruptedException | RuntimeException broken) {
            voice.say(Kind.BROKEN, "talk: " + broken);
        }
    }

    private void say(String word) {
        // Report the message before any instance can receive it
        voice.say(Kind.SAID, word);
        try {
            Object unused =
                    messages.publish("talk", word, PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
        } catch (MessageRefusedException refused) {
            log.info("The message {} was refused: {}", word, refused.reason());
            voice.say(Kind.UNSAID, word);
        }
    }
}
