package io.coordination.sample.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.ShowRepository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import tools.jackson.databind.JsonNode;

@BoxOfficeTest
class ThreeInstancesTests {

    private static final List<String> NODE_IDS = List.of("box-a", "box-b", "box-c");

    @Autowired
    BoxOfficeCluster cluster;

    @Autowired
    ShowRepository shows;

    @ParameterizedTest
    @ValueSource(strings = {"box-a", "box-b", "box-c"})
    void everyInstanceReportsAllInstances(String nodeId) {
        JsonNode instances = cluster.get(nodeId, "/api/instances");

        assertThat(instances.valueStream().map(instance -> instance.path("name").asString()))
                .containsExactlyElementsOf(NODE_IDS);
        for (JsonNode instance : instances) {
            assertThat(instance.path("self").asBoolean())
                    .isEqualTo(instance.path("name").asString().equals(nodeId));
            assertThat(instance.path("ready").asBoolean()).isTrue();
            assertThat(instance.path("report").path("node")).isEqualTo(instance.path("name"));
            assertThat(instance.path("report").path("scope").asString()).isEqualTo("cluster box-office");
        }
    }

    @Test
    void dashboardHasButtonsAndListensOnLoopback() {
        assertThat(cluster.get("box-b", "/actuator/coordinationpage")
                        .at("/scheduledJobs/jobs/0/action/action")
                        .asString())
                .isEqualTo("run-job");
        assertThat(cluster.instance("box-b").getEnvironment().getProperty("server.address"))
                .isEqualTo("127.0.0.1");
    }

    @Test
    void fencingTokensIncreaseAcrossInstances() {
        long seat = shows.create("Tour", 1).seats().get(0).id();
        List<Long> tokens = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            for (String nodeId : NODE_IDS) {
                cluster.http(nodeId)
                        .post()
                        .uri("/api/seats/{id}/reservation?buyer=ada", seat)
                        .exchange()
                        .expectStatus()
                        .isOk();
                tokens.add(latestToken(nodeId, seat));
            }
        }

        assertThat(tokens).hasSize(6).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void purchaseWaitsForLockOfAnotherInstance() throws InterruptedException {
        Show show = shows.create("Tour", 1);
        long seat = show.seats().get(0).id();
        var purchaseStatus = new CompletableFuture<HttpStatusCode>();

        lockManager("box-a").run(Resource.of("seat", Long.toString(seat)), held -> {
            purchaseStatus.completeAsync(() -> buy("box-b", seat));
            await().atMost(Duration.ofMinutes(1)).until(() -> countWaiters("box-b", seat) == 1);
            assertThat(shows.find(show.id()).orElseThrow().tickets()).isZero();
        });

        assertThat(purchaseStatus.join()).isEqualTo(HttpStatus.OK);
        assertThat(shows.find(show.id()).orElseThrow().tickets()).isOne();
    }

    private DistributedLockManager lockManager(String nodeId) {
        return cluster.instance(nodeId).getBean(DistributedLockManager.class);
    }

    private HttpStatusCode buy(String nodeId, long seat) {
        return cluster.http(nodeId)
                .post()
                .uri("/api/seats/{id}/purchase?buyer=ada", seat)
                .exchange()
                .returnResult()
                .getStatus();
    }

    private int countWaiters(String nodeId, long seat) {
        return endpointRows(nodeId, "waiting", seat)
                .mapToInt(row -> row.path("waiting").asInt())
                .sum();
    }

    private long latestToken(String nodeId, long seat) {
        return endpointRows(nodeId, "history", seat)
                .mapToLong(row -> Long.parseLong(row.path("token").asString()))
                .findFirst()
                .orElseThrow();
    }

    private Stream<JsonNode> endpointRows(String nodeId, String kind, long seat) {
        return cluster.get(nodeId, "/actuator/coordination?name=seat")
                .path(kind)
                .valueStream()
                .filter(row -> row.path("key").asString().equals(Long.toString(seat)));
    }
}
