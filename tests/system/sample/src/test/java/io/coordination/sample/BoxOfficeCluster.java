package io.coordination.sample;

import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.coordination.sample.instance.Instances;
import io.coordination.test.network.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/**
 * Makes the test's application the first of three instances on free ports. The other two start in the same JVM, and
 * stop with the first. This object is registered as a bean, so that tests can reach all three.
 */
public final class BoxOfficeCluster implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final List<String> NODE_IDS = List.of("box-a", "box-b", "box-c");
    private static final List<String> STORE_PROPERTIES =
            List.of("spring.datasource.url", "spring.datasource.username", "spring.data.redis.port");

    /**
     * A JVM pause affects all three instances. It must neither expire a lease nor make an instance look unreachable.
     */
    private static final Map<String, String> EXTENDED_TIMEOUTS =
            Map.of("coordination.peers.grant", "5s", "box-office.timeout", "30s", "box-office.cut-off-seconds", "600");

    public static final Ports FREE_PORTS = new Ports(ProcessHandle.current().pid());

    private final Map<String, ConfigurableApplicationContext> instances = new TreeMap<>();

    @Override
    public void initialize(ConfigurableApplicationContext first) {
        ConfigurableEnvironment environment = first.getEnvironment();
        Map<String, Object> settings = settings();
        environment.getPropertySources().addFirst(new MapPropertySource("trio", settings));
        environment.getPropertySources().addFirst(new MapPropertySource("first", Map.of("box", NODE_IDS.get(0))));
        first.getBeanFactory().registerSingleton("trio", this);
        first.addApplicationListener((ApplicationListener<ApplicationReadyEvent>) ready -> {
            if (ready.getApplicationContext() == first) {
                instances.put(NODE_IDS.get(0), first);
                startOthers(environment, settings);
            }
        });
        first.addApplicationListener((ApplicationListener<ContextClosedEvent>) closed -> {
            if (closed.getApplicationContext() == first) {
                NODE_IDS.subList(1, NODE_IDS.size()).forEach(this::stop);
            }
        });
    }

    /** An HTTP client for the given instance. */
    public RestTestClient http(String nodeId) {
        var addresses = instance(NODE_IDS.get(0)).getBean(Instances.class);
        return RestTestClient.bindToServer()
                .baseUrl(addresses.address(nodeId, "").toString())
                .build();
    }

    /** Sends a GET request to the given instance, and returns the body. */
    public JsonNode get(String nodeId, String path) {
        return http(nodeId)
                .get()
                .uri(path)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(JsonNode.class)
                .returnResult()
                .getResponseBody();
    }

    /** The application context of the given instance. */
    public ConfigurableApplicationContext instance(String nodeId) {
        ConfigurableApplicationContext instance = instances.get(nodeId);
        if (instance == null) {
            throw new IllegalStateException(nodeId + " is not running.");
        }
        return instance;
    }

    /** Stops only the given instance. */
    public void stop(String nodeId) {
        ConfigurableApplicationContext instance = instances.remove(nodeId);
        if (instance != null) {
            instance.close();
        }
    }

    private void startOthers(ConfigurableEnvironment environment, Map<String, Object> settings) {
        List<String> arguments = new ArrayList<>();
        settings.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        STORE_PROPERTIES.stream()
                .filter(environment::containsProperty)
                .forEach(name -> arguments.add("--" + name + "=" + environment.getProperty(name)));
        for (String nodeId : NODE_IDS.subList(1, NODE_IDS.size())) {
            instances.put(
                    nodeId,
                    BoxOffice.start(
                            nodeId, List.of(environment.getActiveProfiles()), arguments.toArray(String[]::new)));
        }
        instances.forEach((nodeId, instance) -> Awaitility.await(nodeId + " is ready to vote")
                .atMost(Duration.ofMinutes(1))
                .until(() -> instance.getBeanProvider(PeerLeaseStore.class).stream()
                        .allMatch(store -> store.state() == PeerState.READY)));
    }

    private static Map<String, Object> settings() {
        Map<String, Object> settings = new LinkedHashMap<>(EXTENDED_TIMEOUTS);
        for (String nodeId : NODE_IDS) {
            settings.put("box-office.ports." + nodeId, FREE_PORTS.next());
            settings.put("coordination.peers.members." + nodeId, "ws://127.0.0.1:" + FREE_PORTS.next());
        }
        return settings;
    }
}
