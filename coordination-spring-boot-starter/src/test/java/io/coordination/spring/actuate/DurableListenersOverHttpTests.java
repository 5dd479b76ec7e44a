package io.coordination.spring.actuate;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PublishOptions;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.timer.Timers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Tests how an operator manages the durable listener of one instance (the worker) through another instance that has no
 * listeners.
 */
@Timeout(180)
@Tag("system")
class DurableListenersOverHttpTests {

    private static final String[] ENABLE_ACTIONS = {
        "--coordination.page.actions=true",
        "--management.endpoint.deadletters.access=unrestricted",
        "--management.endpoint.retirelistener.access=unrestricted"
    };
    private static final String ALL_SHIPPING_DEAD_LETTERS = "{\"subscriber\": \"shipping\"}";
    private static final String RETIRE_SHIPPING = "{\"topic\": \"sales\", \"listener\": \"shipping\"}";

    private final String databaseUrl = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final Deque<ConfigurableApplicationContext> runningContexts = new ArrayDeque<>();
    private ConfigurableApplicationContext web;

    /** One test switches logging off, which would outlast its application. */
    @AfterEach
    void restoreLogging() {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.coordination", null);
    }

    @AfterEach
    void stopAll() {
        runningContexts.forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void newInstanceListsRedeliversAndDiscardsDeadLetters() throws Exception {
        ConfigurableApplicationContext first = startWorker();
        failToShip(first, 3);
        first.close();
        startWeb(ENABLE_ACTIONS);
        Shipping shipping = startWorker().getBean(Shipping.class);
        shipping.isDown = false;

        JsonNode letters = get("deadletters?subscriber=shipping").path("deadLetters");
        assertThat(letters.findValuesAsString("payload")).allMatch(payload -> payload.contains("secret"));
        assertThat(letters.findValuesAsString("headers"))
                .hasSize(3)
                .allMatch(text -> text.matches("\\{tenant=secret.+<b>}"));
        assertThat(letters.findValuesAsString("node")).containsExactly("worker", "worker", "worker");
        assertThat(get("deadletters?limit=2").path("deadLetters")).hasSize(2);
        eventually(() -> {
            JsonNode reported = get("coordination?name=sales").path("durable").path("deadLetters");
            assertThat(reported.findValuesAsString("failure")).hasSize(3).allMatch(text -> text.contains("No carrier"));
            assertThat(reported.findValues("payload")).isEmpty();
            assertThat(reported.findValues("headers")).isEmpty();
            assertThat(gauge("dead.letters.stored")).isEqualTo(3);
            assertThat(gauge("dead.letters.kept")).isEqualTo(3);
            assertThat(page().path("storedDeadLetters")).hasSize(3);
            assertThat(page().path("problems").toString()).contains("tenant=secret");
            assertThat(page().path("deadLetters")).isEmpty();
            assertThat(problemMessages())
                    .singleElement()
                    .asString()
                    .startsWith("shipping has 3 stored dead letters of sales");
            assertThat(get("health/coordination").at("/details/problems/0").asString())
                    .startsWith("shipping has 3 stored dead letters of sales");
        });
        assertThat(get("coordination?name=other").path("durable").path("deadLetters"))
                .isEmpty();

        assertThat(send("DELETE", "deadletters?subscriber=shipping&di=1").statusCode())
                .isEqualTo(400);
        String id = letters.get(0).path("id").asString();
        assertThat(discard("subscriber=mail&id=" + id)).isZero();
        assertThat(discard("subscriber=shipping&id=" + id)).isOne();
        String singleMessageRequest =
                "{\"subscriber\": \"shipping\", \"message\": " + letters.get(1).path("message") + "}";
        assertThat(post("deadletters", singleMessageRequest).path("given").asInt())
                .isOne();
        eventually(() -> assertThat(shipping.shipped).hasSize(1));
        eventually(() -> assertThat(page().path("storedDeadLetters")).hasSize(1));
        assertThat(runAction(page().at("/storedDeadLetters/0/actions/0"))).isEqualTo("1 dead letter was redelivered.");

        eventually(() -> assertThat(shipping.shipped).hasSize(2));
        assertThat(letters.get(0).path("payload").asString()).doesNotContain(shipping.shipped);
        assertThat(auditedTypes())
                .containsExactly(
                        "DEAD_LETTERS_DISCARDED",
                        "DEAD_LETTERS_GIVEN_AGAIN",
                        "COORDINATION_ACTION",
                        "DEAD_LETTERS_GIVEN_AGAIN");
    }

    @Test
    void pageDiscardsDeadLetterOfOneInstanceOnly() throws Exception {
        web = start("web", ENABLE_ACTIONS, AuditedApplication.class, Board.class);
        start("other", ENABLE_ACTIONS, AuditedApplication.class, Board.class);
        publish(web, "returns", 1);
        eventually(() -> {
            JsonNode page = page();
            assertThat(page.path("instances").findValuesAsString("answers")).containsExactly("true", "true");
            assertThat(page.path("storedDeadLetters")).hasSize(2);
            assertThat(page.path("problems")).hasSize(1);
        });

        assertThat(runAction(page().at("/storedDeadLetters/0/actions/1"))).isEqualTo("1 dead letter was discarded.");

        assertThat(get("deadletters").path("deadLetters")).hasSize(1);
    }

    @Test
    void redeliverAllRetriesEachDeadLetterOnceAcrossBatches() throws Exception {
        startWeb(ENABLE_ACTIONS);
        Shipping shipping = startWorker("--logging.level.io.coordination=off").getBean(Shipping.class);
        failToShip(web, 1_050);
        JsonNode found = search("secret+1049");
        assertThat(found.path("storedDeadLetters").findValuesAsString("key")).containsExactly("key of secret 1049");
        assertThat(found.findValues("pendingFor")).allMatch(JsonNode::isEmpty);
        assertThat(search("secret").path("storedDeadLetters")).hasSize(50);
        assertThat(search("%25'%00").values()).allMatch(JsonNode::isEmpty);

        post("deadletters", ALL_SHIPPING_DEAD_LETTERS);
        eventually(() -> assertThat(auditedTypes()).containsExactly("DEAD_LETTERS_GIVEN_AGAIN"));
        awaitDeadLetters(web, 1_050);
        assertThat(shipping.calls).hasValue(2_100);

        discard("subscriber=shipping&all=true");
        awaitDeadLetters(web, 0);
    }

    @Test
    void orphanedBacklogIsReportedUntilListenerIsRetired() throws Exception {
        startWeb(ENABLE_ACTIONS);
        ConfigurableApplicationContext worker = startWorker();
        failToShip(web, 1);
        assertThat(post("retirelistener", RETIRE_SHIPPING).path("outcome").asString())
                .startsWith("Refused");
        worker.close();
        publish(web, "sales", 2);
        publish(web, "returns", 1);

        eventually(() -> {
            JsonNode row = get("coordination?name=shipping").at("/durable/listeners/0");
            assertThat(row.path("messages").asInt()).isEqualTo(2);
            assertThat(row.path("oncePerApplication").asBoolean()).isTrue();
            assertThat(row.path("instances")).isEmpty();
            assertThat(problemMessages())
                    .anyMatch(text ->
                            text.startsWith("No running instance has the listener shipping of sales; 2 messages"))
                    .anyMatch(text -> text.startsWith("returns has no registered listener; 1 message is waiting"));
            assertThat(meters().find("coordination.messages.backlog")
                            .tags("topic", "sales", "listener", "shipping")
                            .gauges())
                    .map(Gauge::value)
                    .containsExactly(2.0);
        });
        assertThat(search("secret+1").at("/messages/0/pendingFor/0").asString()).isEqualTo("shipping");
        assertThat(post("retirelistener", RETIRE_SHIPPING).path("retired").asBoolean())
                .isTrue();
        assertThat(post("retirelistener", RETIRE_SHIPPING).path("outcome").asString())
                .contains("has no listener");

        eventually(() -> {
            assertThat(meters().find("coordination.messages.backlog")
                            .tag("listener", "shipping")
                            .gauges())
                    .isEmpty();
            assertThat(problemMessages())
                    .anyMatch(text -> text.startsWith("The retired listener shipping has stored dead letters"));
        });
        assertThat(auditedTypes()).containsExactly("LISTENER_RETIRED");
        assertThat(post("deadletters", ALL_SHIPPING_DEAD_LETTERS)
                        .path("outcome")
                        .asString())
                .contains("The others are kept", "has no listener");
        assertThat(discard("subscriber=shipping&all=true")).isOne();
    }

    @Test
    void dataIsHiddenAndActionsAreDisabledByDefault() throws Exception {
        startWeb(
                "--coordination.page.hide-data=true",
                "--management.endpoint.deadletters.access=read-only",
                "--management.endpoint.lockrelease.access=unrestricted");
        startWorker("--coordination.page.hide-data=true");
        failToShip(web, 1);

        publish(web, "returns", 1);
        web.getBean(Timers.class).publishAfter("sales", "secret", "secret", Duration.ofHours(1));
        var unused = web.getBean(DistributedLockManager.class)
                .acquire(Resource.of("order", "secret"), LockOptions.defaults());
        assertThat(post("lockrelease", "{\"name\": \"order\", \"key\": \"secret\"}")
                        .toString())
                .contains("The lock is released")
                .doesNotContain("secret");

        assertThat(search("secret").values()).isNotEmpty().allMatch(JsonNode::isEmpty);
        assertThat(search("sales").path("timers")).hasSize(1);
        for (String endpoint : List.of(
                "coordination",
                "coordinationpage",
                "coordinationpage?search=r",
                "deadletters",
                "health/coordination")) {
            eventually(() -> assertThat(get(endpoint).toString())
                    .contains("IllegalStateException")
                    .doesNotContain("secret"));
        }
        assertThat(page().findValues("actions")).isNotEmpty().allMatch(JsonNode::isEmpty);
        assertThat(send("DELETE", "deadletters?subscriber=shipping&all=true").statusCode())
                .isEqualTo(405);
        assertThat(send("POST", "retirelistener").statusCode()).isEqualTo(404);
    }

    @Test
    void previousValuesAreShownWhileDatabaseHangs() throws Exception {
        startWeb(ENABLE_ACTIONS);
        publish(web, "returns", 1);
        eventually(() -> {
            assertThat(get("coordination").at("/durable/listeners")).isNotEmpty();
            assertThat(page().path("durableListeners")).isNotEmpty();
        });

        try (Connection connection = DriverManager.getConnection(databaseUrl, "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("set exclusive 1");
            JsonNode durable = get("coordination").path("durable");
            assertThat(durable.path("problem").asString()).startsWith("The database");
            assertThat(durable.path("listeners")).isNotEmpty();
            assertThat(page().at("/problems/0").toString())
                    .containsPattern("cannot read the backlogs|Durable messages are neither");
            assertThat(gauge("dead.letters.kept")).isZero();
            statement.execute("set exclusive 0");
        }

        eventually(() ->
                assertThat(get("coordination").path("durable").has("problem")).isFalse());
    }

    @Test
    void databaseErrorMessageIsOmittedWhenDataIsHidden() throws Exception {
        startWeb("--coordination.page.hide-data=true", "--management.endpoint.deadletters.access=unrestricted");
        web.getBean(JdbcTemplate.class).execute("alter table coordination_outbox_dead_letter drop column payload");
        String failure = "The database call failed: io.coordination.jdbc.internal.schema.MissingTableException";

        eventually(() -> {
            assertThat(get("coordination").at("/durable/problem").asString()).isEqualTo(failure);
            assertThat(page().path("problems").findValuesAsString("Cause")).containsExactly(failure);
        });
        assertThat(search("7").at("/gaps/0").asString()).isEqualTo("The search is incomplete. " + failure);
        assertThat(get("deadletters").toString()).isEqualTo("{\"problem\":\"" + failure + "\"}");
        assertThat(post("deadletters", ALL_SHIPPING_DEAD_LETTERS)
                        .path("outcome")
                        .asString())
                .endsWith(failure);
    }

    private void startWeb(String... arguments) {
        web = start("web", arguments, AuditedApplication.class);
    }

    private ConfigurableApplicationContext startWorker(String... arguments) {
        return start("worker", arguments, AuditedApplication.class, Shipping.class);
    }

    private ConfigurableApplicationContext start(String node, String[] arguments, Class<?>... sources) {
        runningContexts.push(new SpringApplicationBuilder(sources)
                .properties(
                        "server.port=0",
                        "spring.datasource.url=" + databaseUrl,
                        "coordination.store=jdbc",
                        "coordination.node-id=" + node,
                        "coordination.peers.address=localhost",
                        "spring.main.web-application-type=" + (node.equals("web") ? "servlet" : "none"),
                        "coordination.messages.topics.sales.publish=durable",
                        "coordination.messages.topics.returns.publish=durable",
                        "management.endpoint.health.show-details=always",
                        "management.endpoints.web.exposure.include=coordination,coordinationpage,deadletters,health,lockrelease,retirelistener")
                .run(arguments));
        return runningContexts.element();
    }

    private static void publish(ConfigurableApplicationContext instance, String topic, int count) {
        CrossInstanceSynchronizer synchronizer = instance.getBean(CrossInstanceSynchronizer.class);
        instance.getBean(TransactionTemplate.class)
                .executeWithoutResult(transaction -> IntStream.range(0, count)
                        .forEach(number -> synchronizer.publish(
                                topic,
                                "secret " + number,
                                PublishOptions.defaults().withHeader("tenant", "secret\n<b>"))));
    }

    private static void failToShip(ConfigurableApplicationContext instance, int count) {
        publish(instance, "sales", count);
        awaitDeadLetters(instance, count);
    }

    private static void awaitDeadLetters(ConfigurableApplicationContext instance, long count) {
        eventually(() -> assertThat(instance.getBean(DurableListeners.class).backlogs())
                .filteredOn(backlog -> backlog.listener().equals("shipping"))
                .singleElement()
                .returns(0L, ListenerBacklog::messages)
                .returns(count, ListenerBacklog::deadLetters));
    }

    private JsonNode search(String encodedText) throws Exception {
        return get("coordinationpage?search=" + encodedText).path("found");
    }

    private JsonNode page() throws Exception {
        return get("coordinationpage");
    }

    private List<String> problemMessages() throws Exception {
        return page().path("problems").findValuesAsString("sentence");
    }

    private String runAction(JsonNode action) throws Exception {
        return post("coordinationpage", action.toString()).path("outcome").asString();
    }

    private int discard(String query) throws Exception {
        return EndpointRequest.readJson(send("DELETE", "deadletters?" + query))
                .path("discarded")
                .asInt();
    }

    private JsonNode get(String endpoint) throws Exception {
        return EndpointRequest.readJson(send("GET", endpoint));
    }

    private JsonNode post(String endpoint, String body) throws Exception {
        return EndpointRequest.post(port(), endpoint, body);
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

    private double gauge(String name) {
        return meters().find("coordination.messages." + name).gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    private List<String> auditedTypes() {
        return web.getBean(AuditedApplication.class).auditedTypes();
    }

    static class Board {

        @CausalListener(topic = "returns", name = "board", attempts = 1)
        void show(String order) {
            throw new IllegalStateException("Cannot display " + order);
        }
    }

    static class Shipping {

        private final List<String> shipped = new CopyOnWriteArrayList<>();
        private final AtomicInteger calls = new AtomicInteger();
        private volatile boolean isDown = true;

        @CausalListener(
                topic = "sales",
                name = "shipping",
                oncePerApplication = true,
                key = "'key of ' + #order",
                attempts = 1)
        void ship(String order) {
            calls.incrementAndGet();
            if (isDown) {
                throw new IllegalStateException("No carrier for " + order);
            }
            shipped.add(order);
        }
    }
}
