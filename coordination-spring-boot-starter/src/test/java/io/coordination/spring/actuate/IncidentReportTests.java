package io.coordination.spring.actuate;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.job.JobDefinition;
import io.coordination.job.JobScheduler;
import io.coordination.support.server.Postgres;
import io.coordination.test.network.Wire;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import tools.jackson.databind.JsonNode;

/** Tests that the log and the dashboard of an application with all features stay readable during an incident. */
@Timeout(180)
@Tag("system")
@ExtendWith(OutputCaptureExtension.class)
class IncidentReportTests {

    private static final PGSimpleDataSource DATABASE = Postgres.start();

    private final Wire wire = new Wire(0, DATABASE.getPortNumbers()[0]);

    @EnableScheduling
    static class Shop {

        private final Map<String, Integer> calls = new ConcurrentHashMap<>();
        private final boolean isProviderDown;

        Shop(Environment environment, Timers timers) {
            isProviderDown = environment.containsProperty("down");
        }

        public Map<String, Integer> calls() {
            return calls;
        }

        public void call(String caller) {
            int number = calls.merge(caller, 1, Integer::sum);
            if (isProviderDown) {
                throw new IllegalStateException("No answer to " + caller + " " + number);
            }
        }

        @CausalListener(topic = "orders", name = "mail", oncePerApplication = true)
        public void mail(String order) {
            call("mail");
        }

        @CausalListener(topic = "news", name = "feed", attempts = 1)
        public void feed(String order) {
            call("feed");
        }

        @Scheduled(fixedDelay = 100)
        @SchedulerLock(name = "report")
        public void report() {
            call("report");
        }

        @LeaderOnly("billing")
        public void bill() {}

        @AtomicOperation(name = "buy", rollback = "refund", durable = true, rollbackAttempts = 1)
        public void buy(String card) {
            throw new UnsupportedOperationException();
        }

        public void refund(String card) {
            call("refund");
        }

        @AtomicOperation(name = "book", id = "#seat", rollback = "cancel", rollbackAttempts = 1)
        public void book(int seat) {
            throw new UnsupportedOperationException();
        }

        public void cancel(int seat) {
            call("cancel");
        }
    }

    @AfterEach
    void closeWire() {
        wire.close();
    }

    @Test
    void repeatedFailuresLogOneStackTraceAndThenCounts(CapturedOutput output) {
        try (ConfigurableApplicationContext web = start("--down")) {
            Shop shop = web.getBean(Shop.class);
            web.getBean(JobScheduler.class)
                    .schedule(JobDefinition.fixedDelay("sync", Duration.ofMillis(100)), () -> shop.call("sync"));
            IntStream.range(0, 20).forEach(number -> {
                Stream.of("orders", "news")
                        .forEach(topic ->
                                web.getBean(CrossInstanceSynchronizer.class).publish(topic, "order"));
                assertThatThrownBy(() -> shop.buy("card 4111")).isInstanceOf(UnsupportedOperationException.class);
                assertThatThrownBy(() -> shop.book(number)).isInstanceOf(UnsupportedOperationException.class);
            });

            eventually(() -> assertThat(output)
                    .contains(
                            "Failures of the listener mail: ",
                            "Dead letters of the listener feed: ",
                            "Failures of the job report: ",
                            "Failures of the job sync: ",
                            "Failed rollbacks of buy: ",
                            "Failed rollbacks of book: "));

            assertThat(shop.calls())
                    .hasSize(6)
                    .allSatisfy((caller, count) -> assertThat(output.getAll().lines())
                            .filteredOn(
                                    line -> line.startsWith("java.lang.IllegalStateException: No answer to " + caller))

                            // Spring's handler gets all failures until it has logged the first
                            .hasSizeBetween(1, caller.equals("report") ? count - 1 : 1));
            assertThat(output)
                    .doesNotContain("card 4111")
                    .contains(IntStream.range(0, 20)
                            .mapToObj(seat -> "book:" + seat + ")")
                            .toList());
        }
    }

    @Test
    void outageIsOneProblemWithItsConsequences() throws Exception {
        try (ConfigurableApplicationContext web = start()) {
            eventually(() -> assertThat(problems(web)).isEmpty());

            wire.cut();
            eventually(() -> assertThat(problems(web))
                    .singleElement()
                    .asString()
                    .contains(
                            "The store does not answer the calls of web.",
                            "No lock is granted",
                            "Jobs do not start",
                            "Timers do not fire",
                            "billing has had no leader"));
            wire.heal();

            eventually(() -> assertThat(problems(web)).isEmpty());
        }
    }

    private static JsonNode problems(ConfigurableApplicationContext web) throws Exception {
        int port = web.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        return EndpointRequest.readJson(EndpointRequest.send(port, "GET", "coordinationpage", ""))
                .path("problems");
    }

    private ConfigurableApplicationContext start(String... arguments) {
        return new SpringApplicationBuilder(AuditedApplication.class, Shop.class, TaskSchedulingAutoConfiguration.class)
                .properties(
                        "server.port=0",
                        "spring.main.web-application-type=servlet",
                        "spring.application.name=shop-" + UUID.randomUUID(),
                        "spring.datasource.url=jdbc:postgresql://localhost:" + wire.port() + "/"
                                + DATABASE.getDatabaseName() + "?user=postgres",
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.node-id=web",
                        "coordination.operations.durable.retry-backoff=15m",
                        "management.endpoints.web.exposure.include=coordinationpage")
                .run(arguments);
    }
}
