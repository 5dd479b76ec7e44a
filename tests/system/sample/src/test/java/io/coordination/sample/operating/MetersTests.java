package io.coordination.sample.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import io.coordination.sample.show.ShowRepository;
import io.coordination.shop.Shop;
import io.coordination.shop.Tickets;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/** Checks that running instances export all meters that the alerts and the dashboard query. */
@BoxOfficeTest
class MetersTests {

    private static final List<String> NODE_IDS = List.of("box-a", "box-b", "box-c");

    @Autowired
    BoxOfficeCluster cluster;

    @Autowired
    ShowRepository shows;

    /** Some meters appear only after their first event. */
    @BeforeEach
    void runFailedAndSuccessfulPurchase() {
        long seat = shows.create("Matinee", 1).seats().get(0).id();
        for (String fault : List.of("OUT_OF_PAPER", "NONE")) {
            cluster.http("box-a")
                    .post()
                    .uri("/api/seats/{id}/purchase?buyer=ada&fault={fault}", seat, fault)
                    .exchange()
                    .returnResult();
        }
    }

    @Test
    void allQueriedMetersExist() {
        List<Query> queries = Stream.concat(
                        DeploymentFiles.alerts().map(MetersTests::alertQuery),
                        panels().flatMap(MetersTests::panelQueries))
                .toList();

        assertThat(queries).hasSizeGreaterThan(40);
        try (ConfigurableApplicationContext shop = startShop();
                ConfigurableApplicationContext secondShop = startShop()) {
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                Scrape scrape = Scrape.read(scrapeInstances()
                        + shop.getBean(PrometheusMeterRegistry.class).scrape()
                        + secondShop.getBean(PrometheusMeterRegistry.class).scrape());
                assertThat(queries)
                        .allSatisfy(
                                query -> assertThat(scrape.findMissing(query)).isEmpty());
            });
        }
    }

    /**
     * Starts another application for the meters that the box office lacks: those of durable topics, discovery and the
     * JDBC store.
     */
    private static ConfigurableApplicationContext startShop() {
        return new SpringApplicationBuilder(Shop.class, Tickets.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.config.name=shop",
                        "spring.sql.init.mode=never",
                        "spring.datasource.url=jdbc:h2:mem:meters;DB_CLOSE_DELAY=-1",
                        "coordination.store=jdbc",
                        "coordination.peers.direct=false",
                        "coordination.messages.topics.invoices.publish=durable")
                .run();
    }

    private String scrapeInstances() {
        return NODE_IDS.stream()
                .map(nodeId -> cluster.http(nodeId)
                        .get()
                        .uri("/actuator/prometheus")
                        .exchange()
                        .expectStatus()
                        .isOk()
                        .expectBody(String.class)
                        .returnResult()
                        .getResponseBody())
                .map(Objects::requireNonNull)
                .collect(Collectors.joining());
    }

    private static Query alertQuery(JsonNode alert) {
        return Query.of(
                alert.path("expr").asString(),
                alert.path("annotations").valueStream().map(JsonNode::asString).toList());
    }

    private static Stream<JsonNode> panels() {
        return DeploymentFiles.dashboard().path("panels").valueStream();
    }

    private static Stream<Query> panelQueries(JsonNode panel) {
        return panel.path("targets")
                .valueStream()
                .map(target -> Query.of(
                        target.path("expr").asString(),
                        List.of(target.path("legendFormat").asString(""))));
    }
}
