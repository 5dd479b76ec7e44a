package io.coordination.sample.evening;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.page.browser.CrashButton;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

/**
 * Simulates an evening of sales: runs the box office as three processes on PostgreSQL, and kills, pauses and
 * disconnects them during the sales. Afterwards the tickets, payments, responses and the seat updates sent to all
 * instances must be consistent.
 */
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EveningTests {

    private static final int SEAT_COUNT = 1_000;
    private static final int SALES_PER_PHASE = 10;

    /** Buyers choose among this many seats, so that they compete. */
    private static final int CONTESTED_SEATS = 3;

    private static final int FINAL_SEATS = 6;

    private static EmbeddedPostgres postgres;
    private static BoxOfficeProcesses processes;
    private static JdbcTemplate jdbc;

    private Buyers buyers;

    @BeforeAll
    static void startDatabase() throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setServerConfig("fsync", "off")
                // Ends the transaction of a paused instance, which would otherwise block instances that need the same
                // seat or are starting
                .setServerConfig("idle_in_transaction_session_timeout", "10s")
                .start();
        processes = new BoxOfficeProcesses(postgres.getJdbcUrl("postgres", "postgres"));
        jdbc = new JdbcTemplate(postgres.getPostgresDatabase());
        // If two processes create the same table concurrently, PostgreSQL fails one of them, even with "if not exists"
        new ResourceDatabasePopulator(new ClassPathResource("schema.sql")).execute(postgres.getPostgresDatabase());
    }

    @BeforeEach
    void startMissingInstances() {
        processes.restoreAll();
    }

    @AfterAll
    static void stopAll() throws IOException {
        processes.close();
        postgres.close();
    }

    @Test
    @Order(1)
    void salesStayConsistentUnderFaults() throws Exception {
        List<Long> seats = createSeats();
        buyers = new Buyers(
                processes,
                () -> seats.get(Math.min(
                        SEAT_COUNT - 1,
                        buyers.soldCount() + ThreadLocalRandom.current().nextInt(CONTESTED_SEATS))));
        try (Buyers activeBuyers = buyers) {
            activeBuyers.start();
            awaitSales("at first");

            crashAndRetryOnAnotherInstance(seats.get(SEAT_COUNT - FINAL_SEATS - 1));
            awaitSales("with one instance dead");

            processes.start("box-b");
            processes.get("box-a").pause();
            awaitSales("with another instance paused past its leases");

            processes.get("box-a").resume();
            processes.proxies().cut("box-a", "box-c");
            awaitSales("with a link cut");

            processes.restoreAll();
            awaitSales("after recovery");
        }
        System.out.println("evening: " + buyers);

        assertSeatUpdatesReachAllInstances(seats.subList(SEAT_COUNT - FINAL_SEATS, SEAT_COUNT));
        Awaitility.await("open purchases are undone")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(this::assertConsistent);
    }

    /** Runs last, so that no test has to wait for the crashed instance to restart. */
    @Test
    @Order(2)
    void pageShowsWhichInstanceRefundsACrashedPurchase() {
        try (var button = new CrashButton(processes.address("box-a"))) {
            assertThat(String.join("\n", button.pressAndAwaitRefund())).matches("""
                    done seat reserved, at box-b
                    done 45 € charged, at box-b
                    crashed before the ticket was issued, at box-b
                    undone 45 € refunded, at box-[ac]
                    undone seat free again, at box-[ac]""");
            assertThat(processes.get("box-b").isAlive()).isFalse();
            assertThat(button.awaitDisabledReason()).contains("Start box-b again");
        }
    }

    /**
     * Crashes an instance during a purchase. The buyer retries immediately on another instance, so the next holder of
     * the seat's lock must undo the first attempt.
     */
    private void crashAndRetryOnAnotherInstance(long seat) {
        // On a busy machine, a purchase may time out before it reaches the crash
        Awaitility.await("box-b crashes")
                .atMost(Duration.ofMinutes(2))
                .until(() ->
                        !processes.get("box-b").isAlive() || buyers.buy("box-b", seat, "CRASH_AFTER_CHARGE", "crash"));
        Awaitility.await("box-c sells the seat")
                .atMost(Duration.ofMinutes(2))
                .until(() -> buyers.buy("box-c", seat, "NONE", "crash"));

        JsonNode timeline = RestClient.create(processes.address("box-a").toString())
                .get()
                .uri("/api/purchases/crash")
                .retrieve()
                .requiredBody(JsonNode.class);
        assertThat(timeline.path("entries")
                        .valueStream()
                        .map(entry -> entry.path("text").asString()
                                + (entry.path("instance").asString().equals("box-b") ? " at box-b" : " elsewhere")))
                .containsSubsequence(
                        "45 € charged at box-b",
                        "before the ticket was issued at box-b",
                        "45 € refunded elsewhere",
                        "seat free again elsewhere",
                        "ticket issued elsewhere");
    }

    private List<Long> createSeats() {
        Long show = jdbc.queryForObject(
                "insert into show (title) values ('An evening of faults') returning id", Long.class);
        return jdbc.queryForList(
                "insert into seat (show_id, row_name, seat_number, place) select ?, 'A', n, n from generate_series(1, ?) n returning id",
                Long.class,
                show,
                SEAT_COUNT);
    }

    private void awaitSales(String phase) {
        int target = buyers.soldCount() + SALES_PER_PHASE;
        Awaitility.await("seats are sold " + phase)
                .atMost(Duration.ofMinutes(2))
                .until(() -> buyers.soldCount() >= target);
    }

    /** Checks that every instance receives the reservation and then the sale of each seat. */
    private void assertSeatUpdatesReachAllInstances(List<Long> finalSeats) throws InterruptedException {
        for (int i = 0; i < finalSeats.size(); i++) {
            assertThat(buyers.buy(
                            BoxOfficeProcesses.NODE_IDS.get(i % BoxOfficeProcesses.NODE_IDS.size()),
                            finalSeats.get(i),
                            "NONE"))
                    .isTrue();
        }
        for (String nodeId : BoxOfficeProcesses.NODE_IDS) {
            RestClient client = RestClient.create(processes.address(nodeId).toString());
            Awaitility.await(nodeId + " receives the seat updates")
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> {
                        JsonNode news = client.get().uri("/api/news").retrieve().body(JsonNode.class);
                        assertThat(news).isNotNull();
                        for (long seat : finalSeats) {
                            assertThat(news.valueStream()
                                            .filter(update ->
                                                    update.path("seatId").asLong() == seat)
                                            .map(update -> update.path("change").asString()))
                                    .containsExactly("RESERVED", "SOLD");
                        }
                    });
        }
    }

    private void assertConsistent() {
        assertThat(jdbc.queryForList("select seat_id from sale group by seat_id having count(*) > 1", Long.class))
                .as("sold twice")
                .isEmpty();
        Map<String, Long> paid =
                jdbc.queryForList("select purchase, sum(cents) as cents from payment group by purchase").stream()
                        .collect(Collectors.toMap(
                                row -> (String) row.get("purchase"), row -> ((Number) row.get("cents")).longValue()));
        List<String> tickets = jdbc.queryForList("select purchase from sale", String.class);
        paid.values().removeIf(cents -> cents == 0);
        assertThat(paid.keySet()).as("paid purchases").containsExactlyInAnyOrderElementsOf(tickets);
        assertThat(jdbc.queryForList(
                        "select p.id from purchase p join coordination_state s on s.state_key = p.id and s.state = 'ISSUED'",
                        String.class))
                .as("issued orders")
                .containsExactlyInAnyOrderElementsOf(tickets);
        assertThat(jdbc.queryForList("select distinct state from coordination_state", String.class))
                .as("final order states")
                .isSubsetOf("ISSUED", "EXPIRED", "REFUNDED");
        assertThat(jdbc.queryForList(
                        "select id from seat where reserved_in is not null and id not in (select seat_id from sale)",
                        Long.class))
                .as("seats that are left reserved")
                .isEmpty();
        List<String> fulfilledRequestKeys = jdbc.queryForList(
                "select distinct request_key from timeline_entry join sale using (purchase)", String.class);
        buyers.outcomes()
                .forEach((key, isSold) ->
                        assertThat(fulfilledRequestKeys.contains(key)).as(key).isEqualTo(isSold));
    }
}
