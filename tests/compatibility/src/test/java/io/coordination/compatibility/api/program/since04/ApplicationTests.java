package io.coordination.compatibility.api.program.since04;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Internal;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationReport;
import io.coordination.spring.autoconfigure.CachesAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationCacheProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.JobProperties;
import io.coordination.spring.autoconfigure.MessageProperties;
import io.coordination.spring.autoconfigure.OperationProperties;
import io.coordination.spring.autoconfigure.PauseEndpointsAutoConfiguration;
import io.coordination.spring.autoconfigure.ProblemDetailsAutoConfiguration;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Uses the API as an application that reads its settings. */
@Hotel.Open
class ApplicationTests {

    @Autowired
    CoordinationProperties properties;

    @Test
    void generalSettingsCanBeRead() {
        JobProperties jobs = properties.jobs();

        assertThat(properties)
                .isEqualTo(new CoordinationProperties(
                        "desk-a",
                        CoordinationProperties.Store.JDBC,
                        properties.peers(),
                        properties.locks(),
                        properties.operations(),
                        properties.messages(),
                        properties.election(),
                        properties.jdbc(),
                        properties.redis(),
                        properties.websocket(),
                        properties.sideBySide(),
                        properties.page(),
                        properties.strictTypes(),
                        new JobProperties(jobs.ownThreads(), jobs.maximumHold(), jobs.runMissedTick()),
                        properties.enabled(),
                        properties.onDemand(),
                        properties.problemDetails(),
                        new CoordinationCacheProperties(List.of("rates"))));
        assertThat(properties.caches().names()).containsExactly("rates");
    }

    @Test
    void automaticStoreIsTheDatabase(@Autowired Environment environment) {
        assertThat(Binder.get(environment)
                        .bind("coordination.store", CoordinationProperties.Store.class)
                        .get())
                .isEqualTo(CoordinationProperties.Store.AUTO);
        assertThat(properties.store()).isEqualTo(CoordinationProperties.Store.JDBC);
    }

    @Test
    void settingsOfStoreAndLocksCanBeRead() {
        CoordinationProperties.Jdbc jdbc = properties.jdbc();
        CoordinationProperties.Locks locks = properties.locks();
        CoordinationProperties.NamedLock safe = new CoordinationProperties.NamedLock(
                null, null, null, null, null, null, null, null, null, null, null, true);

        assertThat(jdbc)
                .isEqualTo(new CoordinationProperties.Jdbc(
                        jdbc.dataSource(),
                        jdbc.lockTable(),
                        jdbc.fenceTable(),
                        jdbc.inboxTable(),
                        jdbc.stateTable(),
                        jdbc.initializeSchema(),
                        jdbc.application(),
                        jdbc.outboxTable(),
                        jdbc.mailboxTable(),
                        jdbc.jobTable(),
                        jdbc.requireTables()));
        assertThat(locks)
                .isEqualTo(new CoordinationProperties.Locks(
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
                        Map.of("safe", safe),
                        locks.fenced()));
        assertThat(safe.fenced()).isTrue();
    }

    @Test
    void settingsOfMessagesAndOperationsCanBeRead() {
        MessageProperties messages = properties.messages();
        OperationProperties operations = properties.operations();

        assertThat(messages)
                .isEqualTo(new MessageProperties(
                        messages.window(),
                        messages.unhandledBytes(),
                        messages.bufferedBytes(),
                        messages.patience(),
                        messages.topics(),
                        messages.retention(),
                        messages.strictTransactions(),
                        messages.unreadableTimeout(),
                        messages.followDurableTopics(),
                        messages.publish(),
                        messages.attempts()));
        assertThat(operations)
                .isEqualTo(new OperationProperties(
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
                        operations.shutdown(),
                        operations.durable(),
                        operations.releaseSlotOnLockWait()));
    }

    @Test
    void endpointNamesTheDefaults(@Autowired CoordinationEndpoint endpoint, @Autowired Environment environment) {
        CoordinationReport report = endpoint.report(null, null);

        assertThat(report.defaults()).isEqualTo(environment.getProperty("coordination.defaults", "v1"));
        assertThat(report)
                .isEqualTo(new CoordinationReport(
                        report.node(),
                        report.scope(),
                        report.store(),
                        report.totals(),
                        report.held(),
                        report.waiting(),
                        report.history(),
                        report.peers(),
                        report.operations(),
                        report.messages(),
                        report.elections(),
                        report.states(),
                        report.connections(),
                        report.permits(),
                        report.durable(),
                        report.durableOperations(),
                        report.scheduledJobs(),
                        report.defaults()));
    }

    @Test
    void autoConfigurationsCanBeReferenced() {
        assertThat(List.of(
                        new CachesAutoConfiguration(),
                        new PauseEndpointsAutoConfiguration(),
                        new ProblemDetailsAutoConfiguration()))
                .extracting(configuration -> configuration.getClass().getName())
                .isSubsetOf(ImportCandidates.load(AutoConfiguration.class, null).getCandidates());
    }

    /** An application's architecture test may forbid the use of internal types. */
    @Test
    void internalMarkerIsVisibleAtRuntime() {
        assertThat(Internal.class.getAnnotation(Retention.class).value()).isEqualTo(RetentionPolicy.RUNTIME);
    }
}
