package io.coordination.sample.rush;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.h2.api.Trigger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.client.RestTestClient;

@BoxOfficeTest
class RushTests {

    @Autowired
    RestTestClient http;

    @Autowired
    DistributedLockManager locks;

    @Autowired
    BoxOfficeCluster cluster;

    /** Delays each insert until one buyer on each instance has found the seat free. */
    public static class SimultaneousSales implements Trigger {

        private final CyclicBarrier buyers = new CyclicBarrier(3);

        @Override
        public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
            try {
                buyers.await(1, TimeUnit.MINUTES);
            } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
                throw new SQLException("All three buyers must find the seat free.", e);
            }
        }
    }

    @Test
    void everyInstanceSellsTheSameSeatWithoutLock(@Autowired JdbcTemplate jdbc) {
        jdbc.execute("create trigger race before insert on sale for each row call '" + SimultaneousSales.class.getName()
                + "'");
        try {
            RushResult result = runRush("locked=false&buyers=3&seats=1");

            assertThat(result.seatsSoldTwice()).isOne();
            assertThat(result.tickets()).isEqualTo(3);
            assertThat(result.soldBy()).isEqualTo(Map.of("box-a", 1L, "box-b", 1L, "box-c", 1L));
            assertThat(result.failures()).isZero();
        } finally {
            jdbc.execute("drop trigger race");
        }
    }

    @Test
    void eachSeatIsSoldExactlyOnceWithLock() {
        RushResult result = runRush("locked=true&buyers=64&seats=40");

        assertThat(result.seatsSoldTwice()).isZero();
        assertThat(result.seatsSold()).isEqualTo(40);
        assertThat(result.tickets()).isEqualTo(40);
        assertThat(result.failures()).isZero();
        assertThat(result.requests()).isEqualTo(40 * 32);
        assertThat(result.soldBy().values().stream().mapToLong(Long::longValue).sum())
                .isEqualTo(40);
        assertThat(result.buyersServed() + result.buyersRefused()).isEqualTo(64);
    }

    @Test
    void singleBuyerGetsEverySeat() {
        RushResult result = runRush("locked=true&buyers=1&seats=3");

        assertThat(result.tickets()).isEqualTo(3);
        assertThat(result.buyersServed()).isOne();
        assertThat(result.requests()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"box-a", "box-b"})
    void everyInstanceListsLatestResultFirst(String nodeId) {
        runRush("locked=true&buyers=2&seats=1");
        RushResult result = runRush("locked=true&buyers=2&seats=2");

        var snapshot = cluster.http(nodeId)
                .get()
                .uri("/api/rushes")
                .exchange()
                .expectBody(RushBoard.Snapshot.class)
                .returnResult()
                .getResponseBody();

        assertThat(snapshot.running()).isNull();
        assertThat(snapshot.results()).first().isEqualTo(result);
    }

    @ParameterizedTest
    @ValueSource(strings = {"box-a", "box-b"})
    void rejectsConcurrentRush(String nodeId) throws InterruptedException {
        locks.run(
                Resource.named("rush"),
                anotherRush -> cluster.http(nodeId)
                        .post()
                        .uri("/api/rush?locked=true")
                        .exchange()
                        .expectStatus()
                        .isEqualTo(HttpStatus.CONFLICT)
                        .expectBody()
                        .jsonPath("$.detail")
                        .isEqualTo("Another rush is running."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "locked=true&buyers=0",
                "locked=true&buyers=501",
                "locked=true&seats=0",
                "locked=true&seats=501",
                "buyers=1"
            })
    void rejectsInvalidParameters(String query) {
        http.post().uri("/api/rush?" + query).exchange().expectStatus().isBadRequest();
    }

    private RushResult runRush(String query) {
        return http.post()
                .uri("/api/rush?" + query)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(RushResult.class)
                .returnResult()
                .getResponseBody();
    }
}
