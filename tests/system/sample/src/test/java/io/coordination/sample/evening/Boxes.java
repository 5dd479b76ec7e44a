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

/** The three instances, each a process, and the wires between them. For one thread. */
final class Boxes implements AutoCloseable {

    static final List<String> ALL = List.of("box-a", "box-b", "box-c");

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String database;
    private final Path logs = Path.of("target", "evening");
    private final Map<String, Integer> pages = new TreeMap<>();
    private final Map<String, Integer> links = new TreeMap<>();
    private final Map<String, BoxProcess> running = new TreeMap<>();
    private final Wires wires;

    Boxes(String database) {
        this.database = database;
        try {
            Files.createDirectories(logs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Ports free = new Ports(ProcessHandle.current().pid());
        for (String box : ALL) {
            pages.put(box, free.next());
            links.put(box, free.next());
        }
        wires = new Wires(links, free);
    }

    Wires wires() {
        return wires;
    }

    BoxProcess get(String box) {
        return running.get(box);
    }

    URI address(String box) {
        return URI.create("http://localhost:" + pages.get(box));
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
        pages.forEach((each, port) -> arguments.add("--box-office.ports." + each + "=" + port));
        links.forEach((each, port) -> arguments.add("--coordination.peers.members." + each + "=ws://127.0.0.1:"
                + (each.equals(box) ? port : wires.port(box, each))));
        running.put(box, new BoxProcess(arguments, logs.resolve(box + ".log")));
    }

    /** Nothing is wrong any more, and all of them are ready to serve. */
    void heal() {
        wires.heal();
        for (String box : ALL) {
            BoxProcess process = running.get(box);
            if (process == null || !process.isAlive()) {
                start(box);
            } else {
                process.goOn();
            }
        }
        ALL.forEach(this::awaitReady);
    }

    private void awaitReady(String box) {
        RestClient client = RestClient.create(address(box).toString());
        Awaitility.await(box + " is ready")
                .atMost(PATIENCE)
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
        running.values().forEach(BoxProcess::kill);
        wires.close();
    }
}
