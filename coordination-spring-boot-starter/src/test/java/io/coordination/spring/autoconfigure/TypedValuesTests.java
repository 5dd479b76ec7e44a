package io.coordination.spring.autoconfigure;

import static io.coordination.spring.autoconfigure.ConfiguredApplications.application;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.boundProperties;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.configuredOnlyBy;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.startupFailure;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.election.GroupSettings;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.adapter.SideBySide;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.convert.converter.Converter;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.unit.DataSize;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class TypedValuesTests {

    @ParameterizedTest
    @ValueSource(strings = {"", "''", "~", "${NOT_SET:}"})
    void emptyPropertiesInFileUseDefaults(String empty) {
        String file = properties().stream().map(name -> name + ": " + empty).collect(Collectors.joining("\n"));

        assertThat(boundProperties(configuredOnlyBy(file))).isEqualTo(boundProperties(configuredOnlyBy("")));
    }

    @Test
    void emptyVariablesResetPropertiesToDefaults() {
        String[] variables = properties().stream()
                .map(name -> name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT) + "=")
                .toArray(String[]::new);

        assertThat(boundProperties(
                        configuredOnlyBy("coordination: {node-id: a, locks.lease: 5s, locks.renew: false}", variables)))
                .isEqualTo(boundProperties(configuredOnlyBy("")));
    }

    /**
     * Returns the names of all properties except {@code coordination.jdbc.application}, for which an empty string is a
     * valid value.
     */
    private static List<String> properties() {
        return new ConfigurationMetadata()
                .propertiesWithMapsExpanded().keySet().stream()
                        .filter(name -> name.startsWith("coordination.") && !name.contains("<name>"))
                        .filter(name -> !name.endsWith("jdbc.application"))
                        .toList();
    }

    @Test
    void emptySectionsDoNotOverrideOtherValues() {
        String sections = "coordination: {peers: , jdbc: {}, operations.durable: , election.groups: , locks: }";

        assertThat(boundProperties(application("coordination:"))).isEqualTo(boundProperties(application("")));
        assertThat(boundProperties(application(sections))).isEqualTo(boundProperties(application("")));
        assertThat(boundProperties(application(sections, "COORDINATION_LOCKS_LEASE=5s"))
                        .locks()
                        .lease())
                .hasSeconds(5);
    }

    @Test
    void emptyGroupCanBeConfiguredByAnotherSource() {
        var groups = boundProperties(application(
                        "coordination.election.groups: {bare: , unset: {lease: '${NOT_SET:}'}, filled: }",
                        "COORDINATION_ELECTION_GROUPS_FILLED_PRIORITY=7"))
                .election()
                .groups();

        assertThat(groups.get("bare").settings()).isEqualTo(GroupSettings.defaults());
        assertThat(groups.get("unset").settings()).isEqualTo(GroupSettings.defaults());
        assertThat(groups.get("filled").priority()).isEqualTo(7);
    }

    @Test
    void emptyStoreSelectsTheDefault() {
        assertThat(boundProperties(configuredOnlyBy("coordination.store:")).store())
                .isEqualTo(CoordinationProperties.Store.AUTO);
    }

    @Test
    void emptyStoreWithMemberListUsesPeers() {
        configuredOnlyBy(
                        "coordination: { node-id: a, peers: {members.a: 'ws://127.0.0.1:1', port: 0, address: 127.0.0.1}}",
                        "COORDINATION_STORE=",
                        "COORDINATION_PEERS_SECRET=a secret for tests only")
                .withConfiguration(AutoConfigurations.of(CoordinationPeersAutoConfiguration.class))
                .run(context -> assertThat(
                                context.getBean(CoordinationNode.class).store())
                        .isEqualTo("peers"));
    }

    @Test
    void harmfulEmptyValuesAreRejected() {
        assertThat(startupFailure(application(
                        "coordination: {store: jdbc, stoer: , node-id: a, peers.members: {a: 'ws://a:1', b: }}",
                        "COORDINATION_STORE=")))
                .contains("coordination.store: The value is empty and overrides \"jdbc\"")
                .contains("coordination.stoer: There is no such property. Did you mean coordination.store?")
                .contains("peers.members[b]", "The address must be ws://host:port");
    }

    @Test
    void emptyApplicationNameIsKept() {
        assertThat(boundProperties(application("coordination.jdbc.application:"))
                        .jdbc()
                        .application())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'',false", "no,false", "OFF,false", "0,false", "'false ',false", "yes,true", "on,true", "' true',true"
    })
    void conditionalBeansAcceptAllBooleanSpellings(String value, boolean isEnabled) {
        application("", "COORDINATION_SIDE_BY_SIDE=" + value).run(context -> {
            assertThat(context.getBean(CoordinationProperties.class).sideBySide())
                    .isEqualTo(isEnabled);
            assertThat(context.getBeansOfType(SideBySide.class)).hasSize(isEnabled ? 1 : 0);
        });
    }

    @Test
    void whitespaceAroundStoreIsIgnored() {
        application("coordination: {store: 'JDBC ', peers.enabled: 'no', jdbc.initialize-schema: always}")
                .withBean(
                        DataSource.class,
                        () -> new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"))
                .withConfiguration(AutoConfigurations.of(
                        JdbcLocksAutoConfiguration.class, CoordinationDiscoveryAutoConfiguration.class))
                .run(context -> assertThat(
                                context.getBean(CoordinationNode.class).store())
                        .isEqualTo("jdbc"));
    }

    @ParameterizedTest
    @CsvSource({
        "postgres,jdbc",
        "PostgreSQL,jdbc",
        "mysql,jdbc",
        "mariadb,jdbc",
        "h2,jdbc",
        "database,jdbc",
        "db,jdbc",
        "sql,jdbc",
        "r2dbc,jdbc",
        "valkey,redis",
        "in-memory,local"
    })
    void productNameAsStoreSuggestsCorrectValue(String product, String store) {
        assertThat(startupFailure(application("coordination.store: " + product)))
                .contains("use " + store + ". The value must be one of local, peers, jdbc, redis, auto.");
    }

    @Test
    void quantitiesAcceptAdditionalFormats() {
        CoordinationProperties properties = boundProperties(application(
                "coordination: {locks: {lease: 45 s, maximum-hold: 1m30s}, messages.buffered-bytes: 32Mi}",
                "COORDINATION_LOCKS_MAXIMUM_WAITING=20_000",
                "COORDINATION_PEERS_GRANT=1.5s"));

        assertThat(properties.locks().lease()).hasSeconds(45);
        assertThat(properties.locks().maximumHold()).hasSeconds(90);
        assertThat(properties.locks().maximumWaiting()).isEqualTo(20_000);
        assertThat(properties.peers().grant()).hasMillis(1500);
        assertThat(properties.messages().bufferedBytes()).isEqualTo(DataSize.ofMegabytes(32));
    }

    @Test
    void annotationsAcceptTheSameFormats() {
        application("lease: 5 minutes")
                .withBean(Invoices.class)
                .run(context -> assertThat(context.getBean(Invoices.class).remaining())
                        .isBetween(Duration.ofMinutes(1), Duration.ofMinutes(5)));
        assertThat(startupFailure(application("lease: 1m30").withBean(Invoices.class)))
                .contains("lease = \"1m30\" is not a duration. Write it as 30s, ");
    }

    @Test
    void valueOfASectionWithPropertiesLogsAWarning(CapturedOutput output) {
        application("coordination.locks: false", "COORDINATION_LOCKS_LEASE=5s")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).containsOnlyOnce("coordination.locks is a section, so its value is ignored.");
    }

    @Test
    void allInvalidValuesAreReportedTogether() {
        assertThat(startupFailure(configuredOnlyBy("""
            coordination:
              jdbc: true
              locks: {lease: 1m30, renew: maybe, when-busy: wait, max-retries: 10k, minimum-hold: '${NOT_SET}'}
              messages: {buffered-bytes: lots, topics: sales}
              operations.timeout: 366 days
            """)))
                .contains("coordination.jdbc: This section must not have a value."
                        + " Set the properties under it, such as coordination.jdbc.")
                .contains("coordination.locks.lease: \"1m30\" is not a duration. Write it as 30s, ")
                .contains("coordination.locks.renew: The value must be true or false, but was \"maybe\".")
                .contains("coordination.locks.when-busy: The value must be one of fail, skip.")
                .contains("coordination.locks.max-retries: \"10k\" is not a whole number.")
                .contains("coordination.locks.minimum-hold: The value refers to a variable")
                .contains("coordination.messages.buffered-bytes: \"lots\" is not a size. Write it as ")
                .contains("coordination.messages.topics: This section must not have a value.")
                .contains("operations.timeout", "at most 365 d,");
    }

    @Test
    void suspiciousLegacyValuesLogWarnings(CapturedOutput output) {
        CoordinationProperties properties = boundProperties(application(
                "coordination: {node-id: 'a ', locks: {wait-at-most: '${WAIT:5000}', maximum-waiting: 10.000}}"));

        assertThat(properties.locks().waitAtMost()).hasSeconds(5);
        assertThat(output)
                .contains("coordination.node-id has leading or trailing whitespace")
                .contains("coordination.locks.wait-at-most is 5000 without a unit, and is read as 5000ms")
                .contains("coordination.locks.maximum-waiting has a decimal point, and is read as 10.");
    }

    @Test
    void byteOrderMarkBeforeNamedLockIsIgnored() {
        var application =
                application("").withPropertyValues("\u00ef\u00bb\u00bfcoordination.locks.names.seat.lease=3s");

        assertThat(boundProperties(application).locks().names().get("seat").lease())
                .hasSeconds(3);
    }

    @Test
    void applicationPropertyBindingIsUnaffected() {
        application("shop.timeout: 5000", "SHOP_LIMITS_SEND_INVOICES=7")
                .withUserConfiguration(ShopConfiguration.class)
                .run(context -> assertThat(context.getBean(Shop.class))
                        .isEqualTo(new Shop(Duration.ofSeconds(5), Map.of("send.invoices", 7))));
        assertThat(startupFailure(application("shop.timeout: 30 s").withUserConfiguration(ShopConfiguration.class)))
                .contains("'30 s' is not a valid duration");
    }

    @Test
    void applicationConvertersAndPlaceholdersApply() {
        var application =
                application("coordination.locks.lease: '${lease}'").withUserConfiguration(CustomConversion.class);

        assertThat(boundProperties(application).locks().lease()).hasSeconds(90);
    }

    static class Invoices {

        @Autowired
        DistributedLockManager locks;

        @WithLock(lease = "${lease}")
        public Duration remaining() {
            return locks.current().orElseThrow().remaining();
        }
    }

    @ConfigurationProperties("shop")
    record Shop(Duration timeout, Map<String, Integer> limits) {}

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(Shop.class)
    static class ShopConfiguration {}

    @Configuration(proxyBeanMethods = false)
    static class CustomConversion implements Converter<String, Duration> {

        @Bean
        static PropertySourcesPlaceholderConfigurer placeholders() {
            var localProperties = new Properties();
            localProperties.setProperty("lease", "00:01:30");
            var placeholders = new PropertySourcesPlaceholderConfigurer();
            placeholders.setProperties(localProperties);
            return placeholders;
        }

        @Bean
        @ConfigurationPropertiesBinding
        static CustomConversion converter() {
            return new CustomConversion();
        }

        @Override
        public Duration convert(String text) {
            return Duration.between(LocalTime.MIDNIGHT, LocalTime.parse(text));
        }
    }
}
