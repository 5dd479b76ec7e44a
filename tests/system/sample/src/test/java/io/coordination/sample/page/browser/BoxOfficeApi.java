package io.coordination.sample.page.browser;

import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/** A client for the HTTP API of the box office. */
record BoxOfficeApi(RestTestClient http) {

    JsonNode get(String path) {
        return http.get()
                .uri(path)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(JsonNode.class)
                .returnResult()
                .getResponseBody();
    }

    /** Sends a POST request. Ignores the response status, because it depends on earlier tests. */
    void post(String path) {
        http.post().uri(path).exchange().expectStatus().value(status -> {});
    }

    /** The result of the latest rush, which is a burst of concurrent purchases. */
    JsonNode latestRush() {
        return get("/api/rushes").path("results").path(0);
    }

    /** Runs a small rush if there was none yet, so that the page has a result to show. */
    void ensureRush(boolean locked) {
        String kind = locked ? "WITH_LOCK" : "WITHOUT_LOCK";
        if (!get("/api/rushes").path("results").findValuesAsString("kind").contains(kind)) {
            post("/api/rush?buyers=16&seats=36&locked=" + locked);
        }
    }

    /** The id of a seat of this evening's show, by its zero-based position. */
    long eveningSeatId(int seatIndex) {
        return get("/api/shows/evening")
                .path("seats")
                .path(seatIndex)
                .path("id")
                .asLong();
    }

    /** The number of acquisitions of the seat lock. */
    long acquisitions() {
        for (JsonNode measurement :
                get("/actuator/metrics/coordination.lock.acquire?tag=name:seat").path("measurements")) {
            if (measurement.path("statistic").asString().equals("COUNT")) {
                return measurement.path("value").asLong();
            }
        }
        throw new AssertionError("The meter coordination.lock.acquire has no COUNT statistic");
    }
}
