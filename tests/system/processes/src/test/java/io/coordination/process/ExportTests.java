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
    private static final String MAX_OVERLAP_QUERY =
            "select coalesce(max((select count(*) from export other where other.began <= one.began and one.began < other.ended)), 0) from export one";

    @Test
    @Timeout(300)
    void overlappingTransactionsMatchThePermitCount() throws Exception {
        try (Applications applications = new Applications("exports")) {
            applications.jdbc.execute(
                    "create table export (id bigint generated always as identity, permit text, token bigint, node text,"
                            + " began timestamptz, ended timestamptz)");
            applications.jdbc.execute("create table paused (permit text, token bigint)");
            applications.start(ExportingInstance.class, "a", "b", "c");
            applications.awaitRows("export", EXPORTS_PER_PHASE, "a", "b", "c");
            applications.assertReplacedHolderIsRefused(
                    "a", "select count(*) from export join paused using (permit) where export.token > paused.token");
            applications.kill("b");
            applications.signal("c", "STOP");
            applications.awaitRows("export", EXPORTS_PER_PHASE, "a");
            applications.signal("c", "CONT");
            long lastIdAfterFaults = applications.queryLong("select max(id) from export");
            Awaitility.await("all permits are in use again")
                    .atMost(Duration.ofSeconds(90))
                    .until(() -> applications.queryLong(MAX_OVERLAP_QUERY + " where one.id > ?", lastIdAfterFaults)
                            >= ExportingInstance.PERMITS);
            applications.killAll();

            assertThat(applications.queryLong(MAX_OVERLAP_QUERY)).isEqualTo(ExportingInstance.PERMITS);
            assertThat(
                            applications.jdbc.queryForList(
                                    "select * from (select *, lag(token) over (partition by permit order by id) as earlier from export) e where token < earlier"))
                    .as("exports out of token order")
                    .isEmpty();
        }
    }
}
