package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests three processes that run exports, limited by the permits of one lock, while they are paused and killed. */
@EnabledOnOs(OS.LINUX)
class ExportTests {

    private static final int EXPORTS_PER_PHASE = 30;

    /**
     * Queries the maximum number of transactions that had passed the fencing guard and were still open when a committed
     * transaction began.
     */
    private static final String OVERLAPS =
            "select coalesce(max((select count(*) from export other where other.began <= one.began and one.began < other.ended)), 0) from export one";

    @Test
    @Timeout(300)
    void overlappingTransactionsMatchThePermitCount() throws Exception {
        try (Applications shop = new Applications("exports")) {
            shop.jdbc.execute(
                    "create table export (id bigint generated always as identity, permit text, token bigint, node text,"
                            + " began timestamptz, ended timestamptz)");
            shop.jdbc.execute("create table paused (permit text, token bigint)");
            shop.start(ExportingInstance.class, "a", "b", "c");
            shop.awaitRows("export", EXPORTS_PER_PHASE, "a", "b", "c");
            shop.assertReplacedHolderIsRefused(
                    "a", "select count(*) from export join paused using (permit) where export.token > paused.token");
            shop.kill("b");
            shop.signal("c", "STOP");
            shop.awaitRows("export", EXPORTS_PER_PHASE, "a");
            shop.signal("c", "CONT");
            long afterFaults = shop.queryLong("select max(id) from export");
            Awaitility.await("all permits are in use again")
                    .atMost(Duration.ofSeconds(90))
                    .until(() ->
                            shop.queryLong(OVERLAPS + " where one.id > ?", afterFaults) >= ExportingInstance.PERMITS);
            shop.killAll();

            assertThat(shop.queryLong(OVERLAPS)).isEqualTo(ExportingInstance.PERMITS);
            assertThat(
                            shop.jdbc.queryForList(
                                    "select * from (select *, lag(token) over (partition by permit order by id) as earlier from export) e where token < earlier"))
                    .as("exports out of token order")
                    .isEmpty();
        }
    }
}
