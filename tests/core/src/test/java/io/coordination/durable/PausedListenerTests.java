package io.coordination.durable;

import static io.coordination.durable.SimulatedShop.oncePerApplicationSubscriber;
import static io.coordination.durable.SimulatedShop.orders;
import static io.coordination.durable.SimulatedShop.perInstanceSubscriber;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Pause;
import io.coordination.causal.MessageHandler;
import io.coordination.durable.SimulatedShop.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@ExtendWith(InlineWorkers.class)
class PausedListenerTests {

    private final SimulatedShop shop = new SimulatedShop();
    private final List<String> handled = new ArrayList<>();

    private Instance start(String node, boolean isOncePerApplication) {
        MessageHandler<String> handler = message -> handled.add(message.payload());
        return shop.start(
                node,
                isOncePerApplication
                        ? oncePerApplicationSubscriber("shipping", handler)
                        : perInstanceSubscriber("shipping", handler));
    }

    /** Pauses as {@link DurableListeners#pause} does, but waits in virtual time. */
    private void pause(Instance instance) {
        instance.topics.pauses.pause("shipping", "alice");
        shop.advance(RecentProgress.MAX_AGE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pauseOutlivesAllInstancesAndKeepsBacklog(boolean isOncePerApplication) {
        Instance first = start("a", isOncePerApplication);
        Instance second = start("b", isOncePerApplication);
        pause(first);
        List<String> orders = orders(30, 1);
        second.publish(orders);
        shop.advance(Duration.ofSeconds(5));
        first.stop();
        second.stop();
        Instance third = start("c", isOncePerApplication);
        shop.advance(SimulatedShop.RETENTION.multipliedBy(2));

        assertThat(handled).isEmpty();
        ListenerBacklog backlog = third.topics.listeners().backlogs().get(0);
        assertThat(backlog.messages()).isEqualTo(30);
        assertThat(backlog.pause()).extracting(Pause::by, Pause::isIgnored).containsExactly("alice", false);

        third.topics.listeners().resume("shipping");
        shop.drain();
        assertThat(handled).isEqualTo(orders);
    }

    @Test
    void callThatWasDispatchedBeforePauseDoesNotBegin() {
        Instance operator = shop.start("operator");
        Instance worker = start("worker", true);
        worker.publish("k 1");
        worker.pause();
        pause(operator);

        worker.resume();
        shop.advance(Duration.ofSeconds(30));

        assertThat(handled).as("no call begins in a pause").isEmpty();
        assertThat(operator.backlogs()).containsEntry("shipping", 1L);
        assertThat(shop.deadLetters).isEmpty();
    }

    @Tag("mutations")
    @Test
    void mutationIsDetected() {
        new Mutation(
                        "a call relies on an old snapshot of the pauses",
                        ".*no call begins in a pause.*",
                        Mutant.of(RecentProgress.class, "< MAX_AGE.toNanos()", "< Long.MAX_VALUE"))
                .assertDetectedBy(this::callThatWasDispatchedBeforePauseDoesNotBegin);
    }

    /** Release 0.6 refuses to pause a listener that runs on an instance without this cursor. */
    @Test
    void instanceShowsThatItObeysPauses() {
        start("a", true);

        assertThat(shop.tables.store.cursors().queryProgress("", List.of()))
                .flatMap(TopicProgress::cursors)
                .filteredOn(cursor -> cursor.kind() == Cursor.Kind.PAUSABLE)
                .extracting(Cursor::node)
                .containsExactly("a");
    }

    @Test
    void unknownListenerIsRefused() {
        Instance instance = start("a", true);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> instance.topics.listeners().resume("shiping"))
                .withMessageContaining("a listener \"shiping\"");
    }
}
