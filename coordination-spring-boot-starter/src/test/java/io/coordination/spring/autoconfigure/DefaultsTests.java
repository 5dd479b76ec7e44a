package io.coordination.spring.autoconfigure;

import static io.coordination.spring.autoconfigure.ConfiguredApplications.boundProperties;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.configuredOnlyBy;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.startupFailure;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.properties.DefaultsTable;
import io.coordination.spring.internal.properties.NamedSection;
import io.coordination.spring.internal.properties.PropertyNames;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;

/** Tests {@code coordination.defaults}. Most tests replace the table of v2, so that they do not depend on its rows. */
@Tag("integration")
class DefaultsTests {

    private static final String TABLE = """
            coordination.store=local
            coordination.side-by-side=true
            coordination.locks.lease=7s
            coordination.locks.max-retries=8
            """;

    private static final String V2 = "coordination.defaults: v2\n";

    private static ApplicationContextRunner withTable(String yaml, String... variables) {
        return configuredOnlyBy(yaml, variables).withClassLoader(new ClassLoader(DefaultsTests.class.getClassLoader()) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return name.endsWith("/defaults-v2.properties")
                        ? new ByteArrayInputStream(TABLE.getBytes(StandardCharsets.UTF_8))
                        : super.getResourceAsStream(name);
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            other: 1                            | 30
            coordination.defaults: v1           | 30
            coordination.defaults:              | 30
            coordination.defaults: V2           | 7
            coordination.defaults: ${chosen:v2} | 7
            """)
    void tableAppliesOnlyWithV2(String yaml, int leaseSeconds) {
        assertThat(boundProperties(withTable(yaml)).locks().lease()).hasSeconds(leaseSeconds);
    }

    @Test
    void variablesSelectAndOverrideTheTable() {
        var locks = boundProperties(withTable("", "COORDINATION_DEFAULTS=v2", "COORDINATION_LOCKS_LEASE=9s"))
                .locks();

        assertThat(locks.lease()).hasSeconds(9);
        assertThat(locks.maxRetries()).isEqualTo(8);
    }

    @Configuration(proxyBeanMethods = false)
    @PropertySource("classpath:io/coordination/spring/autoconfigure/late-source.properties")
    static class LateSource {}

    @Test
    void sourceThatIsAddedLastSelectsAndOverridesTheTable() {
        var locks = boundProperties(withTable("").withUserConfiguration(LateSource.class))
                .locks();

        assertThat(locks.lease()).hasSeconds(9);
        assertThat(locks.maxRetries()).isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"coordination.locks.lease:", "coordination.locks:", "coordination.store:"})
    void emptyValueSelectsTheRowOfTheTable(String yaml) {
        CoordinationProperties properties = boundProperties(withTable(V2 + yaml));

        assertThat(properties.locks().lease()).hasSeconds(7);
        assertThat(properties.store()).isEqualTo(Store.LOCAL);
    }

    @Configuration(proxyBeanMethods = false)
    static class Conditional {

        @Bean
        @ConditionalOnSetting(name = "coordination.side-by-side")
        Duration marker() {
            return Duration.ZERO;
        }
    }

    @ParameterizedTest
    @CsvSource({"v1, '', false", "v2, '', true", "v2, false, false"})
    void conditionsAgreeWithTheBoundValue(String version, String value, boolean expected) {
        withTable("coordination.defaults: " + version + "\ncoordination.side-by-side: " + value)
                .withUserConfiguration(Conditional.class)
                .run(context -> {
                    assertThat(context.containsBean("marker")).isEqualTo(expected);
                    assertThat(context.getBean(CoordinationProperties.class).sideBySide())
                            .isEqualTo(expected);
                });
    }

    static class Reports {

        @WithLock(name = "report")
        Duration remainingByDefault(DistributedLockManager locks) {
            return locks.current().orElseThrow().remaining();
        }

        @WithLock(name = "report", lease = "5m")
        Duration remainingByAnnotation(DistributedLockManager locks) {
            return locks.current().orElseThrow().remaining();
        }
    }

    @Test
    void annotationOverridesTheTable() {
        withTable(V2).withBean(Reports.class).run(context -> {
            Reports reports = context.getBean(Reports.class);
            DistributedLockManager locks = context.getBean(DistributedLockManager.class);

            assertThat(reports.remainingByDefault(locks)).isLessThanOrEqualTo(Duration.ofSeconds(7));
            assertThat(reports.remainingByAnnotation(locks)).isGreaterThan(Duration.ofSeconds(7));
        });
    }

    @Test
    void unknownVersionIsReportedWithTheOtherProblems() {
        assertThat(startupFailure(configuredOnlyBy("coordination: {defaults: v3, default: v2, locks.lease: soon}")))
                .contains("coordination.defaults: The value must be one of v1, v2.")
                .contains("Did you mean coordination.defaults?")
                .contains("coordination.locks.lease");
    }

    /** A named entry would override annotations. */
    @Test
    void shippedTableHasOnlyValidGeneralProperties() {
        var table = (IterableConfigurationPropertySource) DefaultsTable.selectedBy(
                new Binder(new MapConfigurationPropertySource(Map.of("coordination.defaults", "v2"))));

        for (NamedSection section : NamedSection.values()) {
            assertThat(table.stream()).noneMatch(section.prefix()::isAncestorOf);
        }
        assertThat(table.stream()).allMatch(PropertyNames.ROOT::isAncestorOf);
        configuredOnlyBy(V2 + "coordination.store: local")
                .run(context -> assertThat(context).hasNotFailed());
    }
}
