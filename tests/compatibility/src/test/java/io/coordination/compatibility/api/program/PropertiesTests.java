package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.spring.autoconfigure.AnnotatedMethodsAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationElectionAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationEndpointAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationHealthAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationMetricsAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationPeersAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationStateAutoConfiguration;
import io.coordination.spring.autoconfigure.ElectionProperties;
import io.coordination.spring.autoconfigure.JdbcFencingAutoConfiguration;
import io.coordination.spring.autoconfigure.JdbcInboxAutoConfiguration;
import io.coordination.spring.autoconfigure.JdbcLocksAutoConfiguration;
import io.coordination.spring.autoconfigure.LockReleaseEndpointAutoConfiguration;
import io.coordination.spring.autoconfigure.MessageProperties;
import io.coordination.spring.autoconfigure.OperationProperties;
import io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration;
import io.coordination.spring.autoconfigure.SharedStatesAutoConfiguration;
import io.coordination.spring.method.AnnotatedMethodsConfiguration;
import io.coordination.spring.method.ConfiguredLocks;
import io.coordination.spring.method.LockSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Tests the API through which an application reads the starter's settings. */
class PropertiesTests {

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withUserConfiguration(BoxOffice.class)
            .withPropertyValues(
                    "coordination.store=local",
                    "coordination.locks.names.seat.lease=5s",
                    "coordination.messages.topics.seats.attempts=7",
                    "coordination.election.groups.expiry.priority=1",
                    "spring.datasource.generate-unique-name=true");

    @Test
    void everySettingCanBeRead() {
        contextRunner.run(context -> {
            CoordinationProperties properties = context.getBean(CoordinationProperties.class);

            assertThat(copy(properties)).isEqualTo(properties);
            assertThat(properties.store()).isEqualTo(CoordinationProperties.Store.LOCAL);
            assertThat(properties.locks().options().lease())
                    .isEqualTo(properties.locks().lease());
            assertThat(properties.operations().options().timeout())
                    .isEqualTo(properties.operations().timeout());

            ConfiguredLocks locks = context.getBean(ConfiguredLocks.class);
            assertThat(locks)
                    .isEqualTo(new ConfiguredLocks(copy(locks.all()), mapValues(locks.names(), PropertiesTests::copy)));
            assertThat(locks.namedOptions()).containsOnlyKeys("seat");
            assertThat(locks.namedOptions().get("seat").lease()).hasSeconds(5);
            assertThat(properties.messages().topics().get("seats").attempts()).isEqualTo(7);
            assertThat(properties.election().groups().get("expiry").priority()).isOne();
        });
    }

    private static <T> Map<String, T> mapValues(Map<String, T> values, UnaryOperator<T> copy) {
        Map<String, T> copies = new HashMap<>();
        values.forEach((name, value) -> copies.put(name, copy.apply(value)));
        return copies;
    }

    private static CoordinationProperties copy(CoordinationProperties source) {
        CoordinationProperties.Jdbc jdbc = source.jdbc();
        CoordinationProperties.Redis redis = source.redis();
        return new CoordinationProperties(
                source.nodeId(),
                source.store(),
                copy(source.peers()),
                copy(source.locks()),
                copy(source.operations()),
                copy(source.messages()),
                new ElectionProperties(mapValues(source.election().groups(), PropertiesTests::copy)),
                new CoordinationProperties.Jdbc(
                        jdbc.dataSource(),
                        jdbc.lockTable(),
                        jdbc.fenceTable(),
                        jdbc.inboxTable(),
                        jdbc.stateTable(),
                        jdbc.initializeSchema()),
                new CoordinationProperties.Redis(redis.connectionFactory(), redis.prefix(), redis.waitReplicas()));
    }

    private static CoordinationProperties.Peers copy(CoordinationProperties.Peers peers) {
        return new CoordinationProperties.Peers(
                peers.enabled(),
                peers.members(),
                peers.role(),
                peers.workers(),
                peers.cluster(),
                peers.port(),
                peers.address(),
                new CoordinationProperties.Ssl(peers.ssl().bundle()),
                peers.previousMembers(),
                peers.fresh(),
                peers.secret(),
                peers.grant(),
                peers.dataDirectory(),
                peers.maxClockDifference());
    }

