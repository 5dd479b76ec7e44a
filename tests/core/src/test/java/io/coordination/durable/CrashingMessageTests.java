package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.oncePerApplicationSubscriber;
import static io.coordination.durable.SimulatedShop.perInstanceSubscriber;
import static io.coordination.durable.SimulatedShop.withAttempts;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.Subscriber;
import io.coordination.durable.SimulatedShop.Instance;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message ends each process that runs it. */
@Timeout(60)
@ExtendWith(InlineWorkers.class)
class CrashingMessageTests {

    private final SimulatedShop shop = new SimulatedShop();
    private final Set<String> handled = new TreeSet<>();
    private final Map<String, Instance> running = new HashMap<>();
    private int crashes;

    @ParameterizedTest(name = "once per application: {0}, stable node id: {1}, {2} attempts")
    @CsvSource({
        "true, false, 2, 2",
        "true, true, 35, 3",
        "false, false, 2, 2",
        "false, true, 5, 3",
        "false, false, 1, 2"
    })
    void onlyGuiltyMessageBecomesDeadLetter(
            boolean isOncePerApplication, boolean isStable, int attempts, int expectedCrashes) {
        start("worker", isOncePerApplication, attempts).stop();
        shop.start("web").publish(List.of("a 1", "b crash", "c 2", "b 3"));

        for (int starts = 0; starts < 6 && shop.deadLetters.isEmpty(); starts++) {
            start(isStable ? "worker" : "worker-" + starts, isOncePerApplication, attempts);
            shop.advance(Duration.ofSeconds(15));
        }

        assertThat(crashes).isEqualTo(expectedCrashes);
        assertThat(handled).containsExactly("a 1", "b 3", "c 2");
        assertThat(shop.deadLetters).singleElement().satisfies(letter -> {
            assertThat(letter.attempts()).isEqualTo(expectedCrashes);
            assertThat(letter.cause()).hasMessageContaining("have stopped responding");
        });
    }

    @ParameterizedTest(name = "its owner is paused meanwhile: {0}, and stops later: {1}")
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void markThatOutlastsAnOutageNeitherBlocksNorBlamesItsMessage(boolean isOwnerPaused, boolean doesOwnerStop) {
        start("worker", false, 2).stop();
        shop.start("web").publish("b crash");
        start("worker", false, 2);
        shop.advance(Duration.ofSeconds(15));
        Instance owner = shop.start("other", withAttempts(2, perInstanceSubscriber("reports", _ -> {
            shop.isFailing = "runExclusively"::equals;
        })));
        shop.advance(Duration.ofSeconds(1));
        if (isOwnerPaused) {
            shop.await(owner.topics.pause());
            shop.advance(Duration.ofSeconds(1));
        }
        shop.isFailing = _ -> false;
        owner.topics.resume();
        shop.advance(Duration.ofSeconds(1));
        if (doesOwnerStop) {
            owner.stop();
        }

        shop.start(
                "worker", withAttempts(2, perInstanceSubscriber("reports", message -> handled.add(message.payload()))));
        shop.drain();

        assertThat(crashes).isOne();
        assertThat(handled).containsExactly("b crash");
    }

    @Tag("mutations")
    @Test
    void mutationIsDetected() {
        Mutant mutant = Mutant.of(BacklogCrashes.class, "retry.run();", "");
        new Mutation("a mark is removed only at the first try", ".*must hold in time.*", mutant)
                .assertDetectedBy(() -> markThatOutlastsAnOutageNeitherBlocksNorBlamesItsMessage(false, false));
    }

    private Instance start(String node, boolean isOncePerApplication, int attempts) {
        MessageHandler<String> handler = message -> {
            if (message.payload().endsWith("crash")) {
                crashes++;
                running.get(node).crash();
            }
            handled.add(message.payload());
        };
        Subscriber<String> subscriber = isOncePerApplication
                ? oncePerApplicationSubscriber("reports", handler)
                : perInstanceSubscriber("reports", handler);
        running.put(node, shop.start(node, withAttempts(attempts, subscriber)));
        return running.get(node);
    }
}
