package io.coordination.spring.internal.link;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Channel;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.Registry;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.page.CoordinationPageEndpoint;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Verifies how the log, health indicator, dashboard and meters of one instance report on another instance. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class ObservedInstancesTests {

    private static final String UNREACHABLE_WARNING = "other is registered, but cannot be reached: ";

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    private ConfigurableApplicationContext observer;

    @Test
    void unreachableRegisteredInstanceIsReportedUntilLinked(CapturedOutput output) {
        ConfigurableApplicationContext other = start("other");
        eventually(() -> assertThat(other.getBean(Registry.class).list()).hasSize(1));
        Registry.Entry entry = other.getBean(Registry.class).list().get(0);
        other.close();
        observer = start("observer");
        observer.getBean(Registry.class).put("0".repeat(32), entry.process(), entry.details(), Duration.ofMinutes(5));

        renewRegistration();
        eventually(() -> assertThat(observer.getBean(Channel.class).members()).hasSize(1));
        assertThat(health().getDetails()).doesNotContainKey("unreachable");
        assertThat(pageProblems()).isEmpty();

        eventually(() -> {
            renewRegistration();
            assertThat(health().getDetails()).containsEntry("unreachable", List.of("other"));
        });
        assertThat(health().getStatus()).isEqualTo(Status.UP);
        assertThat(health().getDetails().get("problems"))
                .asString()
                .contains(UNREACHABLE_WARNING, "coordination.peers.secret");
        assertThat(pageProblems()).containsExactly("other cannot be reached by observer, although it is registered.");
        eventually(() -> assertThat(gaugeValues("peers.unreachable")).containsExactly(1.0));

        start("other");
        eventually(() -> {
            renewRegistration();
            assertThat(output.getAll()).contains("other is now reachable.");
        });
        assertThat(output.getAll().lines())
                .filteredOn(line -> line.contains(UNREACHABLE_WARNING))
                .singleElement()
                .asString()
                .contains("WARN");
        assertThat(health().getDetails()).doesNotContainKey("unreachable");
        assertThat(gaugeValues("peers.unreachable")).containsExactly(0.0);
    }

    @Test
    void instanceMetersAreAddedAndRemovedWithInstance() {
        observer = start("observer");
        ConfigurableApplicationContext other = start("other");

        eventually(() -> {
            assertThat(gaugeValues("peers.round.trip")).singleElement().matches(time -> time >= 0);
            assertThat(gaugeValues("messages.behind")).containsExactly(0.0);
            assertThat(gaugeValues("peers.unreachable")).containsExactly(0.0);
        });

        other.close();
        eventually(() -> assertThat(observer.getBean(MeterRegistry.class).getMeters())
                .noneMatch(meter -> meter.getId().getTag("node") != null));
    }

    private ConfigurableApplicationContext start(String node) {
        return instances.start(
                "REDIS",
                List.of(Application.class),
                "--coordination.node-id=" + node,
                "--coordination.peers.direct=false",
                "--management.endpoints.web.exposure.include=coordinationpage");
    }

    /** The observer measures how long an instance is unreachable in renewals, which are otherwise 2 s apart. */
    private void renewRegistration() {
        observer.getBean(Discovery.class).register().join();
    }

    private Health health() {
        return observer.getBean("coordinationHealthIndicator", HealthIndicator.class)
                .health();
    }

    /** Returns only the problems that concern instances. */
    private List<String> pageProblems() {
        JsonNode page = JsonMapper.shared()
                .valueToTree(observer.getBean(CoordinationPageEndpoint.class).overview(null));
        return page.path("problems")
                .valueStream()
                .filter(problem -> problem.path("id").asString().startsWith("instance "))
                .map(problem -> problem.path("sentence").asString())
                .toList();
    }

    private List<Double> gaugeValues(String gauge) {
        return observer
                .getBean(MeterRegistry.class)
                .find("coordination." + gauge)
                .tag("node", "other")
                .gauges()
                .stream()
                .map(Gauge::value)
                .toList();
    }

    @EnableStarter
    @Import(SimpleMeterRegistry.class)
    static class Application {}
}
