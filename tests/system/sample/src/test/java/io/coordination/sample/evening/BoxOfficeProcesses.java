package io.coordination.sample.evening;

import io.coordination.test.network.Ports;
import io.coordination.test.network.Wires;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Three instances as separate processes, with proxies on the links between them. Not thread-safe. */
final class BoxOfficeProcesses implements AutoCloseable {

    static final List<String> NODE_IDS = List.of("box-a", "box-b", "box-c");

    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);

    private final String jdbcUrl;
    private final Path logDirectory = Path.of("target", "evening");
    private final Map<String, Integer> httpPorts = new TreeMap<>();
    private final Map<String, Integer> linkPorts = new TreeMap<>();
    private final Map<String, BoxOfficeProcess> running = new TreeMap<>();
    private final Wires proxies;

    BoxOfficeProcesses(String jdbcUrl) {
        this.jdbcUrl = jdbcUrl;
        try {
            Files.createDirectories(logDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Ports freePorts = new Ports(ProcessHandle.current().pid());
        for (String nodeId : NODE_IDS) {
            httpPorts.put(nodeId, freePorts.next());
            linkPorts.put(nodeId, freePorts.next());
        }
        proxies = new Wires(linkPorts, freePorts);
    }

    Wires proxies() {
        return proxies;
    }

    BoxOfficeProcess get(String nodeId) {
        return running.get(nodeId);
    }

    URI address(String nodeId) {
        return URI.create("http://localhost:" + httpPorts.get(nodeId));
    }

    void start(String nodeId) {
        List<String> arguments = new ArrayList<>(List.of(
                "--box=" + nodeId,
                "--box-office.allow-crash=true",
                // On a busy machine, a slow instance must not count as missing
                "--box-office.timeout=10s",
                "--spring.profiles.active=postgres",
                "--spring.datasource.url=" + jdbcUrl,
                "--spring.datasource.username=postgres",
                "--spring.datasource.hikari.maximum-pool-size=10"));
        httpPorts.forEach((node, port) -> arguments.add("--box-office.ports." + node + "=" + port));
        linkPorts.forEach((node, port) -> arguments.add("--coordination.peers.members." + node + "=ws://127.0.0.1:"
                + (node.equals(nodeId) ? port : proxies.port(nodeId, node))));
        running.put(nodeId, new BoxOfficeProcess(arguments, logDirectory.resolve(nodeId + ".log")));
    }

    /** Restores all links, restarts or resumes all instances, and waits until they are ready. */
    void restoreAll() {
        proxies.heal();
        for (String nodeId : NODE_IDS) {
            BoxOfficeProcess process = running.get(nodeId);
            if (process == null || !process.isAlive()) {
                start(nodeId);
            } else {
                process.resume();
            }
        }
        NODE_IDS.forEach(this::awaitReady);
    }

    private void awaitReady(String nodeId) {
        RestClient client = RestClient.create(address(nodeId).toString());
        Awaitility.await(nodeId + " is ready")
                .atMost(STARTUP_TIMEOUT)
                .ignoreExceptionsInstanceOf(RestClientException.class)
                .until(() -> client.get()
                        .uri("/actuator/health")
                        .retrieve()
                        .toBodilessEntity()
                        .getStatusCode()
                        .is2xxSuccessful());
    }

    @Override
    public void close() {
        running.values().forEach(BoxOfficeProcess::kill);
        proxies.close();
    }
}
