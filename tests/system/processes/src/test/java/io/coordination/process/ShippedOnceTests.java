package io.coordination.process;

import static io.coordination.process.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that each order is shipped exactly once while processes are paused, killed, replaced and scaled to zero, and
 * the database restarts. Its timer must either fire once or be cancelled.
 */
@EnabledOnOs(OS.LINUX)
class ShippedOnceTests {

    private static final int MIN_NEW_ROWS = 30;

    private static final List<String> SETTINGS = List.of(
            "--coordination.messages.topics." + OrderingInstance.TOPIC + ".publish=durable",
            "--coordination.messages.topics." + OrderingInstance.EXPIRY + ".publish=durable",
            // The log is retained this long for a killed process
            "--coordination.messages.patience=5s",
            "--coordination.jdbc.initialize-schema=always",
            "--coordination.peers.address=localhost");

    /** Shipments have no unique key, so that duplicates are visible. */
    private static final String TABLES = """
            create table shop as select true as open;
            create table customer as select id, 0 as sequence from generate_series(1, 20) id;
            create table orders (id bigint generated always as identity, customer int, sequence int, node text, at timestamptz default clock_timestamp());
            create index on orders (customer, node);
            create table shipment (id bigint generated always as identity, order_id bigint, node text);
            create table audit (order_id bigint);
            create table outcome (order_id bigint, paid boolean, at timestamptz default clock_timestamp());
            create table held (order_id bigint)
            """;

    @Test
    @Timeout(300)
    void committedOrdersAreShippedOnceInKeyOrder(@TempDir Path data) throws Exception {
        RestartablePostgres postgres = new RestartablePostgres(data);
        try (Applications shop = new Applications("shipped-once", postgres::start, SETTINGS)) {
            shop.jdbc.execute(TABLES);
            shop.start(ShippingInstance.class, "a", "b");
            awaitProgress(shop, "a", "b");
            await(
                    "both processes have published for each customer",
                    () -> shop.queryLong("select count(distinct (customer, node)) from orders")
                            == 2 * shop.queryLong("select count(*) from customer"));

            blockShipmentBeforeCommit(shop, "a");
            shop.signal("a", "STOP");
            shop.start(ShippingInstance.class, "c");
            await(
                    "another process ships the order of the paused process",
                    () -> shop.queryLong("select count(*) from shipment join held using (order_id)") > 0);
            shop.signal("a", "CONT");
            shop.sendLine("a");
            awaitProgress(shop, "a", "c");

            blockShipmentBeforeCommit(shop, "b");
            shop.kill("b");
            shop.start(OrderingInstance.class, "job");
            postgres.restart();
            awaitProgress(shop, "a", "c");

            shop.stop("a");
            awaitProgress(shop, "c");
            shop.stop("c");
            shop.awaitRows("orders", 5 * MIN_NEW_ROWS, "job");
            shop.stop("job");
            assertThat(countUnhandledOrders(shop, "shipment")).isGreaterThanOrEqualTo(5 * MIN_NEW_ROWS);

            shop.start(ShippingInstance.class, "d");
            awaitProgress(shop, "d");
            shop.jdbc.update("update shop set open = false");
            await("all orders are shipped", () -> countUnhandledOrders(shop, "shipment") == 0);
            await("all orders are audited", () -> countUnhandledOrders(shop, "audit") == 0);
            await("all orders are paid or expired", () -> countUnhandledOrders(shop, "outcome") == 0);
            for (String suffix : List.of("", "_timer", "_log", "_delivery", "_key", "_dead_letter")) {
                String name = "coordination_outbox" + suffix;
                await(name + " is empty", () -> shop.queryLong("select count(*) from " + name) == 0);
            }
            shop.killAll();

            assertShippedOnceAndInOrder(shop);
            assertPaidOrExpiredOnce(shop);
        }
    }

    private static void awaitProgress(Applications shop, String... nodes) {
        shop.awaitRows("orders", MIN_NEW_ROWS, nodes);
        shop.awaitRows("shipment", MIN_NEW_ROWS, nodes);
    }

    /**
     * Makes the process block in its next shipment, and returns once it has inserted that shipment without committing
     * it.
     */
    private static void blockShipmentBeforeCommit(Applications shop, String node) throws IOException {
        shop.jdbc.update("delete from held");
        shop.sendLine(node);
        await(node + " holds a shipment", () -> shop.queryLong("select count(*) from held") > 0);
    }

    private static long countUnhandledOrders(Applications shop, String table) {
        return shop.queryLong(
                "select count(*) from (select id from orders except select order_id from " + table + ") o");
    }

    private static void assertPaidOrExpiredOnce(Applications shop) {
        assertThat(shop.jdbc.queryForList("select order_id from outcome order by 1", Long.class))
                .isEqualTo(shop.jdbc.queryForList("select id from orders order by 1", Long.class));
        assertThat(shop.queryLong("select count(distinct paid) from outcome"))
                .as("kinds of outcome")
                .isEqualTo(2);
        assertThat(
                        shop.jdbc.queryForList(
                                "select id from orders o join outcome e on order_id = id where not paid and e.at < o.at + id * 37 % 400 * interval '1 ms'"))
                .as("orders that expired early")
                .isEmpty();
    }

    private static void assertShippedOnceAndInOrder(Applications shop) {
        assertThat(shop.jdbc.queryForList("select order_id from shipment order by 1", Long.class))
                .as("shipped orders")
                .doesNotHaveDuplicates()
                .isEqualTo(shop.jdbc.queryForList("select id from orders order by 1", Long.class));
        assertThat(shop.jdbc.queryForList("""
                        select * from (
                            select customer, sequence, s.node, row_number() over (partition by customer order by s.id) as position
                            from shipment s join orders o on o.id = s.order_id) shipped
                        where sequence <> position
                        """)).as("shipments out of order").isEmpty();
        assertThat(shop.jdbc.queryForList("select order_id from audit except select id from orders"))
                .as("audited orders that were rolled back")
                .isEmpty();
    }
}
