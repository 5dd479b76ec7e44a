package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.test.network.Ports;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** One process is repeatedly killed while it publishes durable messages, and another handles them. */
@EnabledOnOs(OS.LINUX)
@Tag("soak")
class KilledPublisherTests {

    private static final int KILLS = 2;
    private static final int SALES_BETWEEN_KILLS = 150;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final int port = new Ports(ProcessHandle.current().pid()).next();
    private final Path log = Path.of("target", "processes", "seller.log");

    @Test
    @Timeout(300)
    void committedSalesAreBookedOnceDespitePublisherKills() throws Exception {
        Files.createDirectories(log.getParent());
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start()) {
            JdbcTemplate jdbc = new JdbcTemplate(postgres.getPostgresDatabase());
            jdbc.execute("create table sold (number int not null)");
            jdbc.execute("create table booked (id bigint generated always as identity, number int not null)");
            String databaseUrl = postgres.getJdbcUrl("postgres", "postgres");
            ConfigurableApplicationContext listener = startListener(databaseUrl);
            try (listener) {
                for (int run = 0; run < KILLS; run++) {
                    int target = querySaleNumbers(jdbc, "sold").size() + SALES_BETWEEN_KILLS;
                    Process seller = seller(databaseUrl);
                    try {
                        await(
                                "the seller has made enough sales",
                                () -> querySaleNumbers(jdbc, "sold").size() >= target);
                    } finally {
                        seller.destroyForcibly().waitFor();
                    }
                }

                List<Integer> sold = querySaleNumbers(jdbc, "sold");
                await(
                        "all sales are booked",
                        () -> querySaleNumbers(jdbc, "booked").size() >= sold.size());
                await(
                        "the outbox is empty",
                        () -> jdbc.queryForList("select id from coordination_outbox")
                                .isEmpty());
                assertThat(querySaleNumbers(jdbc, "booked")).isEqualTo(sold);
            }
        }
    }

    private static List<Integer> querySaleNumbers(JdbcTemplate jdbc, String table) {
        return jdbc.queryForList("select number from " + table + " order by number", Integer.class);
    }

    private static void await(String description, java.util.concurrent.Callable<Boolean> condition) {
        Awaitility.await(description).atMost(TIMEOUT).until(condition);
    }

    private ConfigurableApplicationContext startListener(String databaseUrl) {
        SpringApplication application = new SpringApplication(ListeningInstance.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        return application.run(arguments("books", databaseUrl).toArray(String[]::new));
    }

    private Process seller(String databaseUrl) throws IOException {
        List<String> command = new ArrayList<>(arguments("seller", databaseUrl));
        command.add("--coordination.peers.role=worker");
        return Jvm.start(SellingInstance.class, command, log);
    }

    private List<String> arguments(String node, String databaseUrl) {
        return List.of(
                "--coordination.node-id=" + node,
                "--coordination.peers.members.books=ws://localhost:" + port,
                "--coordination.peers.secret=a secret for tests only",
                "--coordination.peers.address=localhost",
                "--coordination.peers.grant=" + Cluster.LEASE,
                "--coordination.locks.lease=" + Cluster.LEASE,
                "--coordination.messages.patience=5s",
                "--coordination.messages.topics.sales.publish=durable",
                "--coordination.jdbc.initialize-schema=always",
                "--spring.datasource.url=" + databaseUrl);
    }
}
