package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.WithLock;
import io.coordination.lock.FencingToken;
import io.coordination.lock.StaleTokenException;
import java.time.Instant;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** A sample of the rows of two fenced transactions: one of an earlier holder than the reader, and one of a later holder. */
final class FencedTransactionSample {

    private static final String EARLIER = "earlier '界' 🔑";
    private static final String LATER = "later '界' 🔑";

    private FencedTransactionSample() {}

    static void commit(Product product) {
        try (ConfigurableApplicationContext application = start(product)) {
            application.getBean(Accounts.class).book(EARLIER);
            application.getBean(Accounts.class).book(LATER);
        }
        // Tokens follow the clock
        JdbcTemplate jdbc = new JdbcTemplate(product.database());
        String shift = "update coordination_fence set token = token + ? where lock_key = ?";
        jdbc.update(shift, -FIFTY_YEARS * FencingToken.BLOCK, EARLIER);
        jdbc.update(shift, FIFTY_YEARS * FencingToken.BLOCK, LATER);
        // A released lock seems held if the reader's clock is behind the time of the release
        jdbc.update("delete from coordination_lock where lock_name = 'account'");
    }

    static void assertOlderTokenIsRefused(Product product) {
        long token = readEarlierRow(product, "token");
        long usedAt = readEarlierRow(product, "used_at");
        // With another unit, one release would delete the rows that the other is using
        assertThat(Instant.ofEpochMilli(usedAt))
                .as("last use")
                .isBetween("2020-01-01T00:00:00Z", "2100-01-01T00:00:00Z");
        try (ConfigurableApplicationContext application = start(product)) {
            Accounts accounts = application.getBean(Accounts.class);
            assertThatThrownBy(() -> accounts.book(LATER), "transaction with an older token")
                    .isInstanceOf(StaleTokenException.class);
            accounts.book(EARLIER);
        }
        assertThat(readEarlierRow(product, "token"))
                .as("token after the next transaction")
                .isGreaterThan(token);
        assertThat(readEarlierRow(product, "used_at"))
                .as("last use after the next transaction")
                .isGreaterThan(usedAt);
    }

    private static long readEarlierRow(Product product, String column) {
        return new JdbcTemplate(product.database())
                .queryForObject(
                        "select " + column + " from coordination_fence where lock_key = ?", Long.class, EARLIER);
    }

    private static ConfigurableApplicationContext start(Product product) {
        return Application.start(product, "fenced-transactions", List.of(Accounts.class));
    }

    static class Accounts {

        @WithLock(name = "account", key = "#account")
        @Transactional
        public void book(String account) {}
    }
}
