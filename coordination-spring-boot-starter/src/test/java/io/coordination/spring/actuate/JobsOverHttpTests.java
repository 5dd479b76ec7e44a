package io.coordination.spring.actuate;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobSettings;
import io.coordination.job.Schedule;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests how an operator manages scheduled jobs. The jobs are due only on leap days, so all runs are started by the
 * operator.
 */
@Timeout(180)
@Tag("system")
class JobsOverHttpTests {

    private static final String NAME_WITH_MARKUP = "billing [<b>north</b> & süd]";

    private final String application = "shop-" + UUID.randomUUID();
    private final Deque<ConfigurableApplicationContext> running = new ArrayDeque<>();

    @AfterEach
    void stopAll() {
        running.forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void pageShowsAndRunsJobOfAnotherInstance() throws Exception {
        ConfigurableApplicationContext web = start("web", List.of(Invoices.class), "--coordination.page.actions=true");
        ConfigurableApplicationContext worker = start(
                "worker",
                List.of(Invoices.class, Billing.class),
                "--coordination.page.actions=true",
                "--management.endpoint.runjob.access=unrestricted");
        JsonNode overview = awaitPage(web, page -> {
            assertThat(page.at("/scheduledJobs/jobs").findValuesAsString("name"))
                    .containsExactly(NAME_WITH_MARKUP, "invoices");
            assertThat(page.at("/scheduledJobs/jobs").findValuesAsString("instances"))
                    .containsExactly("worker", "web, worker");
            assertThat(problemMessages(page)).isEmpty();
        });
        JsonNode action = overview.at("/scheduledJobs/jobs/0/action");
        assertThat(runAction(web, ((ObjectNode) action.deepCopy()).put("token", "forged")))
                .startsWith("Refused");

        for (int failures = 1; failures <= 3; failures++) {
            assertThat(runAction(web, action)).startsWith("The run is requested.");
            int expected = failures;
            awaitPage(
                    web,
                    page -> assertThat(page.at("/scheduledJobs/jobs/0/failures").asInt())
                            .isEqualTo(expected));
        }

        JsonNode overviewAfterFailures = awaitPage(
                web,
                page -> assertThat(problemMessages(page))
                        .containsExactly("The job " + NAME_WITH_MARKUP + " has failed 3 times in a row."));
        eventually(() -> assertThat(get(worker, "health/coordination")
                        .at("/details/problems/0")
                        .asString())
                .startsWith(problemMessages(overviewAfterFailures).get(0)));
        assertThat(overviewAfterFailures.at("/problems/0/action")).isEqualTo(action);
        assertThat(overviewAfterFailures
                        .at("/scheduledJobs/jobs/0/lastRun/message")
                        .asString())
                .isEqualTo("The bank is down");
        assertThat(overviewAfterFailures.at("/scheduledJobs/jobs/0/history").findValuesAsString("failure"))
                .containsExactlyElementsOf(Collections.nCopies(3, IllegalStateException.class.getName()));
        assertThat(overviewAfterFailures.at("/scheduledJobs/jobs/1").has("history"))
                .isFalse();
        assertThat(gauge(worker, "failures")).isEqualTo(3);
        assertThat(gauge(worker, "last.success")).isNaN();

        worker.getBean(Billing.class).repair();
        assertThat(requestRun(worker, "billing").path("requested").asBoolean()).isFalse();
        assertThat(requestRun(worker, NAME_WITH_MARKUP).path("requested").asBoolean())
                .isTrue();

        awaitPage(web, page -> assertThat(problemMessages(page)).isEmpty());
        eventually(() -> assertThat(get(worker, "coordination?name=billing").at("/scheduledJobs/jobs"))
                .singleElement()
                .satisfies(job -> {
                    assertThat(job.path("schedules").toString()).isEqualTo("[\"cron 0 0 0 29 2 *\"]");
                    assertThat(job.path("nextRun").asString()).contains("-02-2");
                    assertThat(job.path("lastRun").path("cause").asString()).isEqualTo("manual");
                    assertThat(job.path("history").findValuesAsString("instance"))
                            .containsOnly("worker");
                    assertThat(job.path("history").findValuesAsString("outcome"))
                            .containsExactly("succeeded", "failed", "failed", "failed");
                }));
        assertThat(worker.getBean(AuditedApplication.class).auditedTypes())
                .hasSize(7)
                .endsWith("COORDINATION_ACTION", "JOB_RUN_REQUESTED", "JOB_RUN_REQUESTED");
        for (String endpoint : List.of("runjob", "pausejob")) {
            assertThat(EndpointRequest.send(port(web), "POST", endpoint, "{}").statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void operatorPausesAndResumesJobAndListener() throws Exception {
        ConfigurableApplicationContext web = start(
                "web",
                List.of(Invoices.class, Shipping.class),
                "--coordination.page.actions=true",
                "--management.endpoint.pausejob.access=unrestricted",
                "--management.endpoint.pauselistener.access=unrestricted");

        assertThat(pause(web, "pausejob", "unknown").path("outcome").asString()).startsWith("Refused");
        assertThat(pause(web, "pausejob", "invoices").path("done").asBoolean()).isTrue();
        assertThat(pause(web, "pauselistener", "shipping").path("done").asBoolean())
                .isTrue();

        JsonNode overview = awaitPage(
                web,
                page -> assertThat(problemMessages(page))
                        .hasSize(2)
                        .allMatch(problem -> problem.contains("was paused by anonymous at ")));
        assertThat(overview.at("/scheduledJobs/jobs/0/pause/by").asString()).isEqualTo("anonymous");
        MeterRegistry meters = web.getBean(MeterRegistry.class);
        eventually(
                () -> assertThat(meters.get("coordination.job.paused").gauge().value())
                        .isOne());
        assertThat(runAction(web, overview.at("/scheduledJobs/jobs/0/pauseAction")))
                .contains("is resumed");
        assertThat(EndpointRequest.send(port(web), "DELETE", "pauselistener?name=shipping", "")
                        .body())
                .contains("is resumed");
        awaitPage(web, page -> assertThat(problemMessages(page)).isEmpty());
        assertThat(web.getBean(AuditedApplication.class).auditedTypes())
                .containsExactly(
                        "JOB_PAUSED", "LISTENER_PAUSED", "COORDINATION_ACTION", "JOB_RESUMED", "LISTENER_RESUMED");
    }

    private static JsonNode pause(ConfigurableApplicationContext instance, String endpoint, String name)
            throws Exception {
        return EndpointRequest.post(port(instance), endpoint, "{\"name\": \"" + name + "\"}");
    }

    static class Shipping {

        @CausalListener(topic = "sales", name = "shipping", oncePerApplication = true)
        public void ship(String order) {}
    }

    @Test
    void instanceWithoutJobsListsManyJobsOfAnotherInstance() throws Exception {
        ConfigurableApplicationContext web = start("web", List.of(), "--coordination.peers.direct=false");
        assertThat(get(web, "coordinationpage").has("scheduledJobs")).isFalse();
        assertThat(get(web, "coordination").has("scheduledJobs")).isFalse();
        ConfigurableApplicationContext worker =
                start("worker", List.of(), "--coordination.page.actions=true", "--coordination.peers.direct=false");

        for (int number = 0; number < 500; number++) {
            Object unused = worker.getBean(JobRegistry.class)
                    .add(
                            "export [" + UUID.randomUUID() + "]",
                            JobSettings.of(Duration.ofSeconds(30)),
                            new Schedule.FixedRate(Duration.ofDays(1)),
                            Duration.ofHours(1),
                            firing -> {});
        }

        JsonNode overview = awaitPage(
                web, page -> assertThat(page.at("/scheduledJobs/jobs")).hasSize(500));
        assertThat(overview.at("/scheduledJobs/complete").asBoolean()).isTrue();
        assertThat(overview.findValues("action")).allMatch(JsonNode::isNull);
        JsonNode section = get(worker, "coordination").path("scheduledJobs");
        assertThat(section.path("total").asInt()).isEqualTo(500);
        assertThat(section.path("jobs")).hasSize(100);
    }

    private ConfigurableApplicationContext start(String node, List<Class<?>> jobs, String... arguments) {
        running.push(new SpringApplicationBuilder(AuditedApplication.class)
                .sources(jobs.toArray(Class<?>[]::new))
                .properties(
                        "server.port=0",
                        "spring.application.name=" + application,
                        "spring.datasource.url=jdbc:h2:mem:" + application + ";DB_CLOSE_DELAY=-1",
                        "coordination.store=jdbc",
                        "coordination.peers.address=localhost",
                        "coordination.node-id=" + node,
                        "management.endpoint.health.show-details=always",
                        "management.endpoints.web.exposure.include=coordination,coordinationpage,health,runjob,pausejob,pauselistener")
                .run(arguments));
        return running.element();
    }

    /** Waits until the page meets the condition and returns it, including the history of the billing job. */
    private static JsonNode awaitPage(ConfigurableApplicationContext instance, Consumer<JsonNode> condition) {
        AtomicReference<JsonNode> page = new AtomicReference<>();
        eventually(() -> {
            page.set(get(
                    instance, "coordinationpage?job=" + URLEncoder.encode(NAME_WITH_MARKUP, StandardCharsets.UTF_8)));
            condition.accept(page.get());
        });
        return Objects.requireNonNull(page.get());
    }

    private static List<String> problemMessages(JsonNode page) {
        return page.path("problems").findValuesAsString("sentence");
    }

    private static String runAction(ConfigurableApplicationContext instance, JsonNode action) throws Exception {
        return EndpointRequest.post(port(instance), "coordinationpage", action.toString())
                .path("outcome")
                .asString();
    }

    private static JsonNode requestRun(ConfigurableApplicationContext instance, String job) throws Exception {
        return EndpointRequest.post(port(instance), "runjob", "{\"name\": \"" + job + "\"}");
    }

    private static JsonNode get(ConfigurableApplicationContext instance, String endpoint) throws Exception {
        return EndpointRequest.readJson(EndpointRequest.send(port(instance), "GET", endpoint, ""));
    }

    private static int port(ConfigurableApplicationContext instance) {
        return instance.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    private static double gauge(ConfigurableApplicationContext instance, String name) {
        return instance.getBean(MeterRegistry.class)
                .get("coordination.job." + name)
                .tag("name", NAME_WITH_MARKUP)
                .gauge()
                .value();
    }

    @EnableScheduling
    static class Invoices {

        @Scheduled(cron = "0 0 0 29 2 *")
        @SchedulerLock(name = "invoices")
        public void send() {}
    }

    public static class Billing {

        private volatile boolean isBroken = true;

        public String getTenant() {
            return "<b>north</b> & süd";
        }

        public void repair() {
            isBroken = false;
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @SchedulerLock(name = "billing", key = "target.tenant")
        public void bill() {
            if (isBroken) {
                throw new IllegalStateException("The bank is down");
            }
        }
    }
}
