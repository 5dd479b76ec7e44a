package io.coordination.sample.evening;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

/**
 * The whole box office as three processes on PostgreSQL: operations under locks, states of orders, messages, a leader. They are killed, paused and cut off from
 * each other while people buy; in the end what was sold, paid, promised and told has to agree.
 */
@EnabledOnOs(OS.LINUX)
class EveningTests {

    private static final int SEATS = 1_000;
    private static final int SOME = 10;

    /** Buyers want one of the next few, so that they meet. */
    private static final int WANTED = 3;

    private static final int LAST = 6;

    private JdbcTemplate jdbc;
    private Buyers buyers;

    @Test
    void whatIsSoldPaidPromisedAndToldAgreesWhateverBecomesOfTheInstances() throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder()
                        .setServerConfig("fsync", "off")
                        // Ends the transaction of a paused instance: it would block others that want the seat, or that
                        // start
                        .setServerConfig("idle_in_transaction_session_timeout", "10s")
                        .start();
                Boxes boxes = new Boxes(postgres.getJdbcUrl("postgres", "postgres"))) {
            jdbc = new JdbcTemplate(postgres.getPostgresDatabase());
            // PostgreSQL fails one of two processes that create the same table at the same time, even "if not exists"
            new ResourceDatabasePopulator(new ClassPathResource("schema.sql")).execute(postgres.getPostgresDatabase());
            boxes.heal();
            List<Long> seats = open();
            buyers = new Buyers(
                    boxes,
                    () -> seats.get(Math.min(
                            SEATS - 1,
                            buyers.sold() + ThreadLocalRandom.current().nextInt(WANTED))));
            buyers.come();
            awaitSales("at first");

            boxes.get("box-b").kill();
            awaitSales("with one of them killed");

            boxes.start("box-b");
            boxes.get("box-a").pause();
            awaitSales("with another one paused past its leases");

            boxes.get("box-a").goOn();
            boxes.wires().cut("box-a", "box-c");
            awaitSales("with a link cut");

            boxes.heal();
            awaitSales("when all is well");
            buyers.close();
            System.out.println("evening: " + buyers);

            letReservationsExpire();
            tellEverybody(boxes, seats.subList(SEATS - LAST, SEATS));
            compare();
        }
    }

    private List<Long> open() {
        Long show = jdbc.queryForObject(
                "insert into show (title) values ('An evening of faults') returning id", Long.class);
        return jdbc.queryForList(
                "insert into seat (show_id, row_name, seat_number, place) select ?, 'A', n, n from generate_series(1, ?) n returning id",
                Long.class,
                show,
                SEATS);
    }

    private void awaitSales(String when) {
        int enough = buyers.sold() + SOME;
        Awaitility.await("seats are sold " + when).atMost(Duration.ofMinutes(2)).until(() -> buyers.sold() >= enough);
    }

    /** Two minutes after the last purchase, the leader has given back what those left behind that were killed. */
    private void letReservationsExpire() {
        jdbc.update("update seat set reserved_until = current_timestamp where reserved_until is not null");
        Awaitility.await("reservations are given back")
                .atMost(Duration.ofMinutes(1))
                .until(() -> count("select count(*) from seat where reserved_until is not null") == 0);
    }

    /** Each instance hears of each sale, whoever sold, and of its reservation first. */
    private void tellEverybody(Boxes boxes, List<Long> last) throws InterruptedException {
        for (int i = 0; i < last.size(); i++) {
            assertThat(buyers.buy(Boxes.ALL.get(i % Boxes.ALL.size()), last.get(i), "NONE"))
                    .isTrue();
        }
        for (String box : Boxes.ALL) {
            RestClient client = RestClient.create(boxes.address(box).toString());
            Awaitility.await(box + " is told").atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                JsonNode news = client.get().uri("/api/news").retrieve().body(JsonNode.class);
                assertThat(news).isNotNull();
                for (long seat : last) {
                    assertThat(news.valueStream()
                                    .filter(line -> line.path("seatId").asLong() == seat)
                                    .map(line -> line.path("what").asString()))
                            .containsExactly("RESERVED", "SOLD");
                }
            });
        }
    }

    private void compare() {
        assertThat(jdbc.queryForList("select seat_id from sale group by seat_id having count(*) > 1", Long.class))
                .as("sold twice")
                .isEmpty();
        Map<String, Long> paid =
                jdbc.queryForList("select purchase, sum(cents) as cents from payment group by purchase").stream()
                        .collect(Collectors.toMap(
                                row -> (String) row.get("purchase"), row -> ((Number) row.get("cents")).longValue()));
        List<String> tickets = jdbc.queryForList("select purchase from sale", String.class);
        paid.values().removeIf(cents -> cents == 0);
        assertThat(paid.keySet()).as("who has paid").containsExactlyInAnyOrderElementsOf(tickets);
        assertThat(jdbc.queryForList(
                        "select p.id from purchase p join coordination_state s on s.state_key = p.id and s.state = 'ISSUED'",
                        String.class))
                .as("orders that are done")
                .containsExactlyInAnyOrderElementsOf(tickets);
        assertThat(jdbc.queryForList("select distinct state from coordination_state", String.class))
                .as("how orders have ended")
                .isSubsetOf("ISSUED", "EXPIRED", "REFUNDED");
        buyers.promises()
                .forEach((purchase, isSold) ->
                        assertThat(tickets.contains(purchase)).as(purchase).isEqualTo(isSold));
    }

    private int count(String sql) {
        Integer count = jdbc.queryForObject(sql, Integer.class);
        return count == null ? 0 : count;
    }
}
