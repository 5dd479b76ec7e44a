package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageRefusedException;
import io.coordination.test.network.Ports;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/** One process is repeatedly stopped or killed while it handles messages, and another keeps publishing. */
@EnabledOnOs(OS.LINUX)
class KilledListenerTests {

    private static final int KILLS = 2;
    private static final int SALES_BETWEEN_KILLS = 150;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final int port = new Ports(ProcessHandle.current().pid()).next();
    private final Path log = Path.of("target", "processes", "listener.log");

    @Test
    @Timeout(300)
    void everySaleIsBookedOnceDespiteListenerKills() throws Exception {
        Files.createDirectories(log.getParent());
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
                ConfigurableApplicationContext publisher = publisher()) {
            JdbcTemplate jdbc = new JdbcTemplate(postgres.getPostgresDatabase());
            jdbc.execute("create table booked (id bigint generated always as identity, number int not null)");
            CrossInstanceSynchronizer synchronizer = publisher.getBean(CrossInstanceSynchronizer.class);
            int published = 0;
            for (int run = 0; run <= KILLS; run++) {
                Process listenerProcess = startListener(postgres.getJdbcUrl("postgres", "postgres"));
                try {
                    awaitListenerJoined(synchronizer, jdbc);
                    int target = published + SALES_BETWEEN_KILLS;
                    while (published < target
                            || run < KILLS && bookedSales(jdbc).size() < target - SALES_BETWEEN_KILLS / 2) {
                        synchronizer.publish("sales", ++published);
                    }
                    int lastSale = published;
                    if (run == KILLS) {
                        await("all sales are booked", () -> bookedSales(jdbc).contains(lastSale));
                    }
                } finally {
                    terminate(listenerProcess, run);
                }
            }

            List<Integer> bookedSales = bookedSales(jdbc);
            assertThat(bookedSales).doesNotHaveDuplicates().isSorted();
            List<Integer> missing =
                    new ArrayList<>(IntStream.rangeClosed(1, published).boxed().toList());
            missing.removeAll(Set.copyOf(bookedSales));
            assertThat(missing).isEmpty();
        }
    }

    /** Stops the first process gracefully, and kills the later ones. */
    private static void terminate(Process listenerProcess, int run) throws InterruptedException {
        if (run == 0) {
            listenerProcess.destroy();
        } else {
            listenerProcess.destroyForcibly();
        }
        listenerProcess.waitFor();
    }

    /** Publishes probe messages, which are not counted as sales, until the current listener has booked one. */
    private static void awaitListenerJoined(CrossInstanceSynchronizer synchronizer, JdbcTemplate jdbc) {
        int initialProbeCount = probeCount(jdbc);
        Awaitility.await("the listener has joined")
                .atMost(TIMEOUT)
                // The publisher itself joins only shortly after it has started
                .ignoreExceptionsInstanceOf(MessageRefusedException.class)
                .until(() -> {
                    synchronizer.publish("sales", 0);
                    return probeCount(jdbc) > initialProbeCount;
                });
    }

    private static int probeCount(JdbcTemplate jdbc) {
        Integer probeCount = jdbc.queryForObject("select count(*) from booked where number = 0", Integer.class);
        return probeCount == null ? 0 : probeCount;
    }

    private static List<Integer> bookedSales(JdbcTemplate jdbc) {
        return jdbc.queryForList("select number from booked where number > 0 order by id", Integer.class);
    }

    private static void await(String description, java.util.concurrent.Callable<Boolean> condition) {
        Awaitility.await(description).atMost(TIMEOUT).until(condition);
    }

    private ConfigurableApplicationContext publisher() {
        SpringApplication application = new SpringApplication(Publisher.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        return application.run(arguments("publisher").toArray(String[]::new));
    }

    private Process startListener(String databaseUrl) throws IOException {
        List<String> command = new ArrayList<>(arguments("listener"));
        command.add("--coordination.peers.role=worker");
        command.add("--coordination.jdbc.initialize-schema=always");
        command.add("--spring.datasource.url=" + databaseUrl);
        return Jvm.start(ListeningInstance.class, command, log);
    }

    private List<String> arguments(String node) {
        return List.of(
                "--coordination.node-id=" + node,
                "--coordination.peers.members.publisher=ws://localhost:" + port,
                "--coordination.peers.secret=a secret for tests only",
                "--coordination.peers.address=localhost",
                "--coordination.peers.grant=" + Cluster.LEASE,
                // A listener can be slow to restart on a busy machine
                "--coordination.messages.patience=5m");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
    static class Publisher {}
}
