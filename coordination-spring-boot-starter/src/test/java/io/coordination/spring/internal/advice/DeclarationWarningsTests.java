package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationPeersAutoConfiguration;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.spring.internal.lock.LockContext;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncTask;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/** Tests the warnings about declarations that are valid, but do not protect what they seem to. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class DeclarationWarningsTests {

    @RegisterExtension
    final Applications applications = new Applications();

    private static List<String> warnedMethods(CapturedOutput output, Class<?> bean) {
        return Pattern.compile("WARN.*" + bean.getSimpleName() + "\\.(\\w+)\\(")
                .matcher(output.getAll())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    static class Reports {
        @WithLock
        public DeferredResult<String> deferred() {
            return new DeferredResult<>();
        }

        @AtomicOperation
        public Callable<String> callable() {
            return () -> "report";
        }

        @WithLock
        public WebAsyncTask<String> task() {
            return new WebAsyncTask<>(() -> "report");
        }

        @WithLock
        public ResponseEntity<StreamingResponseBody> stream() {
            return ResponseEntity.ok(body -> body.write(1));
        }

        @WithLock
        public SseEmitter events() {
            return new SseEmitter();
        }

        @WithLock
        public CompletableFuture<ResponseEntity<?>> future() {
            return new CompletableFuture<>();
        }

        @WithLock
        public List<Callable<String>> plan() {
            return List.of();
        }
    }

    @Test
    void workThatRunsAfterTheReturnIsReported(CapturedOutput output) {
        applications.start("NONE", List.of(Reports.class), "coordination.store=local");
        assertThat(warnedMethods(output, Reports.class))
                .containsExactlyInAnyOrder("deferred", "callable", "task", "stream", "events");
    }

    @Configuration(proxyBeanMethods = false)
    static class Runners {

        @Bean
        @WithLock
        CommandLineRunner locked() {
            return arguments -> {};
        }

        @Bean
        @AtomicOperation
        Runnable operation() {
            return () -> {};
        }
    }

    @Test
    void annotationOnABeanMethodIsReported(CapturedOutput output) {
        applications.start("NONE", List.of(Runners.class), "coordination.store=local");

        assertThat(warnedMethods(output, Runners.class)).containsExactlyInAnyOrder("locked", "operation");
    }

    static class Orders {
        @WithLock("order-{number}")
        public void braces(long number) {}

        @WithLock("order-{orderId}")
        public void otherId(long number) {}

        @WithLock("order-{0}")
        public void index(long id) {}

        @WithLock(name = "order", key = "'order-#id'")
        public void quotedKey(long id) {}

        @AtomicOperation(name = "charge", id = "'{id}'")
        public void quotedId(long id) {}

        @WithLock("{shop}:stock")
        public void hashTag(long id) {}

        @WithLock(name = "order", key = "'order-#' + #id")
        public void joined(long id) {}

        @WithLock(name = "${id:order}", key = "'all'")
        public void constant(long id) {}
    }

    @Test
    void placeholderThatIsTakenLiterallyIsReported(CapturedOutput output) {
        applications.start("NONE", List.of(Orders.class), "coordination.store=local");
        assertThat(warnedMethods(output, Orders.class))
                .containsExactlyInAnyOrder("braces", "otherId", "index", "quotedKey", "quotedId");
    }

    static class Mistyped {
        @WithLock(name = "order", key = "${key}")
        public void ship(long id) {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-#id", "order:#id", "#orderId", "id"})
    void errorForMistypedKeyProposesNoConstant(String key) {
        LockContext.with(Mistyped.class)
                .withPropertyValues("key=" + key)
                .run(app -> assertThat(app)
                        .getFailure()
                        .hasMessageContaining("'order-' + #id")
                        .hasMessageNotContaining("constant"));
    }

    record Started(long id, long importId, String file) {}

    record Finished(long importId, long customerId) {}

    static class Views {
        @CausalListener(topic = "imports", name = "started", oncePerApplication = true, key = "#event.id")
        public void started(Started event) {}

        @CausalListener(topic = "imports", name = "finished", oncePerApplication = true, key = "#event.importId")
        public void finished(Finished event) {}

        @CausalListener(topic = "other", name = "other-topic", oncePerApplication = true, key = "#event.importId")
        public void otherTopic(Finished event) {}
    }

    static class Independent {
        @CausalListener(topic = "imports", name = "audit", oncePerApplication = true, key = "#event.importId")
        public void audit(Started event) {}

        @CausalListener(topic = "imports", name = "same-type", oncePerApplication = true, key = "#event.importId")
        public void sameType(Started event) {}

        @CausalListener(topic = "imports", name = "other-key", oncePerApplication = true, key = "#event.customerId")
        public void otherKey(Finished event) {}
    }

    @Test
    void listenersThatSplitTheMessagesOfAKeyAreReported(CapturedOutput output) {
        applications.start("H2", List.of(Views.class, Independent.class));
        assertThat(output.getAll().lines().filter(line -> line.contains("their own order")))
                .singleElement()
                .asString()
                .contains("\"started\"", "\"finished\"", "sealed interface")
                .doesNotContain("other-topic");
        assertThat(output).contains("open encrypted links to").doesNotContain("ws://");
    }

    @ParameterizedTest
    @CsvSource({"2, auto, true", "3, auto, false", "2, local, false"})
    void twoVotersAreReported(int count, String store, boolean isReported, CapturedOutput output) throws IOException {
        try (ServerSocket silentVoters = new ServerSocket(0)) {
            String[] properties = Stream.concat(
                            IntStream.range(0, count)
                                    .mapToObj(i -> "coordination.peers.members.box" + i + "=ws://127.0.0.1:"
                                            + silentVoters.getLocalPort()),
                            Stream.of(
                                    "coordination.node-id=box0",
                                    "coordination.peers.port=0",
                                    "coordination.store=" + store,
                                    "coordination.peers.secret=" + UUID.randomUUID()))
                    .toArray(String[]::new);
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(
                            CoordinationPeersAutoConfiguration.class, CoordinationAutoConfiguration.class))
                    .withPropertyValues(properties)
                    .run(app -> assertThat(app).hasNotFailed());
            assertThat(output.getAll().contains("lists two voters")).isEqualTo(isReported);
        }
    }
}
