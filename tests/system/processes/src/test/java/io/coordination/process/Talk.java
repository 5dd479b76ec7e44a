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
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/** Says something to all instances now and then, and tells whoever started it what it says and hears, in that order. */
class Talk {

    private static final int LONGEST_PAUSE = 200;

    private final CrossInstanceSynchronizer messages;
    private final Voice voice;
    private final String writer;
    private final Random random;
    private final CountDownLatch stopped = new CountDownLatch(1);

    Talk(CrossInstanceSynchronizer messages, Voice voice, String writer, long seed) {
        this.messages = messages;
        this.voice = voice;
        this.writer = writer;
        this.random = new Random(seed);
    }

    /** What is said afterwards, here or elsewhere, comes after this. */
    @CausalListener("talk")
    void hear(String word) {
        voice.say(Kind.HEARD, word);
    }

    @EventListener
    void begin(ApplicationReadyEvent ready) {
        Thread talker = new Thread(this::talk, "talker");
        talker.setDaemon(true);
        talker.start();
    }

    @EventListener
    void end(ContextClosedEvent closed) {
        stopped.countDown();
    }

    private void talk() {
        try {
            for (int word = 1; !stopped.await(random.nextInt(LONGEST_PAUSE), TimeUnit.MILLISECONDS); word++) {
                say(writer + ":" + word);
            }
        } catch (InterruptedException | RuntimeException broken) {
            voice.say(Kind.BROKEN, "talk: " + broken);
        }
    }

    private void say(String word) {
        // Before it can be heard anywhere
        voice.say(Kind.SAID, word);
        try {
            Object unused =
                    messages.publish("talk", word, PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
        } catch (MessageRefusedException refused) {
            voice.say(Kind.UNSAID, word);
        }
    }
}
