package io.coordination.spring.autoconfigure;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.jdbc.StoreBackedInstances;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Verifies that no instance misses a message or logs a warning when instances start and stop normally. The instances
 * communicate over real sockets.
 */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class GracefulShutdownTests {

    /**
     * A lease may expire and a handshake may time out when the JVM pauses, so only warnings from these loggers are
     * checked.
     */
    private static final Pattern WARNING =
            Pattern.compile(" (WARN|ERROR) .*(coordination\\.causal|MessageRuntime|is shutting down)");

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    @Test
    void listedInstanceReceivesMessagesRightAfterStartup(CapturedOutput output) {
        try (Instances members = new Instances(
                ListedApplication.class,
                WebApplicationType.NONE,
                "--coordination.peers.workers=true",
                "--coordination.peers.fresh=false")) {
            members.start("box-a");
            for (String node : List.of("box-c", "box-b")) {
                members.start(node);
            }
            members.start("worker", "--coordination.peers.role=worker");
            assertReceivedByAll(members.instance("box-a"), "first", members.all());
            members.stop("box-c");
            members.start("box-c");
            assertReceivedByAll(members.instance("worker"), "after the voter", members.all());
            members.stop("worker");
            members.start("worker", "--coordination.peers.role=worker");
            assertReceivedByAll(members.instance("box-b"), "after the worker", members.all());
            stopConcurrently(members.all());
        }
        assertThat(output.toString()).doesNotContainPattern(WARNING);
    }

    @ParameterizedTest
    @CsvSource({"H2,true", "POSTGRESQL,false"})
    void stoppedInstanceWithInboxCatchesUpAfterRestart(String store, boolean isDirect, CapturedOutput output) {
        Function<String, ConfigurableApplicationContext> startInstance = node -> instances.start(
                store,
                List.of(Application.class, Totals.class),
                "--coordination.node-id=" + node + "-" + instances.application,
                "--coordination.peers.direct=" + isDirect,
                "--coordination.messages.patience=10m");
        var remainingInstance = startInstance.apply("a");
        startInstance.apply("b").close();
        messages(remainingInstance)
                .publish("sales", "A-12", PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                .toCompletableFuture()
                .join();
        var restarted = startInstance.apply("b");
        eventually(() -> assertThat(restarted.getBean(Totals.class).counted()).containsExactly("A-12"));
        restarted.close();
        messages(remainingInstance).publish("sales", "A-13");
        remainingInstance.close();
        assertThat(output.toString()).doesNotContainPattern(WARNING);
    }

    @Test
    void publishingInstancesStopConcurrentlyWithoutWarnings(CapturedOutput output) {
        for (int i = 0; i < 3; i++) {
            instances.start("REDIS", List.of(Application.class, Prices.class), "--coordination.peers.direct=false");
        }
        stopConcurrently(instances.running);
        assertThat(output.toString()).doesNotContainPattern(WARNING);
    }

    @Test
    void durableBacklogStaysInOutbox(CapturedOutput output) {
        var instance = instances.start(
                "H2",
                List.of(Application.class),
                "--coordination.messages.topics.mails.publish=durable",
                "--coordination.messages.window=4");
        JdbcTemplate jdbc = new JdbcTemplate(instance.getBean(DataSource.class));
        // The listener fails once, and the backlog waits for its next attempt
        Duration hour = Duration.ofHours(1);
        messages(instance)
                .subscribe(Subscriber.of("mails", String.class, message -> {
                            throw new IOException("The mail server is down.");
                        })
                        .withOptions(SubscriberOptions.defaults().withBackoff(hour, hour)));
        for (int i = 0; i < 100; i++) {
            messages(instance).publish("mails", "mail " + i);
        }
        eventually(() -> assertThat(output).contains("The mail server is down."));
        int outputLengthBeforeStop = output.toString().length();
        instance.close();
        assertThat(output.toString().substring(outputLengthBeforeStop)).doesNotContainPattern(WARNING);
        assertThat(jdbc.queryForList(
                        "select id from coordination_outbox where application like ?",
                        "%" + instances.application + "%"))
                .hasSize(100);
    }

    private static void assertReceivedByAll(
            ConfigurableApplicationContext publisher,
            String price,
            Collection<ConfigurableApplicationContext> contexts) {
        messages(publisher).publish("prices", price);
        contexts.forEach(context -> eventually(
                () -> assertThat(context.getBean(Prices.class).received).contains(price)));
    }

    private static void stopConcurrently(Collection<ConfigurableApplicationContext> contexts) {
        contexts.stream()
                .map(context -> CompletableFuture.runAsync(
                        () -> {
                            messages(context).publish("prices", "last");
                            context.close();
                        },
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static CrossInstanceSynchronizer messages(ConfigurableApplicationContext instance) {
        return instance.getBean(CrossInstanceSynchronizer.class);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableStarter
    @Import(Prices.class)
    static class ListedApplication {}

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = "DataSourceTransactionManager")
    static class Application {}

    static class Prices {
        final List<String> received = new CopyOnWriteArrayList<>();

        @CausalListener("prices")
        void onPrice(String price) {
            received.add(price);
        }
    }

    static class Totals {
        private final List<String> counted = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "sales", exactlyOnce = true)
        void count(String order) {
            counted.add(order);
        }

        List<String> counted() {
            return counted;
        }
    }
}
