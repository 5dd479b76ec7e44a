package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.Priority;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "coordination.store=local",
            "coordination.operations.cancel-grace=0",
            "coordination.operations.concurrency=1",
            "management.endpoints.web.exposure.include=coordination,health,metrics",
            "management.metrics.observations.include-active-long-task-timer=true",
            "management.endpoint.health.show-details=always"
        })
@Tag("integration")
class OperationsOverHttpTests {

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    private int port;

    @Autowired
    private AtomicOperationExecutor operations;

    @Test
    void endpointListsRunningAndQueuedOperations() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        OperationHandle<String> running = operations.submit(blocking("print", started, proceed)
                .withId("print-1")
                .withKey("printer")
                .withPriority(Priority.HIGH));
        OperationHandle<String> dependent =
                operations.submit(Operation.of("mail", context -> "mailed").dependsOn("print-1"));
        try {
            started.await();

            JsonNode section = operations("?name=print");

            assertThat(section.propertyNames()).containsExactly("now", "totals", "current", "history", "times");
            JsonNode now = section.path("now");
            assertThat(now.propertyNames())
                    .containsExactly("queued", "waiting", "running", "abandoned", "queueRemaining");
            assertThat(now.path("queued").propertyNames()).containsExactly("critical", "high", "medium", "low");
            assertThat(now.path("running").asInt()).isEqualTo(1);
            assertThat(now.path("waiting").asInt()).isEqualTo(1);
            assertThat(section.path("totals").propertyNames())
                    .containsExactly("ended", "rejected", "rollbacks", "failedRollbacks", "stalls");
            assertThat(section.path("totals").path("ended").propertyNames())
                    .containsExactly("succeeded", "failed", "timed-out", "cancelled", "skipped", "expired", "evicted");
            assertThat(section.path("current").size()).isEqualTo(1);
            assertThat(operations("").path("current").size()).isEqualTo(2);
            assertThat(operations("?limit=1").path("current").size()).isEqualTo(1);
            JsonNode row = section.path("current").path(0);
            assertThat(row.propertyNames())
                    .containsExactly(
                            "id",
                            "name",
                            "key",
                            "priority",
                            "state",
                            "submittedAt",
                            "waited",
                            "ran",
                            "waitsFor",
                            "thread");
            assertThat(row.path("id").asString()).isEqualTo("print-1");
            assertThat(row.path("key").asString()).isEqualTo("printer");
            assertThat(row.path("priority").asString()).isEqualTo("high");
            assertThat(row.path("state").asString()).isEqualTo("running");
            assertThat(Instant.parse(row.path("submittedAt").asString())).isBeforeOrEqualTo(Instant.now());
            assertThat(row.path("thread").asString()).startsWith("coordination-operations");
            JsonNode waiting = operations("?name=mail").path("current").path(0);
            assertThat(waiting.path("state").asString()).isEqualTo("waiting");
            assertThat(waiting.path("waitsFor").path(0).asString()).isEqualTo("print-1");
        } finally {
            proceed.countDown();
        }
        running.settled().join();
        dependent.settled().join();
    }

    @Test
    void historyReportsOutcomesAndDurations() throws Exception {
        operations.execute(Operation.of("haul", context -> "shipped").withId("haul-1"));
        Operation<String> failing = Operation.<String>of("haul", context -> {
                    throw new IllegalStateException("no truck");
                })
                .withId("haul-2")
                .withRollback(context -> {});
        assertThatThrownBy(() -> operations.execute(failing)).hasMessage("no truck");
        await().until(() -> operations("?name=haul").path("history").size() == 2);

        JsonNode section = operations("?name=haul");

        JsonNode failed = section.path("history").path(0);
        assertThat(failed.propertyNames())
                .containsExactly(
                        "id",
                        "name",
                        "priority",
                        "outcome",
                        "body",
                        "attempts",
                        "waited",
                        "ran",
                        "failure",
                        "rollbacks",
                        "endedAt");
        assertThat(section.path("history").findValuesAsString("id")).startsWith("haul-2");
        assertThat(failed.path("outcome").asString()).isEqualTo("failed");
        assertThat(failed.path("body").asString()).isEqualTo("failed");
        assertThat(failed.path("attempts").asInt()).isEqualTo(1);
        assertThat(failed.path("failure").asString()).isEqualTo("java.lang.IllegalStateException: no truck");
        assertThat(failed.path("rollbacks").path(0).propertyNames())
                .containsExactly("id", "name", "attempts", "took", "timedOut");
        assertThat(section.path("history").path(1).path("outcome").asString()).isEqualTo("succeeded");
        JsonNode times = section.path("times").path(0);
        assertThat(times.propertyNames())
                .containsExactly("name", "operations", "meanWaited", "mean", "median", "p95", "max");
        assertThat(times.path("name").asString()).isEqualTo("haul");
        assertThat(times.path("operations").asInt()).isEqualTo(2);
        assertThat(Duration.parse(times.path("max").asString()))
                .isGreaterThanOrEqualTo(Duration.parse(times.path("mean").asString()));
    }

    @Test
    void limitAppliesToEveryList() throws Exception {
        for (int i = 0; i < 3; i++) {
            operations.execute(Operation.of("limited", context -> "done"));
        }
        await().until(() -> operations("?name=limited").path("history").size() == 3);

        assertThat(operations("?name=limited&limit=1").path("history").size()).isEqualTo(1);
        assertThat(operations("?name=limited&limit=1")
                        .path("times")
                        .path(0)
                        .path("operations")
                        .asInt())
                .isEqualTo(3);
    }

    @Test
    void healthIsOutOfServiceWhileQueueIsBlocked() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        OperationHandle<String> stuck = operations.submit(uninterruptible("stuck", started, proceed));
        started.await();
        stuck.cancel("takes too long");
        await().until(() -> operations.counts().abandoned() == 1);

        assertThat(health().path("status").asString()).isEqualTo("UP");
        assertThat(health().path("details").path("abandonedOperations").asInt()).isEqualTo(1);
        OperationHandle<String> next = operations.submit(Operation.of("next", context -> "done"));
        assertThat(health().path("status").asString()).isEqualTo("OUT_OF_SERVICE");
        assertThat(health().path("details").path("problems").toString()).contains("Operations wait");

        proceed.countDown();
        stuck.settled().join();
        next.settled().join();
        assertThat(health().path("status").asString()).isEqualTo("UP");
        assertThat(health().path("details").path("abandonedOperations").asInt()).isZero();
    }

    @Test
    void healthReportsFailedRollbacks() throws Exception {
        int before = health().path("details").path("failedRollbacks").asInt();
        Operation<String> failing = Operation.<String>of("ship", context -> {
                    throw new IllegalStateException("no truck");
                })
                .withOptions(options -> options.withRollbackAttempts(1))
                .withRollback(context -> {
                    throw new IllegalStateException("rollback failed");
                });
        assertThatThrownBy(() -> operations.execute(failing)).hasMessage("no truck");

        await().untilAsserted(() -> assertThat(
                        health().path("details").path("failedRollbacks").asInt())
                .isEqualTo(before + 1));
        assertThat(health().path("status").asString()).isEqualTo("UP");
    }

    @Test
    void observedOperationIsTimedOnce() throws Exception {
        operations.execute(Operation.of("observed", context -> "done"));

        await().until(() -> operations("?name=observed").path("history").size() == 1);
        JsonNode metric = get("/actuator/metrics/coordination.operation?tag=name:observed");
        assertThat(metric.path("measurements").path(0).path("value").asInt()).isEqualTo(1);
        assertThat(metric.path("availableTags").findValuesAsString("tag"))
                .containsExactlyInAnyOrderElementsOf(List.of("executor", "priority", "outcome", "error"));
        assertThat(get("/actuator/metrics/coordination.operation.active")
                        .path("availableTags")
                        .findValuesAsString("tag"))
                .containsExactlyInAnyOrder("executor", "name", "priority");
        assertThat(get("/actuator/metrics/coordination.operation.queue.remaining")
                        .path("measurements")
                        .path(0)
                        .path("value")
                        .asInt())
                .isEqualTo(1024);
    }

    private static Operation<String> blocking(String name, CountDownLatch started, CountDownLatch proceed) {
        return Operation.of(name, context -> {
            started.countDown();
            proceed.await();
            return "done";
        });
    }

    /** Creates a blocking operation that ignores interrupts. */
    private static Operation<String> uninterruptible(String name, CountDownLatch started, CountDownLatch proceed) {
        return Operation.of(name, context -> {
            started.countDown();
            while (true) {
                try {
                    proceed.await();
                    return "done";
                } catch (InterruptedException e) {
                    continue;
                }
            }
        });
    }

    private JsonNode operations(String query) throws Exception {
        return get("/actuator/coordination" + query).path("operations");
    }

    private JsonNode health() throws Exception {
        HttpResponse<String> response = send("/actuator/health");
        return JsonMapper.shared().readTree(response.body()).path("components").path("coordination");
    }

    private JsonNode get(String path) throws Exception {
        HttpResponse<String> response = send(path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    private HttpResponse<String> send(String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
