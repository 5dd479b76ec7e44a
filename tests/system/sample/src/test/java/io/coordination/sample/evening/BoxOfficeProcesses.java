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

    private final String database;
    private final Path logs = Path.of("target", "evening");
    private final Map<String, Integer> httpPorts = new TreeMap<>();
    private final Map<String, Integer> linkPorts = new TreeMap<>();
    private final Map<String, BoxOfficeProcess> running = new TreeMap<>();
    private final Wires wires;

    BoxOfficeProcesses(String database) {
        this.database = database;
        try {
            Files.createDirectories(logs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Ports freePorts = new Ports(ProcessHandle.current().pid());
        for (String box : NODE_IDS) {
            httpPorts.put(box, freePorts.next());
            linkPorts.put(box, freePorts.next());
        }
        wires = new Wires(linkPorts, freePorts);
    }

    Wires wires() {
        return wires;
    }

    BoxOfficeProcess get(String box) {
        return running.get(box);
    }

    URI address(String box) {
        return URI.create("http://localhost:" + httpPorts.get(box));
    }

    void start(String box) {
        List<String> arguments = new ArrayList<>(List.of(
                "--box=" + box,
                "--box-office.allow-crash=true",
                // On a busy machine, a slow instance must not count as missing
                "--box-office.timeout=10s",
                "--spring.profiles.active=postgres",
                "--spring.datasource.url=" + database,
                "--spring.datasource.username=postgres",
                "--spring.datasource.hikari.maximum-pool-size=10"));
        httpPorts.forEach((node, port) -> arguments.add("--box-office.ports." + node + "=" + port));
        linkPorts.forEach((node, port) -> arguments.add("--coordination.peers.members." + node + "=ws://127.0.0.1:"
                + (node.equals(box) ? port : wires.port(box, node))));
        running.put(box, new BoxOfficeProcess(arguments, logs.resolve(box + ".log")));
    }

    /** Restores all links, restarts or resumes all instances, and waits until they are ready. */
    void heal() {
        wires.heal();
        for (String box : NODE_IDS) {
            BoxOfficeProcess process = running.get(box);
            if (process == null || !process.isAlive()) {
                start(box);
            } else {
                process.resume();
            }
        }
        NODE_IDS.forEach(this::awaitReady);
    }

    private void awaitReady(String box) {
        RestClient client = RestClient.create(address(box).toString());
        Awaitility.await(box + " is ready")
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
        wires.close();
    }
}
