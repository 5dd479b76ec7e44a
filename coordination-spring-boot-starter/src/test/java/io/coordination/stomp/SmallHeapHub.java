package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coordination.ProcessId;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;

/**
 * A child process with a small heap that runs only a channel and its hub (the WebSocket server). It exits when it runs
 * out of heap.
 */
final class SmallHeapHub implements AutoCloseable {

    private static final String RESPONSE_PREFIX = "answer ";

    final int port;
    final List<String> log = new ArrayList<>();
    private final Process process;
    private final BufferedReader output;

    /**
     * Starts a hub process.
     *
     * @param keyStore the optional key store file with the certificate that the hub presents and trusts
     */
    SmallHeapHub(int heapMebibytes, String... keyStore) throws IOException {
        this(heapMebibytes, SmallHeapHub.class, keyStore);
    }

    /**
     * Starts a process with the given main class.
     *
     * @param main a class whose main method calls {@link #serve}
     */
    SmallHeapHub(int heapMebibytes, Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMebibytes + "m",
                "-XX:MaxDirectMemorySize=1m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:MarkSweepAlwaysCompactCount=1",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        output = process.inputReader();
        port = (int) nextResponse();
    }

    /** {@return the bytes of heap and direct memory that are in use after a garbage collection} */
    long measureRetainedBytes() throws IOException {
        send("");
        return nextResponse();
    }

    /** Sends a line to the standard input of the process. */
    void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    private long nextResponse() throws IOException {
        while (true) {
            String line = output.readLine();
            assertThat(line)
                    .as("the next output line of the hub, whose log so far is %s", log)
                    .isNotNull();
            if (line.startsWith(RESPONSE_PREFIX)) {
                return Long.parseLong(line.substring(RESPONSE_PREFIX.length()));
            }
            log.add(line);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    public static void main(String[] keyStore) throws Exception {
        SslBundle tls = null;
        if (keyStore.length > 0) {
            KeyStore key = KeyStore.getInstance(new File(keyStore[0]), Certificates.PASSWORD.toCharArray());
            tls = Certificates.bundle(key, Certificates.createTrustStore(key));
        }
        AtomicReference<PeerChannel> channel = new AtomicReference<>();
        StompTransport transport = new StompTransport(
                new StompTransport.Settings(0, InetAddress.getLoopbackAddress(), tls),
                (cause, reason, remote) -> channel.get().refused(cause, reason, remote));
        SystemTimeSource time = new SystemTimeSource();
        channel.set(new PeerChannelBuilder(new ProcessId("hub", 1), transport, time, new SystemScheduler(time))
                .members(Map.of("hub", URI.create("ws://localhost")))
                .secret(Secret.of("only the hub knows this secret"))
                .build());
        channel.get().start();
        serve(transport.port(), line -> {});
    }

    /** Responds to each empty line with the memory in use, and passes all other lines to the consumer. */
    static void serve(int port, Consumer<String> lineHandler) throws IOException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.INFO);
        System.out.println(RESPONSE_PREFIX + port);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (!line.isEmpty()) {
                lineHandler.accept(line);
                continue;
            }
            System.gc();
            long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
            long direct = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                    .mapToLong(BufferPoolMXBean::getMemoryUsed)
                    .sum();
            System.out.println(RESPONSE_PREFIX + (heap + direct));
        }
    }
}
