package io.coordination.spring.actuate;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperation;
import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperations;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationBody;
import io.coordination.support.server.Postgres;
import io.coordination.test.network.Wire;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/**
 * Tests how an operator handles durable operations whose rollback fails. The backoff is one hour, so every retry is
 * started by the operator. The database is reached through a {@link Wire}, a proxy that can simulate network failures.
 */
@Timeout(180)
@Tag("system")
class StuckOperationsOverHttpTests {

    private static final String[] ENABLE_ACTIONS = {
        "--coordination.page.actions=true", "--management.endpoint.stuckoperations.access=unrestricted"
    };
    private static final String READABLE = "--management.endpoint.stuckoperations.access=read-only";
    private static final String CARD = "card 4111 of Müller";
    private static final String METER_PREFIX = "coordination.operation.durable.";

    private static final PGSimpleDataSource DATABASE = Postgres.start();

    private final String application = "shop-" + UUID.randomUUID();
    private final Wire databaseProxy = new Wire(0, DATABASE.getPortNumbers()[0]);
    private final Deque<ConfigurableApplicationContext> running = new ArrayDeque<>();
    private final List<String> refunded = new CopyOnWriteArrayList<>();
    private volatile boolean isBankDown = true;
    private ConfigurableApplicationContext web;

    /** One test switches logging off, which would outlast its application. */
    @AfterEach
    void restoreLogging() {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.coordination", null);
    }

    @AfterEach
    void stopAll() {
        databaseProxy.heal();
        running.forEach(ConfigurableApplicationContext::close);
        databaseProxy.close();
    }

    @Test
    void anotherInstanceShowsAndRetriesAStuckRollback() throws Exception {
        try (ConfigurableApplicationContext worker = start("worker")) {
            register(worker, "charge").fail("order-7");
        }
        web = start("web", ENABLE_ACTIONS);
        register(web, "charge");

        eventually(() -> {
            assertThat(gauges()).containsExactly(1.0, 1.0, 0.0);
            assertThat(get("coordination").at("/durableOperations/now/stuck").asInt())
                    .isOne();
            assertThat(problemMessages()).containsExactly("charge order-7 is stuck.");
            assertThat(page().at("/problems/0/details/Cause").asString())
                    .isEqualTo("The rollback of \"charge\" has failed:"
                            + " java.lang.IllegalStateException: Bank error with secret details");
        });
        eventually(() -> assertThat(
                        get("health/coordination").at("/details/problems/0").asString())
                .startsWith("charge order-7 is stuck."));
        JsonNode row = get("coordination?name=charge").at("/durableOperations/stuck/0");
        assertThat(row.path("operationId").asString()).isEqualTo("order-7");
        assertThat(row.path("node").asString()).isEqualTo("worker");
        assertThat(row.path("steps").toString()).isEqualTo("[\"charge\"]");
        assertThat(get("coordination?name=other").at("/durableOperations/stuck"))
                .isEmpty();
        for (String endpoint : List.of("coordination", "health")) {
            assertThat(get(endpoint).toString()).contains("order-7").doesNotContain("card");
        }
        assertThat(List.of(
                        get("stuckoperations").at("/stuck/0/arguments"),
                        page().at("/problems/0/details/Arguments"),
                        get("coordinationpage?search=4111").at("/found/stuckOperations/0/arguments")))
                .map(JsonNode::asString)
                .containsOnly("charge [\"" + CARD + "\"]");

        assertThat(retry(row.path("id").asString()).path("done").asBoolean()).isTrue();
        eventually(() -> {
            JsonNode retried = page().at("/durableOperations/stuck/0");
            assertThat(retried.path("tries").asInt()).isEqualTo(2);
            assertThat(retried.path("nextTry").asString()).startsWith("in ");
        });
        assertThat(get("health/coordination").path("status").asString()).isEqualTo("UP");
        isBankDown = false;
        assertThat(runAction(page().at("/durableOperations/stuck/0/actions/0"))).startsWith("The rollback is due now.");

        eventually(() -> {
            assertThat(gauges()).containsExactly(0.0, 0.0, 0.0);
            assertThat(count("recovered")).isOne();
            assertThat(problemMessages()).isEmpty();
            assertThat(page().path("instances").findValuesAsString("recovered")).containsExactly("1");
        });
        assertThat(refunded).containsExactly(CARD);
        assertThat(page().path("timeline").findValuesAsString("text"))
                .contains("charge order-7 was rolled back from the journal. It had started on worker.");
        assertThat(auditedTypes())
                .containsExactly("STUCK_OPERATION_RETRIED", "COORDINATION_ACTION", "STUCK_OPERATION_RETRIED");
    }

