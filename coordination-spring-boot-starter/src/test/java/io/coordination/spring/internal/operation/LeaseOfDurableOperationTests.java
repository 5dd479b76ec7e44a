package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.spring.internal.lifecycle.Applications;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("system")
class LeaseOfDurableOperationTests {

    @RegisterExtension
    final Applications applications = new Applications();

    static class Shop {

        private final JdbcTemplate jdbc;

        Shop(DataSource dataSource) {
            jdbc = new JdbcTemplate(dataSource);
        }

        /** Returns the length of the lease. A token holds the time of its grant. */
        @AtomicOperation(name = "buy", durable = true, rollback = "refund")
        @WithLock(name = "item")
        public long buy(long id) {
            return jdbc.queryForObject(
                    "select (lease_until - token_base) / 1000000 from coordination_lock where lock_name = 'item'",
                    Long.class);
        }

        public void refund(long id) {}
    }

    @ParameterizedTest
    @CsvSource({"defaults=v1, false", "defaults=v2, false", "locks.lease=30s, true", "locks.names.item.lease=30s, true"
    })
    void onlyALeaseThatIsNotConfiguredIsShortened(String setting, boolean isLong) {
        var context =
                applications.start("H2", List.of(Shop.class), "coordination.store=jdbc", "coordination." + setting);

        assertThat(context.getBean(Shop.class).buy(1) > 25).isEqualTo(isLong);
    }
}
