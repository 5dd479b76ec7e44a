package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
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
                "POSTGRESQL, JDBC, 2",
                "POSTGRESQL, JPA, 2",
                "MARIADB, JDBC, 2",
                "MARIADB, JPA, 3",
                "MYSQL, JDBC, 3",
                "MYSQL, JPA, 6"
            },
            embeddedOnly = "POSTGRESQL")
    void lockAddsFewRoundTrips(Server server, Access access, int added) throws IOException {
        DataSource database = server.createDatabase();
        try (CountingRelay relay = new CountingRelay(database);
                Shop shop = new Shop(Shop.pool(relay.database), database, access, List.of(Bank.class))) {
            long id = shop.createAccount();
            Runnable deposit = () -> shop.deposit(id, () -> {});

            int control = fewestRoundTrips(relay, () -> shop.inTransaction(deposit));
            int locked = fewestRoundTrips(relay, () -> shop.bean(Bank.class).withLock(Shop.newId(), deposit));

            assertThat(locked - control).isEqualTo(added);
        }
    }

    @ParameterizedTest
    @StoreSource({"MARIADB, true", "MYSQL, false"})
    void durableMessageIsWrittenOnceAfterTheFlush(Server server, boolean sharesCommit) throws IOException {
        DataSource database = server.createDatabase();
        try (CountingRelay relay = new CountingRelay(database);
                Shop shop = new Shop(
                        Shop.pool(relay.database),
                        database,
                        Access.JPA,
                        List.of(),
                        "coordination.messages.topics.sales.publish=durable")) {
            Runnable sale = () -> shop.inTransaction(() -> {
                shop.addAccount(Shop.newId(), 0, () -> {});
                Object unused = shop.bean(CrossInstanceSynchronizer.class).publish("sales", "sold");
            });
            sale.run();

            // A new connection of the pool asks whether it is read-only too
            Shop.await(
                    () -> relay.record(sale).stream().noneMatch(request -> request.contains("transaction_read_only")));
            assertThat(relay.record(sale))
                    .noneMatch(request -> request.contains("set committed_at"))
                    .filteredOn(request -> request.matches("(?s).*insert into \\S*coordination_outbox_log.*"))
                    .singleElement()
                    .matches(request -> request.contains("; commit") == sharesCommit);
        }
    }

    /** New connections and background work only add to a count. */
    private static int fewestRoundTrips(CountingRelay relay, Runnable call) {
        return IntStream.range(0, 20)
                .map(attempt -> relay.record(call).size())
                .skip(6)
                .min()
                .orElseThrow();
    }
}
