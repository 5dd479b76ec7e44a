package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.coordination.test.network.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * A cluster of two voters: the application under test and a plain application. All tests share the plain application.
 */
final class Cluster implements AutoCloseable {

    private static final Resource LOCK = Resource.named("neighbour");

    private static final Ports FREE_PORTS = new Ports(ProcessHandle.current().pid());
    private static final int APP_PORT = FREE_PORTS.next();
    private static final int PLAIN_PORT = FREE_PORTS.next();
    private static final ConfigurableApplicationContext PLAIN_CONTEXT =
            start(Plain.class, WebApplicationType.NONE, "plain");

    private final HttpClient httpClient = HttpClient.newHttpClient();
    final ConfigurableApplicationContext app;

    Cluster(Class<?> application, WebApplicationType type, String... settings) {
        app = start(application, type, "app", settings);
        for (ConfigurableApplicationContext instance : List.of(app, PLAIN_CONTEXT)) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> instance.getBean(PeerLeaseStore.class).state() == PeerState.READY);
        }
    }

    /** Asserts that a lock held by either instance blocks the other one. */
    void assertLocksAreExclusive() throws InterruptedException {
        for (ConfigurableApplicationContext holder : List.of(app, PLAIN_CONTEXT)) {
            ConfigurableApplicationContext other = holder == app ? PLAIN_CONTEXT : app;
            Lease lease = locks(holder).acquire(LOCK);
            CompletableFuture<Lease> waiting = locks(other).acquireAsync(LOCK, LockOptions.defaults());
            try (lease) {
                Awaitility.await("the other instance sees that the lock is held")
                        .pollInterval(Duration.ofMillis(5))
                        .until(() -> locks(other)
                                .status(LOCK)
                                .map(LockStatus::heldElsewhere)
                                .isPresent());
                assertThat(waiting).isNotDone();
                lease.ensureHeld();
            }
            try (Lease next = waiting.join()) {
                assertThat(next.token()).isGreaterThan(lease.token());
            }
        }
    }

    int fetchStatus(String path) throws Exception {
        return fetchStatus(Integer.parseInt(app.getEnvironment().getRequiredProperty("local.server.port")), path);
    }

    int fetchStatus(int port, String path) throws Exception {
        return httpClient
                .send(
                        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Override
    public void close() {
        app.close();
    }

    private static DistributedLockManager locks(ConfigurableApplicationContext instance) {
        return instance.getBean(DistributedLockManager.class);
    }

    private static ConfigurableApplicationContext start(
            Class<?> application, WebApplicationType type, String node, String... settings) {
        List<String> arguments = new ArrayList<>(List.of(settings));
        arguments.add("--server.port=0");
        arguments.add("--coordination.node-id=" + node);
        arguments.add("--coordination.peers.members.app=ws://localhost:" + APP_PORT);
        arguments.add("--coordination.peers.members.plain=ws://localhost:" + PLAIN_PORT);
        arguments.add("--coordination.peers.address=localhost");
        arguments.add("--coordination.peers.secret=a secret for tests only");
        arguments.add("--coordination.peers.grant=5s");
        SpringApplication springApplication = new SpringApplication(application);
        springApplication.setWebApplicationType(type);
        return springApplication.run(arguments.toArray(String[]::new));
    }

    static int freePort() {
        return FREE_PORTS.next();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Plain {}
}
