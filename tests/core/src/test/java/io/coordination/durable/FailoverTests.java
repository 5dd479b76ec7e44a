package io.coordination.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The database fails over to a standby that lacks the latest messages. */
@Timeout(60)
@ExtendWith(InlineWorkers.class)
class FailoverTests {

    private final SimulatedShop shop = new SimulatedShop();
    private final List<String> handled = new ArrayList<>();

    @Test
    void messagesOfTheNewPrimaryAreHandled() {
        SimulatedShop.Instance instance = shop.start(
                "a", SimulatedShop.perInstanceSubscriber("screens", message -> handled.add(message.payload())));
        instance.publish(SimulatedShop.orders(10, 1));
        shop.drain();
        handled.clear();

        shop.tables.topic(SimulatedShop.TOPIC).cursors.replaceAll((id, cursor) -> cursor.withPosition(0));
        List<String> orders = SimulatedShop.orders(3, 1);
        instance.publish(orders);
        shop.advance(Duration.ofSeconds(10));

        assertThat(handled).as("no message is skipped").isEqualTo(orders);
    }

    @Tag("mutations")
    @Test
    void mutationIsDetected() {
        new Mutation(
                        "a listener trusts its position in a log that has gone back",
                        ".*no message is skipped.*",
                        Mutant.of(InstanceListener.class, "head < checkedPosition", "false"))
                .assertDetectedBy(this::messagesOfTheNewPrimaryAreHandled);
    }
}