    private static CoordinationProperties.Locks copy(CoordinationProperties.Locks locks) {
        return new CoordinationProperties.Locks(
                locks.lease(),
                locks.waitAtMost(),
                locks.retryInterval(),
                locks.maxRetries(),
                locks.maximumHold(),
                locks.onLost(),
                locks.whenBusy(),
                locks.onStoreFailure(),
                locks.minimumHold(),
                locks.renew(),
                locks.maximumWaiting(),
                locks.maximumResources(),
                mapValues(
                        locks.names(),
                        lock -> new CoordinationProperties.NamedLock(
                                lock.lease(),
                                lock.waitAtMost(),
                                lock.retryInterval(),
                                lock.maxRetries(),
                                lock.maximumHold(),
                                lock.onLost(),
                                lock.whenBusy(),
                                lock.onStoreFailure(),
                                lock.minimumHold(),
                                lock.renew())));
    }

    private static OperationProperties copy(OperationProperties operations) {
        return new OperationProperties(
                operations.concurrency(),
                operations.queueCapacity(),
                operations.reservedForCritical(),
                operations.whenFull(),
                operations.offerTimeout(),
                operations.agingInterval(),
                operations.rememberedIds(),
                operations.rememberFor(),
                operations.stallThreshold(),
                operations.priority(),
                operations.timeout(),
                operations.queueTimeout(),
                operations.deadline(),
                operations.interrupt(),
                operations.cancelGrace(),
                operations.onAbandoned(),
                operations.retries(),
                operations.retryBackoff(),
                operations.rollbackTimeout(),
                operations.rollbackAttempts(),
                new OperationProperties.Shutdown(
                        operations.shutdown().timeout(), operations.shutdown().runQueued()));
    }

    private static MessageProperties copy(MessageProperties messages) {
        return new MessageProperties(
                messages.window(),
                messages.unhandledBytes(),
                messages.bufferedBytes(),
                messages.patience(),
                mapValues(
                        messages.topics(),
                        topic -> new MessageProperties.Topic(
                                topic.concurrency(),
                                topic.attempts(),
                                topic.firstBackoff(),
                                topic.longestBackoff(),
                                topic.timeout())));
    }

    private static ElectionProperties.Group copy(ElectionProperties.Group group) {
        return new ElectionProperties.Group(
                group.priority(), group.mayLead(), group.prefer(), group.window(), group.lease(), group.stopWithin());
    }

    private static LockSettings copy(LockSettings lock) {
        return new LockSettings(
                lock.lease(),
                lock.waitAtMost(),
                lock.retryInterval(),
                lock.maxRetries(),
                lock.maximumHold(),
                lock.onLost(),
                lock.renew(),
                lock.minimumHold(),
                lock.whenBusy(),
                lock.onStoreFailure());
    }

    @Test
    void enumSettingsKeepTheirReleasedValues() {
        assertThatIllegalArgumentException().isThrownBy(() -> ElectionProperties.Group.valueOf("high"));
        assertThat(List.of(CoordinationProperties.Store.values()))
                .contains(
                        CoordinationProperties.Store.PEERS,
                        CoordinationProperties.Store.JDBC,
                        CoordinationProperties.Store.REDIS);
        assertThat(List.of(CoordinationProperties.Role.values()))
                .contains(CoordinationProperties.Role.VOTER, CoordinationProperties.Role.WORKER);
        assertThat(List.of(CoordinationProperties.SchemaInitialization.values()))
                .contains(
                        CoordinationProperties.SchemaInitialization.ALWAYS,
                        CoordinationProperties.SchemaInitialization.EMBEDDED,
                        CoordinationProperties.SchemaInitialization.NEVER);
    }

    /**
     * Applications reference these classes to exclude them, or to order their own configuration before or after them.
     */
    @Test
    void autoConfigurationsCanBeReferenced() {
        List<Supplier<?>> configurations = List.of(
                AnnotatedMethodsAutoConfiguration::new,
                AnnotatedMethodsConfiguration::new,
                CoordinationAutoConfiguration::new,
                CoordinationElectionAutoConfiguration::new,
                CoordinationEndpointAutoConfiguration::new,
                CoordinationHealthAutoConfiguration::new,
                CoordinationMessagesAutoConfiguration::new,
                CoordinationMetricsAutoConfiguration::new,
                CoordinationOperationsAutoConfiguration::new,
                CoordinationPeersAutoConfiguration::new,
                CoordinationStateAutoConfiguration::new,
                JdbcFencingAutoConfiguration::new,
                JdbcInboxAutoConfiguration::new,
                JdbcLocksAutoConfiguration::new,
                LockReleaseEndpointAutoConfiguration::new,
                RedisLocksAutoConfiguration::new,
                SharedStatesAutoConfiguration::new);
        assertThat(configurations).extracting(Supplier::get).doesNotContainNull();
    }
}
