package io.coordination.jdbc;

import static io.coordination.jdbc.DurableInstances.eventually;
import static io.coordination.jdbc.DurableInstances.oncePerApplicationSubscriber;
import static io.coordination.jdbc.DurableInstances.orders;
import static io.coordination.jdbc.DurableInstances.perInstanceSubscriber;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.causal.Subscriber;
import io.coordination.durable.ListenerBacklog;
import io.coordination.jdbc.DurableInstances.Instance;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;

/**
 * Runs durable topics end to end on each database. {@link JdbcDurableStoreContractTests} covers the SQL, and the
 * simulations cover the behavior.
 */
@Timeout(120)
@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcDurableTopicsTests {

    @RegisterExtension
    final DurableInstances shop;

    JdbcDurableTopicsTests(RealDatabase database) {
        shop = new DurableInstances(database);
    }

    @Test
    void listenersHandleEachMessageAndItsRedeliveredDeadLetter() {
        List<String> orders = orders(40, 5);
        String rejectedOrder = orders.get(39);
        AtomicBoolean hasAddress = new AtomicBoolean();
        List<String> shipped = new CopyOnWriteArrayList<>();
        Subscriber<String> shipping = oncePerApplicationSubscriber("shipping", message -> {
            shop.ship(message.payload());
            if (message.payload().equals(rejectedOrder) && !hasAddress.get()) {
                throw new IOException("The order has no address.");
            }
            shipped.add(message.payload());
        });
        List<String> mailedByA = new CopyOnWriteArrayList<>();
        List<String> mailedByB = new CopyOnWriteArrayList<>();
        Instance a = shop.start("a", shipping, perInstanceSubscriber("mails", mail -> mailedByA.add(mail.payload())));
        Instance b = shop.start("b", shipping, perInstanceSubscriber("mails", mail -> mailedByB.add(mail.payload())));

        shop.publishOrders(a, orders);
        eventually(() -> assertThat(b.listeners().backlogs())
                .extracting(ListenerBacklog::messages, ListenerBacklog::deadLetters)
                .containsExactly(tuple(0L, 0L), tuple(0L, 1L)));
        hasAddress.set(true);
        assertThat(b.listeners()
                        .redeliver(b.listeners().deadLetters(null, 1).get(0).id()))
                .isTrue();

        shop.awaitEmptyTables();
        assertThat(shop.queryShipments()).containsExactlyInAnyOrderElementsOf(orders);
        assertThat(groupByKey(shipped)).isEqualTo(groupByKey(orders));
        assertThat(List.of(mailedByA, mailedByB)).containsOnly(orders);
    }

    private static Map<String, List<String>> groupByKey(List<String> orders) {
        return orders.stream().collect(Collectors.groupingBy(order -> order.substring(0, order.indexOf(' '))));
    }
}