    @Test
    void resolvingOperationFreesItsIdWithoutRollback() throws Exception {
        web = start("web", ENABLE_ACTIONS);
        Payments payments = register(web, "charge");
        payments.fail("order-7");
        isBankDown = false;
        eventually(() -> assertThat(page().path("problems").findValuesAsString("id"))
                .singleElement()
                .asString()
                .startsWith("stuck "));
        assertThatThrownBy(() -> payments.run("order-7", context -> "paid"))
                .isInstanceOf(DurableOperationException.class);
        String id = get("stuckoperations").at("/stuck/0/id").asString();

        assertThat(send("DELETE", "stuckoperations").statusCode()).isEqualTo(400);
        assertThat(send("GET", "stuckoperations?limit=0").statusCode()).isEqualTo(400);
        assertThat(resolve("order-7").path("outcome").asString()).startsWith("No stuck operation has this id");
        assertThat(runAction(page().at("/durableOperations/stuck/0/actions/1"))).endsWith("Its rollback will not run.");
        assertThat(resolve(id).path("done").asBoolean()).isFalse();
        assertThat(retry(id).path("done").asBoolean()).isFalse();

        assertThat(payments.run("order-7", context -> "paid")).isEqualTo("paid");
        assertThat(payments.run("order-7", context -> "paid twice")).isEqualTo("paid");
        eventually(() -> assertThat(problemMessages()).isEmpty());
        assertThat(refunded).isEmpty();
        assertThat(List.of(count("recovered"), count("stored.results"), count("refused")))
                .containsExactly(0.0, 1.0, 1.0);
        assertThat(auditedTypes()).containsExactly("COORDINATION_ACTION", "STUCK_OPERATION_RESOLVED");
    }

    @Test
    void unknownOperationCanOnlyBeResolved() throws Exception {
        try (ConfigurableApplicationContext old = start("old")) {
            register(old, "pay").fail("order-7");
        }
        web = start("web", ENABLE_ACTIONS);
        register(web, "charge");
        String id = get("stuckoperations").at("/stuck/0/id").asString();

        retry(id);

        eventually(() -> {
            assertThat(gauges()).containsExactly(1.0, 1.0, 1.0);
            assertThat(page().at("/problems/0/details/Cause").asString())
                    .contains("no rollback for the operation \"pay\"");
            assertThat(page().at("/durableOperations/stuck/0/actions").findValuesAsString("action"))
                    .containsExactly("resolve");
        });
        assertThat(resolve(id).path("done").asBoolean()).isTrue();
        eventually(() -> assertThat(gauges()).containsExactly(0.0, 0.0, 0.0));
    }

    @Test
    void nothingAppearsUntilAnOperationIsRegistered() throws Exception {
        web = start("web", ENABLE_ACTIONS);

        assertThat(meters().getMeters())
                .noneMatch(meter -> meter.getId().getName().startsWith(METER_PREFIX));
        assertThat(get("coordination").has("durableOperations")).isFalse();
        assertThat(page().toString()).doesNotContain("durableOperations", "recovered");
        assertThat(get("stuckoperations").path("problem").asString())
                .startsWith("This instance has no durable operation");
        assertThat(retry("0".repeat(32)).path("outcome").asString())
                .startsWith("This instance has no durable operation");
        assertThat(web.getBeanFactory().containsSingleton("coordinationJournal"))
                .isFalse();

        register(web, "charge");

        eventually(() -> assertThat(gauges()).containsExactly(0.0, 0.0, 0.0));
        assertThat(page().has("durableOperations")).isTrue();
    }

    @Test
    void manyStuckOperationsAreSummarizedWithDataHidden() throws Exception {
        web = start("web", "--coordination.page.hide-data=true", "--logging.level.io.coordination=off");
        Payments payments = register(web, "charge");

        IntStream.range(0, 52).forEach(number -> payments.fail("secret-" + number));

        eventually(() -> assertThat(problemMessages())
                .hasSize(17)
                .startsWith("52 durable operations are stuck. The oldest 16 follow."));
        assertThat(page().at("/durableOperations/stuck")).hasSize(50);
        eventually(() -> assertThat(get("coordination?limit=3").at("/durableOperations/stuck"))
                .hasSize(3));
        for (JsonNode report : List.of(page(), get("coordination"), get("coordinationpage?search=charge"))) {
            assertThat(report.toString()).contains("IllegalStateException").doesNotContain("secret");
        }
        assertThat(page().findValues("actions")).isNotEmpty().allMatch(JsonNode::isEmpty);
        assertThat(send("GET", "stuckoperations").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--management.endpoints.web.exposure.include=*",
                READABLE + " --coordination.page.hide-data=true",
                READABLE
                        + " --management.endpoints.web.exposure.exclude=stuckoperations --spring.jmx.enabled=true --management.endpoints.jmx.exposure.include=stuckoperations"
            })
    void argumentsAreShownOnlyWhereTheEndpointShowsThem(String settings) throws Exception {
        web = start("web", settings.split(" "));
        register(web, "charge").fail("order-7");

        eventually(() -> assertThat(page().at("/durableOperations/stuck")).hasSize(1));

        assertThat(page() + send("GET", "stuckoperations").body()).doesNotContain("card");
        assertThat(get("coordinationpage?search=card").at("/found/stuckOperations"))
                .isEmpty();
    }

