package io.coordination.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests runtimes that lack some elliptic curves. The JDK caches the available curves, so each test needs its own
 * process.
 */
@Tag("system")
class RestrictedRuntimeTests {

    @Test
    void instancesLinkWithoutX25519AsInFipsMode() throws IOException {
        assertThat(runWithoutAlgorithms("X25519|X448|XDH")).contains("All messages were delivered.");
    }

    @Test
    void startupWithoutAnyCurveFailsWithExplanation() throws IOException {
        assertThat(runWithoutAlgorithms(".*")).contains("LinkException", "jdk.crypto.ec");
    }

    private static String runWithoutAlgorithms(String algorithms) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RestrictedRuntimeTests.class.getName(),
                        algorithms)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    public static void main(String[] arguments) {
        Provider original = Security.getProvider("SunEC");
        Security.removeProvider(original.getName());
        // Keep the same name, because the JDK's keys look up their provider by name
        Security.addProvider(new Provider(original.getName(), "1", "fewer curves") {
            @Override
            public Provider.Service getService(String type, String algorithm) {
                return algorithm.matches("(?i)" + arguments[0]) ? null : original.getService(type, algorithm);
            }
        });
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.start("a");
        cluster.start("b");
        cluster.advance(2_000);
        cluster.assertAllMessagesDelivered();
        System.out.println("All messages were delivered.");
    }
}
