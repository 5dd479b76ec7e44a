package io.coordination.sample.purchase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.election.InstanceCoordinator;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.Trio;
import io.coordination.sample.show.Shows;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

@BoxOfficeTest
class ExpiryTests {

    private static final List<String> BOXES = List.of("box-a", "box-b", "box-c");

    @Autowired
    Trio trio;

    @Autowired
    Shows shows;

    @Autowired
    JdbcClient jdbc;

    @Test
    void whatAPurchaseLeftReservedIsGivenBackOnceAndAllHearOfIt() {
        long seat = shows.open("Tour", 1).seats().get(0).id();
        jdbc.sql("""
                        update seat set reserved_by = 'ada', reserved_until = current_timestamp - interval '1' second, reserved_in = 'died'
                        where id = :seat""").param("seat", seat).update();

        for (String box : BOXES) {
            await(box + " hears of it")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> trio.get(box, "/api/news")
                                    .valueStream()
                                    .filter(line -> isExpired(line, seat))
                                    .count()
                            == 1);
        }
        assertThat(jdbc.sql("select count(*) from seat where id = :seat and reserved_by is null")
                        .param("seat", seat)
                        .query(Integer.class)
                        .single())
                .isOne();
    }

    private static boolean isExpired(JsonNode line, long seat) {
        return line.path("seatId").asLong() == seat
                && line.path("what").asString().equals("EXPIRED");
    }

    @Test
    void oneInstanceLeadsAndAllSayWhich() {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            List<String> leading = BOXES.stream()
                    .filter(box -> trio.instance(box)
                            .getBean(InstanceCoordinator.class)
                            .isLeader(Expiry.GROUP))
                    .toList();
            assertThat(leading).hasSize(1);
            for (String box : BOXES) {
                assertThat(trio.get(box, "/actuator/coordination")
                                .path("elections")
                                .path(0)
                                .path("leader")
                                .asString())
                        .startsWith(leading.get(0) + "/");
            }
        });
    }
}
