package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.WhenBusy;
import io.coordination.lock.LockOptions;
import io.coordination.spring.autoconfigure.CoordinationProperties.SchemaInitialization;
import io.coordination.spring.internal.properties.PropertyNames;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class CoordinationPropertiesTests {

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=local")
            .withUserConfiguration(Application.class);

    @Test
    void defaultsMatchCoreLockOptions() {
        withBoundProperties(properties -> {
            assertThat(properties.nodeId()).isNull();
            assertThat(properties.locks().options()).isEqualTo(LockOptions.defaults());
            assertThat(properties.locks().whenBusy()).isEqualTo(WhenBusy.FAIL);
            assertThat(properties.locks().names()).isEmpty();
            assertThat(properties.jdbc().fenceTable()).isEqualTo("coordination_fence");
            assertThat(properties.jdbc().inboxTable()).isEqualTo("coordination_inbox");
            assertThat(properties.jdbc().initializeSchema()).isEqualTo(SchemaInitialization.EMBEDDED);
        });
    }

    @Test
    void propertyNamedLikeThePrefixIsIgnored() {
        withBoundProperties(
                properties -> assertThat(properties.nodeId()).isEqualTo("box-a"),
                "coordination=on",
                "coordination.node-id=box-a");
    }

    @Test
    void lockNamesMayContainDotsAndCapitals() {
        withBoundProperties(
                properties -> assertThat(properties.locks().names())
                        .containsOnlyKeys("Seat.map/row 1", "order/ship", "Order_Ship-2"),
                "coordination.locks.names[Seat.map/row 1].lease=5s",
                "coordination.locks.names.[order/ship].lease=5s",
                "coordination.locks.names.Order_Ship-2.lease=5s");
    }

    @Test
    void allInvalidValuesAreReportedTogether(CapturedOutput output) {
        assertStartupFails();

        assertThat(output)
                .contains("APPLICATION FAILED TO START")
                .contains("coordination.node-id", "must not be blank")
                .contains("coordination.locks.lease", "\"PT-1S\"", "lease must be from 1 ms to 365 d")
                .contains("coordination.locks.wait-at-most", "waitAtMost must not be negative")
                .contains("coordination.locks.retry-interval")
                .contains("coordination.locks.max-retries", "maxRetries must not be negative")
                .contains("coordination.locks.maximum-hold", "at most 365 d,")
                .contains(
                        "coordination.locks.maximum-waiting",
                        "coordination.locks.maximum-resources",
                        "The value must be at least 1")
                .contains("coordination.locks.names[seat].lease")
                .contains("coordination.locks.names[ ]", "at least one visible character")
                .contains("coordination.jdbc.fence-table", "a fence table must begin with a letter")
                .contains("coordination.jdbc.inbox-table", "an inbox table must begin with a letter")
                .contains("coordination.jdbc.data-source", "remove the property");
    }

    @Test
    void invalidValuesFailStartupWithLazyInitialization(CapturedOutput output) {
        assertStartupFails("--spring.main.lazy-initialization=true");

        assertThat(output).contains("APPLICATION FAILED TO START").contains("coordination.locks.lease");
    }

    @ParameterizedTest
    @CsvSource({
        "coordination.locks.lease,10,'Write 10s, or 10ms if you mean milliseconds'",
        "coordination.locks.names.seat.lease,10,'Write 10s, or 10ms if you mean milliseconds'",
        "coordination.peers.secret,${NOT_SET_ANYWHERE},'not set on this instance'",
        "coordination.locks.names.order:ship.lease,3s,'coordination.locks.names.\"[order:ship]\".lease.'",
        "coordination.locks.names.order/ship.lease,3s,'coordination.locks.names.\"[order/ship]\".lease.'",
        "coordination.locks.names.s:e.lease,3s,'coordination.locks.names.\"[s:e]\".lease.'",
        "coordination.locks.names.Größe.lease,3s,'coordination.locks.names.\"[Größe]\".lease.'",
        "coordination.locks.names.my.order:ship.lease,3s,'coordination.locks.names.\"[my.order:ship]\".lease.'",
        "coordination.messages.topics.order:paid.attempts,3,'coordination.messages.topics.\"[order:paid]\".attempts.'",
        "coordination.store,pears,'The value must be one of local, peers, jdbc, redis, auto.'",
        "coordination.locks.lease,soon,'is not a duration. Write it as 30s'",
        "coordination.peers.previous-members[1],box-b,'must come from one property source, starting at [0]'",
        "coordination.locks.leaze,3s,'Did you mean coordination.locks.lease?'",
        "coordination.lokcs.lease,3s,'Did you mean coordination.locks.lease?'",
        "coordination.lease,3s,'Did you mean coordination.locks.lease?'",
        "coordination.locks.names.seat.wait,3s,'Did you mean coordination.locks.names.seat.wait-at-most?'",
        "coordination.jdbc.datasource-name,main,'Did you mean coordination.jdbc.data-source?'"
    })
    void misleadingSettingIsRejected(String name, String value, String expectedMessage, CapturedOutput output) {
        SpringApplication application = new SpringApplication(Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);

        assertThatThrownBy(() -> application.run("--" + name + "=" + value)).isInstanceOf(Exception.class);

        assertThat(output).contains("APPLICATION FAILED TO START", expectedMessage);
    }

    @Test
    void differentKindsOfProblemsAreReportedTogether(CapturedOutput output) {
        assertStartupFails(
                "--coordination.locks.retry-interval=5",
                "--coordination.locks.on-lost=panic",
                "--coordination.locks.leaze=3s",
                "--coordination.locks.names.my.seat.lease=3s",
                "--coordination.peers.cluster=${NOT_SET_ANYWHERE}");

        assertThat(output)
                .contains("coordination.locks.retry-interval: The duration must have a unit. Write 5s")
                .contains("coordination.locks.on-lost: The value must be one of report, interrupt.")
                .contains("coordination.locks.leaze: There is no such property")
                .contains("coordination.locks.names.\"[my.seat]\".lease.")
                .contains("coordination.peers.cluster: The value refers to a variable")
                .contains("coordination.locks.wait-at-most", "waitAtMost must not be negative")
                .contains("coordination.jdbc.inbox-table", "an inbox table must begin with a letter");
        assertThat(output.getOut().lines().filter(line -> line.contains("my.seat")))
                .hasSize(1);
    }

    @Test
    void misspelledSystemPropertyLogsWarning(CapturedOutput output) {
        contextRunner
                .withSystemProperties(
                        "coordination.locks.leese=3s",
                        "coordination.locks.wait.at.most=3s",
                        "coordination.port=tcp://10.0.0.1:80")
                .run(applicationContext -> assertThat(applicationContext).hasNotFailed());

        assertThat(output)
                .containsOnlyOnce("is ignored because there is no such property")
                .contains("\"coordination.locks.leese\"", "Did you mean coordination.locks.lease?");
    }

    @Test
    void everyValidPropertyNameIsItsOwnClosestMatch() {
        assertThat(new ConfigurationMetadata().propertiesWithMapsExpanded().keySet())
                .filteredOn(name -> name.startsWith("coordination."))
                .map(name -> name.replace("<name>", "seat").replaceFirst("peers.members$", "peers.members.box-a"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(PropertyNames.closestMatch(ConfigurationPropertyName.of(name)))
                        .isEqualTo(name));
    }

    private static void assertStartupFails(String... arguments) {
        SpringApplication application = new SpringApplication(Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setDefaultProperties(Map.ofEntries(
                Map.entry("coordination.node-id", " "),
                Map.entry("coordination.locks.lease", "-1s"),
                Map.entry("coordination.locks.wait-at-most", "-2s"),
                Map.entry("coordination.locks.retry-interval", "0s"),
                Map.entry("coordination.locks.max-retries", "-1"),
                Map.entry("coordination.locks.maximum-hold", "366d"),
                Map.entry("coordination.locks.maximum-waiting", "0"),
                Map.entry("coordination.locks.maximum-resources", "-5"),
                Map.entry("coordination.locks.names.seat.lease", "-3s"),
                Map.entry("coordination.locks.names[ ].lease", "3s"),
                Map.entry("coordination.jdbc.fence-table", "fence; drop table seat"),
                Map.entry("coordination.jdbc.inbox-table", "9"),
                Map.entry("coordination.jdbc.data-source", " ")));
        assertThatThrownBy(() -> application.run(arguments)).isInstanceOf(Exception.class);
    }

    private void withBoundProperties(Consumer<CoordinationProperties> check, String... settings) {
        contextRunner
                .withPropertyValues(settings)
                .run(applicationContext -> check.accept(applicationContext.getBean(CoordinationProperties.class)));
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(CoordinationAutoConfiguration.class)
    static class Application {}
}
