package io.coordination.spring.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Pause;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.durable.DurableListeners;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
class ListenerPauseTests {

    static class Shipping {

        private final List<String> shipped = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", name = "shipping", oncePerApplication = true)
        public void ship(String order) {
            shipped.add(order);
        }

        @CausalListener(topic = "sales", name = "audit", oncePerApplication = true)
        public void audit(String order) {}
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void pauseIsStoredForLaterInstances(Server server) {
        DataSource database = server.createDatabase();
        try (Shop first = Shop.start(database, Access.JDBC, List.of(Shipping.class))) {
            first.bean(DurableListeners.class).pause("shipping", "Zoë'; --");
        }

        try (Shop second = Shop.start(database, Access.JDBC, List.of(Shipping.class))) {
            DurableListeners listeners = second.bean(DurableListeners.class);
            second.bean(CrossInstanceSynchronizer.class)
                    .publish("sales", "order")
                    .toCompletableFuture()
                    .join();
            Shop.await(() -> listeners.backlogs().get(0).messages() == 0);
            assertThat(listeners.backlogs().get(1).pause())
                    .extracting(Pause::by, Pause::isIgnored)
                    .containsExactly("Zoë'; --", false);
            assertThat(second.bean(Shipping.class).shipped).isEmpty();
            // Released instances expect pauses in another scope
            assertThat(second.outside.queryForList(
                            "select kind from coordination_outbox_cursor where scope_id ="
                                    + " (select scope_id from coordination_outbox_cursor where kind = 'HEAD')",
                            String.class))
                    .containsOnly("HEAD", "START", "ONCE", "WORKER");

            listeners.resume("shipping");

            Shop.await(() -> second.bean(Shipping.class).shipped.equals(List.of("order")));
        }
    }
}
