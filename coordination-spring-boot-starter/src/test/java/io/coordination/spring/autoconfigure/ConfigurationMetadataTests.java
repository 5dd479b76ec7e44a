package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.internal.properties.RemovedProperty;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the metadata that an IDE shows when the configuration is edited. */
class ConfigurationMetadataTests {

    private static final List<String> WITHOUT_DEFAULT = List.of(
            "coordination.node-id",
            "coordination.jdbc.application",
            "coordination.jdbc.data-source",
            "coordination.caches.local",
            "coordination.caches.names",
            "coordination.caches.shared",
            "coordination.election.groups",
            "coordination.locks.names",
            "coordination.messages.topics",
            "coordination.operations.deadline",
            "coordination.operations.reserved-for-critical",
            "coordination.peers.address",
            "coordination.peers.advertise",
            "coordination.peers.cluster",
            "coordination.peers.data-directory",
            "coordination.peers.members",
            "coordination.peers.port",
            "coordination.peers.previous-members",
            "coordination.peers.role",
            "coordination.peers.secret",
            "coordination.peers.ssl.bundle",
            "coordination.redis.connection-factory",
            "coordination.redis.prefix",
            "coordination.locks.wait-at-most");

    private final ConfigurationMetadata metadata = new ConfigurationMetadata();

    @Test
    void metadataListsEveryProperty() {
        assertThat(metadata.properties())
                .containsOnlyKeys(
                        "coordination.enabled",
                        "coordination.problem-details",
                        "coordination.jobs.run-missed-tick",
                        "coordination.messages.attempts",
                        "coordination.messages.publish",
                        "coordination.messages.unreadable-timeout",
                        "coordination.jobs.maximum-hold",
                        "coordination.caches.local",
                        "coordination.caches.names",
                        "coordination.caches.shared",
                        "coordination.election.groups",
                        "coordination.jdbc.application",
                        "coordination.jdbc.data-source",
                        "coordination.jdbc.fence-table",
                        "coordination.jdbc.inbox-table",
                        "coordination.jdbc.initialize-schema",
                        "coordination.jdbc.job-table",
                        "coordination.jdbc.lock-table",
                        "coordination.jdbc.mailbox-table",
                        "coordination.jdbc.outbox-table",
                        "coordination.page.actions",
                        "coordination.page.hide-data",
                        "coordination.page.slow",
                        "management.endpoint.coordinationpage.access",
                        "management.endpoint.coordinationpage.cache.time-to-live",
                        "coordination.peers.direct",
                        "coordination.side-by-side",
                        "coordination.websocket.span-instances",
                        "coordination.jdbc.state-table",
                        "coordination.locks.fenced",
                        "coordination.locks.lease",
                        "coordination.locks.max-retries",
                        "coordination.locks.maximum-hold",
                        "coordination.locks.maximum-resources",
                        "coordination.locks.detect-caught-deadlocks",
                        "coordination.locks.maximum-waiting",
                        "coordination.locks.names",
                        "coordination.locks.minimum-hold",
                        "coordination.locks.on-lost",
                        "coordination.locks.on-store-failure",
                        "coordination.locks.renew",
                        "coordination.locks.retry-interval",
                        "coordination.locks.wait-at-most",
                        "coordination.locks.when-busy",
                        "coordination.messages.buffered-bytes",
                        "coordination.messages.patience",
                        "coordination.messages.retention",
                        "coordination.messages.topics",
                        "coordination.messages.unhandled-bytes",
                        "coordination.messages.window",
                        "coordination.node-id",
                        "coordination.operations.aging-interval",
                        "coordination.operations.cancel-grace",
                        "coordination.operations.concurrency",
                        "coordination.operations.deadline",
                        "coordination.operations.durable.lease",
                        "coordination.operations.durable.maximum-retry-backoff",
                        "coordination.operations.durable.maximum-size",
                        "coordination.operations.durable.recovery-concurrency",
                        "coordination.operations.durable.retention",
                        "coordination.operations.durable.retry-backoff",
                        "coordination.operations.durable.table",
                        "coordination.operations.interrupt",
                        "coordination.operations.offer-timeout",
                        "coordination.operations.on-abandoned",
                        "coordination.operations.priority",
                        "coordination.operations.queue-capacity",
                        "coordination.operations.queue-timeout",
                        "coordination.operations.remember-for",
                        "coordination.operations.remembered-ids",
                        "coordination.operations.reserved-for-critical",
                        "coordination.operations.retries",
                        "coordination.operations.retry-backoff",
                        "coordination.operations.rollback-attempts",
                        "coordination.operations.rollback-timeout",
                        "coordination.operations.shutdown.run-queued",
                        "coordination.operations.shutdown.timeout",
                        "coordination.operations.stall-threshold",
                        "coordination.operations.timeout",
                        "coordination.operations.when-full",
                        "coordination.peers.address",
                        "coordination.peers.advertise",
                        "coordination.peers.cluster",
                        "coordination.peers.data-directory",
                        "coordination.peers.enabled",
                        "coordination.peers.fresh",
                        "coordination.peers.grant",
                        "coordination.peers.max-clock-difference",
                        "coordination.peers.members",
                        "coordination.peers.port",
                        "coordination.peers.previous-members",
                        "coordination.peers.role",
                        "coordination.peers.secret",
                        "coordination.peers.ssl.bundle",
                        "coordination.peers.workers",
                        "coordination.redis.connection-factory",
                        "coordination.redis.prefix",
                        "coordination.redis.wait-replicas",
                        "coordination.store",
                        "management.endpoint.coordination.access",
                        "management.endpoint.coordination.cache.time-to-live",
                        "management.endpoint.deadletters.access",
                        "management.endpoint.deadletters.cache.time-to-live",
                        "management.endpoint.pausejob.access",
                        "management.endpoint.pauselistener.access",
                        "management.endpoint.retirelistener.access",
                        "management.endpoint.runjob.access",
                        "management.endpoint.stuckoperations.access",
                        "management.endpoint.stuckoperations.cache.time-to-live",
                        "management.endpoint.lockrelease.access",
                        "management.health.coordination.enabled");
    }

