package io.coordination.support.contract;

import static io.coordination.support.contract.SalesTopic.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.durable.Cursor;
import io.coordination.durable.DurableStore;
import io.coordination.durable.TopicProgress;
import io.coordination.durable.internal.ListenerTypes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link ListenerTypes} must pass. */
@Timeout(120)
public abstract class ListenerTypesContract {

    private final DurableStore store;
    private final ListenerTypes types;

    protected ListenerTypesContract(DurableStoreUnderTest database) {
        this.store = database.store();
        this.types = store.types();
    }

    @Test
    void typesOfAllVersionsAreKeptUntilTheirListenerIsRemoved() {
        types.add(TOPIC, Map.of("shipping", Set.of("Placed"), "mails", Set.of("Placed", "Größe[]")));
        types.add(TOPIC, Map.of("shipping", Set.of("Placed", "OrderPlaced")));
        types.add("prices", Map.of("shipping", Set.of("Price")));
        assertThat(types.read(TOPIC))
                .isEqualTo(Map.of("shipping", Set.of("Placed", "OrderPlaced"), "mails", Set.of("Placed", "Größe[]")));

        types.remove(TOPIC, "shipping");

        assertThat(types.read(TOPIC)).containsOnlyKeys("mails");
        assertThat(types.read("prices")).containsOnlyKeys("shipping");
    }

    @Test
    void concurrentInstancesAddTheSameType() {
        IntFunction<Boolean> add = round -> {
            types.add(TOPIC, Map.of("shipping", Set.of("Type" + round)));
            return true;
        };

        assertThat(OtherThreads.race(3, add, add)).hasSize(6);

        assertThat(types.read(TOPIC).get("shipping")).hasSize(3);
    }

    @Test
    void typesAreNotCursors() {
        types.add(TOPIC, Map.of("shipping", Set.of("Placed")));

        assertThat(store.cursors().queryProgress("", List.of()))
                .flatMap(TopicProgress::cursors)
                .extracting(Cursor::listener)
                .doesNotContain("shipping");
    }
}