    @Test
    void longArgumentsAreShortened() throws Exception {
        web = start("web", READABLE);
        Payments payments = register(web, "charge");

        assertThatThrownBy(() -> payments.executor.execute(payments.operation
                        .of("x".repeat(20_000), context -> {
                            throw new IllegalStateException("No ticket");
                        })
                        .withOptions(options -> options.withRollbackAttempts(1))))
                .hasStackTraceContaining("No ticket");

        eventually(
                () -> assertThat(get("stuckoperations").at("/stuck/0/arguments").asString())
                        .isEqualTo("charge [\"" + "x".repeat(998) + "…"));
    }

    @Test
    void previousListIsShownWhileDatabaseIsUnreachable() throws Exception {
        web = start("web", READABLE);
        register(web, "charge").fail("order-7");
        eventually(() -> {
            assertThat(get("coordination").at("/durableOperations/stuck")).hasSize(1);
            assertThat(problemMessages()).singleElement().asString().startsWith("charge order-7 is stuck.");
            assertThat(gauges()).containsExactly(1.0, 1.0, 0.0);
        });
        assertThat(send("DELETE", "stuckoperations?id=1").statusCode()).isEqualTo(405);

        databaseProxy.silence(true, true);

        JsonNode section = get("coordination").path("durableOperations");
        assertThat(section.path("problem").asString()).startsWith("The database");
        assertThat(section.path("stuck")).hasSize(1);
        assertThat(problemMessages()).hasSize(2);
        assertThat(page().at("/problems/0").toString()).containsIgnoringCase("durable operations");
        assertThat(gauges()).containsExactly(1.0, 1.0, 0.0);

        databaseProxy.heal();
        eventually(() -> assertThat(problemMessages()).hasSize(1));
    }

    private ConfigurableApplicationContext start(String node, String... arguments) {
        running.push(new SpringApplicationBuilder(AuditedApplication.class)
                .properties(
                        "server.port=0",
                        "spring.main.web-application-type=" + (node.equals("web") ? "servlet" : "none"),
                        "spring.application.name=" + application,
                        "spring.datasource.url=jdbc:postgresql://localhost:" + databaseProxy.port() + "/"
                                + DATABASE.getDatabaseName() + "?user=postgres",
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.node-id=" + node,
                        "coordination.operations.durable.retry-backoff=1h",
                        "coordination.operations.durable.maximum-retry-backoff=1h",
                        "management.endpoint.health.show-details=always",
                        "management.endpoints.web.exposure.include=coordination,coordinationpage,health,stuckoperations")
                .run(arguments));
        return running.element();
    }

    private Payments register(ConfigurableApplicationContext instance, String name) {
        DurableOperation<String, String> operation = instance.getBean(DurableOperations.class)
                .define(name, String.class, String.class)
                .rollback((card, context) -> {
                    if (isBankDown) {
                        throw new IllegalStateException("Bank error with secret details");
                    }
                    refunded.add(card);
                })
                .register();
        return new Payments(instance.getBean(AtomicOperationExecutor.class), operation);
    }

    private record Payments(AtomicOperationExecutor executor, DurableOperation<String, String> operation) {

        String run(String id, OperationBody<String> body) throws InterruptedException {
            return executor.execute(
                    operation.of(CARD, body).withId(id).withOptions(options -> options.withRollbackAttempts(1)));
        }

        void fail(String id) {
            assertThatThrownBy(() -> run(id, context -> {
                        throw new IllegalStateException("No ticket");
                    }))
                    .hasStackTraceContaining("No ticket");
        }
    }

    private JsonNode page() throws Exception {
        return get("coordinationpage");
    }

    private List<String> problemMessages() throws Exception {
        return page().path("problems").findValuesAsString("sentence");
    }

    private String runAction(JsonNode action) throws Exception {
        return EndpointRequest.post(port(), "coordinationpage", action.toString())
                .path("outcome")
                .asString();
    }

    private JsonNode retry(String id) throws Exception {
        return EndpointRequest.post(port(), "stuckoperations", "{\"id\": \"" + id + "\"}");
    }

    private JsonNode resolve(String id) throws Exception {
        return EndpointRequest.readJson(send("DELETE", "stuckoperations?id=" + id));
    }

    private JsonNode get(String endpoint) throws Exception {
        return EndpointRequest.readJson(send("GET", endpoint));
    }

    private HttpResponse<String> send(String method, String endpoint) throws Exception {
        return EndpointRequest.send(port(), method, endpoint, "");
    }

    private int port() {
        return web.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    private MeterRegistry meters() {
        return web.getBean(MeterRegistry.class);
    }

    /** Returns the values of the open, stuck and unknown gauges, in that order. */
    private List<Double> gauges() {
        return Stream.of("open", "stuck", "unknown")
                .map(name -> meters().get(METER_PREFIX + name).gauge().value())
                .toList();
    }

    private double count(String name) {
        return meters().get(METER_PREFIX + name).functionCounter().count();
    }

    private List<String> auditedTypes() {
        return web.getBean(AuditedApplication.class).auditedTypes();
    }
}
