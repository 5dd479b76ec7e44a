package io.coordination.spring.autoconfigure;

import static io.coordination.spring.autoconfigure.ConfiguredApplications.application;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.boundProperties;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.startupFailure;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.internal.properties.RemovedProperty;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class RemovedPropertiesTests {

    private static final String SWITCHES = """
            coordination:
              defaults: %s
              strict-types: %2$s
              on-demand: %2$s
              messages: {follow-durable-topics: %2$s, strict-transactions: %2$s}
              jdbc.require-tables: %2$s
              jobs.own-threads: %2$s
              operations.release-slot-on-lock-wait: %2$s
              peers.ssl.legacy-cipher: %3$s
            """;

    @Test
    void valuesOfTodaysBehaviorChangeNothing() {
        assertThat(boundProperties(application(SWITCHES.formatted("v2", true, false))))
                .isEqualTo(boundProperties(application("")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"defaults: ' V2 '", "defaults:", "defaults: ${chosen:v2}", "strictTypes: 'ON'"})
    void valuesAreReadAsPeopleTypeThem(String yaml) {
        application("coordination." + yaml).run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void otherValuesFailTogetherWithTheirUpgradeSteps() {
        String failure = startupFailure(application(SWITCHES.formatted("v1", false, true) + "  locks.lease: soon"));

        assertThat(failure).contains("coordination.locks.lease");
        assertThat(RemovedProperty.ALL)
                .hasSize(9)
                .allSatisfy(removed -> assertThat(failure)
                        .contains(removed.name() + ": The property was removed. " + removed.upgradeStep()));
    }

    @Test
    void environmentVariablesAreChecked() {
        for (String variable :
                List.of("COORDINATION_DEFAULTS=v1", "COORDINATION_ONDEMAND=0", "COORDINATION_JDBC_REQUIRE_TABLES=no")) {
            assertThat(startupFailure(application("", variable))).contains("The property was removed.");
        }
    }
}
