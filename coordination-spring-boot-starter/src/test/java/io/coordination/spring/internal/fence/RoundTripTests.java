package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.transaction.DatabaseRelay;
import io.coordination.spring.internal.transaction.DatabaseRelay.Request;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.io.IOException;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Transactional;

/** Counts on the wire what the starter adds to a transaction. */
@Tag("integration")
class RoundTripTests {

    static class Bank {

        @WithLock(name = "account", key = "#p0")
        @Transactional
        public void withLock(long id, Runnable work) {
            work.run();
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {
                "POSTGRESQL, JDBC, true, 2",
                "POSTGRESQL, JPA, true, 2",
                "MARIADB, JDBC, true, 6",
                "MARIADB, JPA, false, 3",
                "MYSQL, JDBC, false, 3",
                "MYSQL, JPA, true, 6"
            },
            embeddedOnly = "POSTGRESQL")
    void lockAddsFewRoundTrips(Server server, Access access, boolean detectsDeadlocks, int added) throws IOException {
        DataSource database = server.createDatabase();
        try (DatabaseRelay relay = new DatabaseRelay(database);
                Shop shop = new Shop(
                        Shop.pool(new DriverManagerDataSource(relay.url)),
                        database,
                        access,
                        List.of(Bank.class),
                        "coordination.locks.detect-caught-deadlocks=" + detectsDeadlocks)) {
            long id = shop.createAccount();
            Runnable deposit = () -> shop.deposit(id, () -> {});

            int control =
                    fewest(() -> relay.record(() -> shop.inTransaction(deposit)).size());
            int locked = fewest(() -> relay.record(() -> shop.bean(Bank.class).withLock(Shop.newId(), deposit))
                    .size());

            assertThat(locked - control).isEqualTo(added);
        }
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL, 1", "MARIADB, 2", "MYSQL, 2"},
            embeddedOnly = "POSTGRESQL")
    void durableMessageAddsFewRoundTrips(Server server, int added) throws IOException {
        DataSource database = server.createDatabase();
        try (DatabaseRelay relay = new DatabaseRelay(database);
                Shop shop = new Shop(
                        Shop.pool(new DriverManagerDataSource(relay.url)),
                        database,
                        Access.JDBC,
                        List.of(),
                        "coordination.messages.topics.sales.publish=durable")) {
            long id = shop.createAccount();
            Runnable sale = () -> {
                shop.deposit(id, () -> {});
                Object unused = shop.bean(CrossInstanceSynchronizer.class).publish("sales", "sold");
            };
            int control = fewest(() -> countOnCallersConnection(relay, shop, () -> shop.deposit(id, () -> {})));

            // Until the instance knows that the topic has no other listeners, it also writes the outbox
            Shop.await(() -> relay.record(() -> shop.inTransaction(sale)).stream()
                    .noneMatch(request -> request.text().contains("outbox (")));
            assertThat(fewest(() -> countOnCallersConnection(relay, shop, sale)) - control)
                    .isEqualTo(added);
        }
    }

    /** Leaves out the starter's own connections, which pass a message on in the background. */
    private static int countOnCallersConnection(DatabaseRelay relay, Shop shop, Runnable work) {
        List<Request> requests = relay.record(() -> shop.inTransaction(() -> {
            shop.jdbc.execute("select 'caller'");
            work.run();
        }));
        int callers = requests.stream()
                .filter(request -> request.text().contains("'caller'"))
                .findFirst()
                .orElseThrow()
                .connection();
        return (int) requests.stream()
                .filter(request -> request.connection() == callers)
                .count();
    }

    /** New connections and background work only add to a count. */
    private static int fewest(IntSupplier count) {
        return IntStream.generate(count).limit(20).skip(6).min().orElseThrow();
    }
}
