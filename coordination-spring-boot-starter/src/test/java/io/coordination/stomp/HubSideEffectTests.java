package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Verifies that a {@link Hub}, the WebSocket server for links, has no lasting side effects on its process. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class HubSideEffectTests {

    private static Set<String> listTempDirectories() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return files.map(Path::toString)
                    .filter(path -> path.contains(
                            "coordination-hub-" + ProcessHandle.current().pid()))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static Set<Thread> hubThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("coordination-")
                        || thread.getName().startsWith("http-nio-127.0.0.1-")
                        || thread.getName().startsWith("Catalina"))
                .collect(Collectors.toSet());
    }

    @Test
    void hubLogsNoWarnings(CapturedOutput output) {
        try (TestHub hub = TestHub.acceptingAll()) {
            for (int i = 0; i < 20; i++) {
                RawWebSocketClient.connectAndHandshake(hub.webSocketUri()).close();
            }
        }
        assertThat(output.getAll())
                .doesNotContain("WARN")
                .doesNotContain("SEVERE")
                .doesNotContain("Exception");
    }

    @Test
    void hubLeavesNoPropertiesFilesOrThreads() throws IOException {
        Set<String> properties = System.getProperties().stringPropertyNames();
        Set<String> tempDirectories = listTempDirectories();
        Set<Thread> threadsBefore = hubThreads();
        try (TestHub hub = TestHub.acceptingAll()) {
            RawWebSocketClient.connectAndHandshake(hub.webSocketUri()).close();
            assertThat(hubThreads())
                    .filteredOn(thread -> !threadsBefore.contains(thread))
                    .isNotEmpty()
                    .allMatch(Thread::isDaemon);
            try (Stream<Path> content = Files.walk(Path.of("."), 1)) {
                assertThat(content.map(Path::toString)).noneMatch(name -> name.contains("tomcat."));
            }
        }
        assertThat(System.getProperties().stringPropertyNames()).isEqualTo(properties);
        assertThat(listTempDirectories()).isEqualTo(tempDirectories);
        Awaitility.await()
                .atMost(java.time.Duration.ofSeconds(60))
                .until(() -> threadsBefore.containsAll(hubThreads()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "after"})
    @Tag("system")
    void applicationCanSetUrlStreamHandlerFactory(String order) throws Exception {
        Process application = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        UrlHandlerFactoryApplication.class.getName(),
                        order)
                .inheritIO()
                .start();
        assertThat(application.waitFor()).isZero();
    }

    /**
     * A process that sets the URL stream handler factory, which Java allows only once, before or after a hub starts.
     */
    static final class UrlHandlerFactoryApplication {

        public static void main(String[] args) {
            if (args[0].equals("before")) {
                URL.setURLStreamHandlerFactory(protocol -> null);
            }
            try (TestHub hub = TestHub.acceptingAll()) {
                RawWebSocketClient.connectAndHandshake(hub.webSocketUri()).close();
            }
            if (args[0].equals("after")) {
                URL.setURLStreamHandlerFactory(protocol -> null);
            }
        }
    }

    @Test
    void pipeClosesEvenIfRemoteEndDoesNotRead() throws Exception {
        try (TestHub hub = TestHub.acceptingAll();
                NonReadingClient nonReadingClient = new NonReadingClient(hub.transport.port())) {
            TestEndpoint hubEndpoint = hub.nextEndpoint();
            hubEndpoint.next();
            hubEndpoint.next();
            for (int i = 0; i < 400; i++) {
                hubEndpoint.send(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST])));
            }
            hubEndpoint.pipe().close();
            assertThat(hubEndpoint.closeReason()).isEqualTo("closed locally");
            assertThat(nonReadingClient.readToEnd()).isLessThan(400L * Body.LONGEST);
            TestEndpoint dialerEndpoint = TestEndpoint.dialing();
            hub.transport.dial(hub.address(), dialerEndpoint);
            dialerEndpoint.pipe();
            dialerEndpoint.send(new Frame.Hello(Greeting.of(Map.of())));
            dialerEndpoint.next();
            assertThat(dialerEndpoint.next()).isEqualTo(new Frame.Accepted());
        }
    }
}
