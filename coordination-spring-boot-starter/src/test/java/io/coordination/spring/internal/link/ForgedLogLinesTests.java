package io.coordination.spring.internal.link;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.ProcessId;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.Operator;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.page.CoordinationPageEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Verifies that text from another instance or from the store cannot start a new log line, even if it contains a line
 * break.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class ForgedLogLinesTests {

    private static final String TEXT_WITH_LINE_BREAK = "text\nFORGED";
    private static final String SANITIZED = "text?FORGED";

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    @AfterEach
    void assertNoForgedLine(CapturedOutput output) {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.coordination.lock", null);
        assertThat(output.getAll()).doesNotContain("\nFORGED");
    }

    @Test
    void exceptionsQuotingPayloadAreSanitized(CapturedOutput output) {
        ConfigurableApplicationContext publisher = start("REDIS", "publisher", Application.class);
        start("REDIS", "listener", Listeners.class);
        eventually(() -> assertThat(publisher
                        .getBean(CrossInstanceSynchronizer.class)
                        .status()
                        .members())
                .hasSize(1));

        publisher.getBean(CrossInstanceSynchronizer.class).publish("words", TEXT_WITH_LINE_BREAK);
        publisher.getBean(CrossInstanceSynchronizer.class).publish("amounts", Map.of("value", TEXT_WITH_LINE_BREAK));

        eventually(() -> assertThat(output.getAll())
                .contains("words has given up", "Unknown word " + SANITIZED)
                .contains("amounts has given up", "InvalidFormatException"));
    }

    @Test
    void durableListenerExceptionsAreSanitized(CapturedOutput output) {
        ConfigurableApplicationContext instance =
                start("H2", "listener", Listeners.class, "--coordination.messages.topics.words.publish=durable");

        instance.getBean(CrossInstanceSynchronizer.class).publish("words", TEXT_WITH_LINE_BREAK);

        eventually(() ->
                assertThat(output.getAll()).contains("It is stored as a dead letter", "Unknown word " + SANITIZED));
    }

    @Test
    void holderThreadAndOperatorNamesAreSanitized(CapturedOutput output) throws Exception {
        ConfigurableApplicationContext holder = start("REDIS", "holder", Application.class);
        ConfigurableApplicationContext other = start("REDIS", "other", Application.class);
        Resource seat = Resource.named("seat");
        String originalThreadName = Thread.currentThread().getName();
        Thread.currentThread().setName(TEXT_WITH_LINE_BREAK);
        DistributedLockManager locks = holder.getBean(DistributedLockManager.class);
        CompletableFuture<Lease> lease =
                locks.acquireAsync(seat, locks.optionsFor(seat)).toCompletableFuture();
        Thread.currentThread().setName(originalThreadName);
        // Enable tracing only now: the renamed thread may log the grant itself, and the log pattern prints its name
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.coordination.lock", LogLevel.TRACE);
        String target = "seat " + lease.get().token();

        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> other.getBean(DistributedLockManager.class)
                        .acquire(seat, LockOptions.defaults().withWaitAtMost(Duration.ZERO)))
                .withMessageContaining(SANITIZED);

        JsonNode page = JsonMapper.shared()
                .valueToTree(holder.getBean(CoordinationPageEndpoint.class).overview("seat"));
        String token = page.at("/locks/0/action/token").asString();
        eventually(() -> {
            other.getBean(CoordinationPageEndpoint.class)
                    .act("release", "holder", target, token, new Operator(TEXT_WITH_LINE_BREAK));
            assertThat(output.getAll()).contains(SANITIZED + " requested release", "at the request of " + SANITIZED);
        });
    }

    @Test
    void malformedProcessIdIsSanitized() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ProcessId.parse("node/" + TEXT_WITH_LINE_BREAK))
                .withMessageContaining(SANITIZED);
    }

    private ConfigurableApplicationContext start(String store, String node, Class<?> application, String... arguments) {
        Stream<String> commonArguments = Stream.of(
                "--coordination.node-id=" + node,
                "--coordination.page.actions=true",
                "--coordination.peers.direct=false",
                "--management.endpoints.web.exposure.include=coordinationpage");
        return instances.start(
                store,
                List.of(application),
                Stream.concat(commonArguments, Stream.of(arguments)).toArray(String[]::new));
    }

    @EnableStarter(with = "DataSourceTransactionManager")
    static class Application {}

    record Amount(int value) {}

    @EnableStarter(with = "DataSourceTransactionManager")
    static class Listeners {

        @CausalListener(topic = "words", name = "words", attempts = 1)
        void onWord(String word) {
            throw new IllegalStateException("Unknown word " + word);
        }

        @CausalListener(topic = "amounts", name = "amounts")
        void onAmount(Amount amount) {}
    }
}
