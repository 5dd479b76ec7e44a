package io.coordination.sample.rush;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.client.RestTestClient;

@BoxOfficeTest
class RushTests {

    /**
     * One rush (load test) usually sells dozens of seats twice. The test repeats it up to this many times, to allow for
     * machines with unusual timing.
     */
    private static final int MAX_RUSHES = 10;

    @Autowired
    RestTestClient http;

    @Autowired
    DistributedLockManager locks;

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void seatsAreSoldTwiceWithoutLock() {
        RushResult result = runRush("locked=false&buyers=64&seats=40");
        for (int i = 1; i < MAX_RUSHES && result.seatsSoldTwice() == 0; i++) {
            result = runRush("locked=false&buyers=64&seats=40");
        }

        assertThat(result.seatsSoldTwice()).isPositive();
        assertThat(result.tickets()).isGreaterThan(result.seatsSold());
        assertThat(result.failures()).isZero();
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

    /** Uses no lock, because with the lock the fastest instance could sell all seats. */
    @Test
    void buyersAreSpreadOverAllInstances() {
        RushResult result = runRush("locked=false&buyers=64&seats=40");

        assertThat(result.soldBy()).containsOnlyKeys("box-a", "box-b", "box-c");
        assertThat(result.soldBy().values()).allSatisfy(sold -> assertThat(sold).isPositive());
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
                        .value(detail -> assertThat(detail.toString()).contains("\"rush\" was not acquired")));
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
