package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.coordination.support.server.FreePort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs several instances of one application in this JVM, including three voters that listen on free ports. */
final class Instances implements AutoCloseable {

    static final List<String> VOTERS = List.of("box-a", "box-b", "box-c");

    /**
     * A grant duration of 5 s tolerates a JVM pause of 3 s. With {@code fresh}, voters that all start without previous
     * state wait only for the maximum clock difference, instead of for earlier grants to expire.
     */
    private static final Map<String, Object> DEFAULTS = Map.of(
            "coordination.peers.grant", "5s",
            "coordination.peers.fresh", "true",
            "coordination.peers.workers", "false",
            "coordination.peers.max-clock-difference", "100ms");

    private final Class<?> applicationClass;
    private final WebApplicationType webApplicationType;
    private final List<String> settings;
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, ConfigurableApplicationContext> runningInstances = new TreeMap<>();

    /**
     * Creates the fixture without starting any instance.
     *
     * @param settings the command-line arguments for all instances
     */
    Instances(Class<?> applicationClass, WebApplicationType webApplicationType, String... settings) {
        this.applicationClass = applicationClass;
        this.webApplicationType = webApplicationType;
        this.settings = List.of(settings);
        VOTERS.forEach(node -> ports.put(node, FreePort.find()));
    }

    /** Starts the voters that are not running, and waits until all of them can grant locks. */
    void startAll() {
        if (runningInstances.size() == 1) {
            // Two restarted voters cannot recover enough state from the third, and would wait for the grant to expire
            close();
        }
        VOTERS.stream().filter(node -> !runningInstances.containsKey(node)).forEach(this::start);
        VOTERS.forEach(this::awaitReady);
    }

    ConfigurableApplicationContext start(String node, String... extraArguments) {
        List<String> arguments = new ArrayList<>(settings);
        arguments.addAll(List.of(extraArguments));
        arguments.add("--coordination.node-id=" + node);
        arguments.add("--coordination.peers.secret=a secret for tests only");
        arguments.add("--coordination.peers.address=localhost");
        arguments.add("--server.port=0");
        ports.forEach(
                (member, port) -> arguments.add("--coordination.peers.members." + member + "=ws://localhost:" + port));
        SpringApplication springApplication = new SpringApplication(applicationClass);
        springApplication.setWebApplicationType(webApplicationType);
        springApplication.setDefaultProperties(DEFAULTS);
        ConfigurableApplicationContext instance = springApplication.run(arguments.toArray(String[]::new));
        runningInstances.put(node, instance);
        return instance;
    }

    void stop(String node) {
        instance(node).close();
        runningInstances.remove(node);
    }

    void awaitReady(String node) {
        Awaitility.await(node + " is ready")
                .atMost(Duration.ofSeconds(60))
                .until(() -> instance(node).getBean(PeerLeaseStore.class).state() == PeerState.READY);
    }

    DistributedLockManager locks(String node) {
        return instance(node).getBean(DistributedLockManager.class);
    }

    ConfigurableApplicationContext instance(String node) {
        ConfigurableApplicationContext instance = runningInstances.get(node);
        assertThat(instance).as(node).isNotNull();
        return instance;
    }

    int port(String node) {
        Integer port = ports.get(node);
        assertThat(port).as(node).isNotNull();
        return port;
    }

    Collection<ConfigurableApplicationContext> all() {
        return runningInstances.values();
    }

    @Override
    public void close() {
        runningInstances.values().forEach(ConfigurableApplicationContext::close);
        runningInstances.clear();
    }
}
