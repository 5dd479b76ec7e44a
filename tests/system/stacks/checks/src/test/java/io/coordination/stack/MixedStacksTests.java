package io.coordination.stack;

import static io.coordination.stack.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Runs one application on all supported stacks (versions of Spring Boot and its libraries) simultaneously, with a
 * shared database, as in a rolling update.
 */
class MixedStacksTests {

    private static final List<Instance> SHOPS = new ArrayList<>();
    private static EmbeddedPostgres database;

    @BeforeAll
    static void start() throws Exception {
        database = EmbeddedPostgres.builder().setPort(Instance.PORTS.next()).start();
        start(Stack.OLDEST, "LeaseLockRegistry");
        start(Stack.JACKSON2, "CoordinationLockRegistry");
        start(Stack.NEWEST, "CoordinationLockRegistry");
        for (Instance shop : SHOPS) {
            shop.awaitStart();
        }
        for (Instance shop : SHOPS) {
            eventually(() -> assertThat(
                            shop.actuator("coordinationpage").path("instances").findValuesAsString("answers"))
                    .as("the instances that respond to %s", shop)
                    .containsExactly("true", "true", "true"));
        }
    }

    private static void start(Stack stack, String registry) throws IOException {
        SHOPS.add(new Instance(
                stack.toString(),
                stack.runtimeClassPath(),
                "shop.ShopApplication",
                List.of(
                        "coordination.node-id=" + stack,
                        "spring.datasource.url=" + database.getJdbcUrl("postgres", "postgres"),
                        "shop.registry=" + registry)));
    }

    @AfterAll
    static void stop() throws IOException {
        SHOPS.forEach(Instance::close);
        database.close();
    }

    static Stream<Arguments> shops() {
        return SHOPS.stream().map(shop -> Arguments.argumentSet(shop.toString(), shop));
    }

    /** Returns every ordered pair of different stacks. */
    static Stream<Arguments> pairs() {
        return SHOPS.stream()
                .flatMap(first -> SHOPS.stream()
                        .filter(second -> second != first)
                        .map(second -> Arguments.argumentSet(first + " and " + second, first, second)));
    }

    @Test
    void eachStackHasItsOwnLibraries() {
        assertThat(Stack.OLDEST.runtimeClassPath().toString())
                .contains("spring-boot-3.5.", "spring-integration-core-6.", "shedlock-core-6.", "jackson-databind-2.")
                .doesNotContain("jackson-databind-3.");
        assertThat(Stack.JACKSON2.runtimeClassPath().toString())
                .contains("spring-boot-4.0.", "jackson-databind-2.")
                .doesNotContain("jackson-databind-3.");
        assertThat(Stack.NEWEST.runtimeClassPath().toString())
                .contains("spring-boot-4.2.", "spring-integration-core-7.", "shedlock-core-7.", "jackson-databind-3.")
                .doesNotContain("jackson-databind-2.");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("pairs")
    void heldLockBlocksAnnotatedMethodAndLockRegistry(Instance holder, Instance other) throws Exception {
        String seat = holder + "-" + other;
        holder.post("/hold?name=seat&key=" + seat);

        assertThat(other.post("/sell?seat=" + seat)).isEqualTo("busy");
        assertThat(other.post("/registry?seat=" + seat)).isEqualTo("busy");

        holder.releaseLock(Map.of("name", "seat", "key", seat));

        eventually(() -> assertThat(other.post("/sell?seat=" + seat)).isEqualTo("done"));
        eventually(() -> assertThat(other.post("/registry?seat=" + seat)).isEqualTo("done"));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("pairs")
    void heldLockWithoutKeyBlocksShedLock(Instance holder, Instance other) throws Exception {
        String name = holder + "-" + other;
        holder.post("/hold?name=" + name);

        assertThat(other.post("/shedlock?name=" + name)).isEqualTo("busy");

        holder.releaseLock(Map.of("name", name));

        eventually(() -> assertThat(other.post("/shedlock?name=" + name)).isEqualTo("done"));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("shops")
    void jobsRun(Instance shop) {
        eventually(() -> assertThat(shop.events()).contains("job", "ShedLock job"));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("shops")
    void failedOperationIsRolledBack(Instance shop) throws Exception {
        assertThat(shop.post("/charge?id=declined-" + shop)).contains("The card is declined.");

        eventually(() -> assertThat(shop.events()).contains("refunded declined-" + shop));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("pairs")
    void repeatedOperationReturnsResultFromOtherStack(Instance first, Instance second) throws Exception {
        String id = first + "-" + second;

        assertThat(first.post("/charge?id=" + id)).isEqualTo(id);
        assertThat(second.post("/charge?id=" + id)).isEqualTo(id);

        assertThat(first.events()).contains("charged " + id);
        assertThat(second.events()).doesNotContain("charged " + id);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("shops")
    void payloadsAreWrittenByTheApplicationMapper(Instance shop) throws Exception {
        assertThat(shop.get("/payload")).contains("\"total_cents\":1500");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("shops")
    void messagesArriveUnchangedOnAllStacks(Instance publisher) throws Exception {
        assertThat(publisher.post("/publish?topic=transient&id=" + publisher)).isEqualTo("done");
        assertThat(publisher.post("/publish?topic=durable&id=" + publisher)).isEqualTo("done");

        for (Instance shop : SHOPS) {
            eventually(() -> assertThat(shop.events())
                    .as("on %s", shop)
                    .contains("transient " + publisher, "durable " + publisher));
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("pairs")
    void browserMessagesReachOtherStacks(Instance first, Instance second) {
        try (Browser sender = new Browser(first);
                Browser listener = new Browser(second)) {
            // The simple broker does not confirm a subscription
            eventually(() -> {
                sender.publish("hello from " + first);
                assertThat(listener.receivedFrames()).contains("hello from " + first);
            });
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("shops")
    void healthAndMetersAreReported(Instance shop) throws Exception {
        shop.post("/sell?seat=measured");

        eventually(() -> assertThat(
                        shop.actuator("health/coordination").path("status").asString())
                .isEqualTo("UP"));
        assertThat(shop.actuator("metrics/coordination.lock.acquire").toString())
                .contains("seat");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("shops")
    void endpointsWorkWithAndWithoutOptionalParameters(Instance shop) throws Exception {
        String name = "shown-" + shop;
        shop.post("/hold?name=" + name);

        assertThat(shop.actuator("coordination").toString()).contains(name);
        assertThat(shop.actuator("coordination?limit=1&name=" + name).findValuesAsString("since"))
                .isNotEmpty()
                .allSatisfy(Instant::parse);
        assertThat(shop.actuator("coordinationpage?search=" + name)
                        .path("locks")
                        .findValuesAsString("lock"))
                .containsOnly(name);
        for (String path : List.of(
                "deadletters", "deadletters?subscriber=any&limit=1", "stuckoperations", "stuckoperations?limit=1")) {
            assertThat(shop.actuator(path).isObject()).as(path).isTrue();
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("shops")
    void pageShowsTheJobsOfAllStacks(Instance shop) throws Exception {
        assertThat(shop.get("/actuator/coordinationpage", "text/html").body()).containsIgnoringCase("<!doctype html>");
        for (Instance other : SHOPS) {
            String job = "invoices-" + other;
            eventually(() -> assertThat(
                            shop.actuator("coordinationpage?job=" + job).at("/scheduledJobs/jobs"))
                    .filteredOn(row -> row.path("name").asString().equals(job))
                    .flatMap((JsonNode row) -> row.findValuesAsString("duration"))
                    .isNotEmpty()
                    .allMatch(duration -> duration.startsWith("PT")));
        }
    }
}
