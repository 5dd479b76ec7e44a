package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationHandle;
import io.coordination.spring.page.CoordinationPageEndpoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what an operator sees while every SQL statement of the store fails. */
@Timeout(120)
@DirtiesContext
@SpringBootTest(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:failing-store",
            "coordination.store=jdbc",
            "coordination.operations.cancel-grace=0",
            "coordination.operations.concurrency=1",
            "coordination.page.hide-data=true",
            "spring.lifecycle.timeout-per-shutdown-phase=100ms",
            "management.endpoints.web.exposure.include=coordinationpage,health"
        })
@Tag("system")
class FailingStoreTests {

    private static final LockOptions NO_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

    @BeforeEach
    void dropTables(@Autowired JdbcTemplate jdbc, @Autowired DistributedLockManager locks) {
        jdbc.execute("drop all objects");
        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> locks.acquire(Resource.named("any"), NO_WAIT));
    }

    @Test
    void healthStaysDownWhileOperationsAreBlocked(
            @Autowired AtomicOperationExecutor operations, @Autowired HealthIndicator coordinationHealthIndicator) {
        CompletableFuture<String> entered = new CompletableFuture<>();
        CompletableFuture<String> proceed = new CompletableFuture<>();
        OperationHandle<String> stuck = operations.submit(Operation.of("stuck", context -> {
            entered.complete("entered");
            return proceed.join();
        }));
        try {
            entered.join();
            stuck.cancel("takes too long");
            operations.submit(Operation.of("next", context -> "done"));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> operations.counts().blocked());

            assertThat(coordinationHealthIndicator.health().getStatus()).isEqualTo(Status.DOWN);
        } finally {
            proceed.complete("done");
        }
    }

    @Test
    void pageOmitsDatabaseErrorMessageWhenDataIsHidden(@Autowired CoordinationPageEndpoint page) {
        String overview = await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> JsonMapper.shared().writeValueAsString(page.overview(null)),
                        json -> json.contains("New instances are not discovered"));

        assertThat(overview).contains("The store does not answer").doesNotContain("bad SQL grammar");
    }

    @Test
    void healthAndPageReportSameProblem(
            @Autowired CoordinationPageEndpoint page, @Autowired HealthIndicator coordinationHealthIndicator) {
        JsonNode problem = JsonMapper.shared().valueToTree(page.overview(null)).at("/problems/0");

        assertThat(problem.path("id").asString()).startsWith("store ");
        // The rest of the remedy changes once the page has merged other failed calls into this problem
        String remedy = "Check the server and the connection pool.";
        assertThat(problem.path("remedy").asString()).startsWith(remedy);
        assertThat(coordinationHealthIndicator.health().getDetails().get("problems"))
                .asString()
                .contains(problem.path("sentence").asString(), remedy);
        assertThat(coordinationHealthIndicator.health().getDetails().get("storeProblem"))
                .asString()
                .matches("[\\w.$]+");
        assertThat(coordinationHealthIndicator.health().toString()).doesNotContain("Exception:");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