    @Test
    void everyPropertyHasATypeAndADescription() {
        metadata.propertiesWithMapsExpanded().forEach((name, property) -> {
            assertThat(property.path("type").asString("")).as(name).isNotBlank();
            assertThat(property.path("description").asString(""))
                    .as(name)
                    .matches("[A-Z].*\\.")
                    .doesNotStartWith("The ")
                    .doesNotStartWith("A ")
                    .doesNotContain("{@");
        });
    }

    @Test
    void booleanDescriptionsStartWithWhether() {
        metadata.propertiesWithMapsExpanded().forEach((name, property) -> {
            if (property.path("type").asString("").equals("java.lang.Boolean")) {
                assertThat(property.path("description").asString("")).as(name).startsWith("Whether ");
            }
        });
    }

    @Test
    void everyNonOptionalPropertyHasADefault() {
        metadata.properties().forEach((name, property) -> {
            boolean optional = WITHOUT_DEFAULT.contains(name) || name.startsWith("management.");
            assertThat(property.has("defaultValue") || optional).as(name).isTrue();
        });
    }

    @Test
    void hintsExistForNamedLocksAndTopics() {
        assertThat(metadata.hints())
                .contains(
                        "coordination.election.groups.keys",
                        "coordination.election.groups.values",
                        "coordination.locks.names.keys",
                        "coordination.locks.names.values",
                        "coordination.messages.topics.keys",
                        "coordination.messages.topics.values");
    }

    @Test
    void metadataListsTheRemovedPropertiesWithTheirUpgradeSteps() {
        assertThat(metadata.removedProperties())
                .isEqualTo(RemovedProperty.ALL.stream()
                        .collect(Collectors.toMap(removed -> removed.name().toString(), RemovedProperty::upgradeStep)));
    }
}
