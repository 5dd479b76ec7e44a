package io.coordination.spring.autoconfigure;

import io.coordination.ProcessId;
import io.coordination.causal.MessageSettings;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.election.GroupSettings;
import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.InboxTable;
import io.coordination.jdbc.JobTable;
import io.coordination.jdbc.JournalTable;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.MailboxTable;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.StateTable;
import io.coordination.journal.JournalSettings;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationOptions;
import io.coordination.spring.autoconfigure.CoordinationProperties.Jdbc;
import io.coordination.spring.autoconfigure.CoordinationProperties.Locks;
import io.coordination.spring.autoconfigure.CoordinationProperties.NamedLock;
import io.coordination.spring.autoconfigure.CoordinationProperties.Redis;
import io.coordination.spring.autoconfigure.ElectionProperties.Group;
import io.coordination.spring.autoconfigure.MessageProperties.Topic;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.validation.Errors;

/**
 * Validates all property values. Each value is passed individually to the core type that consumes it, so that each rule
 * is defined only once and every invalid property is reported.
 */
record PropertyRules(CoordinationProperties properties, Errors errors) {

    void check() {
        acceptedIfSet("node-id", properties.nodeId(), id -> new ProcessId(id, 0));
        check(properties.locks());
        checkExecutor(properties.operations());
        checkOptions(properties.operations());
        check(properties.operations().durable());
        check(properties.messages());
        properties.election().groups().forEach(this::check);
        check(properties.jdbc());
        check(properties.redis());
        if (properties.page().slow().isNegative()) {
            reject("page.slow", "The duration must be 0s or more.");
        }
    }

    private void check(Locks locks) {
        LockOptions any = LockOptions.defaults();
        accepted("locks.lease", () -> any.withLease(locks.lease()));
        accepted("locks.wait-at-most", () -> any.withWaitAtMost(locks.waitAtMost()));
        accepted("locks.retry-interval", () -> any.withRetryInterval(locks.retryInterval()));
        accepted("locks.max-retries", () -> any.withMaxRetries(locks.maxRetries()));
        accepted("locks.maximum-hold", () -> any.withMaximumHold(locks.maximumHold()));
        accepted("locks.minimum-hold", () -> any.withMinimumHold(locks.minimumHold()));
        positive("locks.maximum-waiting", locks.maximumWaiting());
        positive("locks.maximum-resources", locks.maximumResources());
        locks.names().forEach(this::check);
    }

    private void check(String name, NamedLock lock) {
        String path = "locks.names[" + name + "]";
        accepted(path, () -> Resource.named(name));
        LockOptions any = LockOptions.defaults();
        acceptedIfSet(path + ".lease", lock.lease(), any::withLease);
        acceptedIfSet(path + ".wait-at-most", lock.waitAtMost(), any::withWaitAtMost);
        acceptedIfSet(path + ".retry-interval", lock.retryInterval(), any::withRetryInterval);
        acceptedIfSet(path + ".max-retries", lock.maxRetries(), any::withMaxRetries);
        acceptedIfSet(path + ".maximum-hold", lock.maximumHold(), any::withMaximumHold);
        acceptedIfSet(path + ".minimum-hold", lock.minimumHold(), any::withMinimumHold);
        acceptedIfSet(path + ".permits", lock.permits(), any::withPermits);
    }

    private void checkExecutor(OperationProperties operations) {
        OperationExecutorBuilder any = new OperationExecutorBuilder();
        accepted("operations.concurrency", () -> any.concurrency(operations.concurrency()));
        accepted("operations.queue-capacity", () -> any.queueCapacity(operations.queueCapacity()));
        Integer reserved = operations.reservedForCritical();
        acceptedIfSet("operations.reserved-for-critical", reserved, any::reservedForCritical);
        if (reserved != null && operations.queueCapacity() > 0 && reserved >= operations.queueCapacity()) {
            reject(
                    "operations.reserved-for-critical",
                    "At least one of the queue's " + operations.queueCapacity() + " slots must remain available to all operations.");
        }
        accepted("operations.offer-timeout", () -> any.offerTimeout(operations.offerTimeout()));
        accepted("operations.aging-interval", () -> any.agingInterval(operations.agingInterval()));
        accepted("operations.remembered-ids", () -> any.remember(operations.rememberedIds(), Duration.ofMinutes(1)));
        accepted("operations.remember-for", () -> any.remember(1, operations.rememberFor()));
        accepted("operations.stall-threshold", () -> any.stallThreshold(operations.stallThreshold()));
        accepted(
                "operations.shutdown.timeout",
                () -> any.shutDownTimeout(operations.shutdown().timeout()));
    }

    private void checkOptions(OperationProperties operations) {
        OperationOptions any = OperationOptions.defaults();
        accepted("operations.timeout", () -> any.withTimeout(operations.timeout()));
        acceptedIfSet("operations.queue-timeout", operations.queueTimeout(), any::withQueueTimeout);
        acceptedIfSet("operations.deadline", operations.deadline(), any::withDeadline);
        accepted("operations.cancel-grace", () -> any.withCancelGrace(operations.cancelGrace()));
        accepted("operations.retries", () -> any.withRetries(operations.retries(), Duration.ZERO));
        accepted("operations.retry-backoff", () -> any.withRetries(0, operations.retryBackoff()));
        accepted("operations.rollback-timeout", () -> any.withRollbackTimeout(operations.rollbackTimeout()));
        accepted("operations.rollback-attempts", () -> any.withRollbackAttempts(operations.rollbackAttempts()));
    }

    private void check(DurableOperationProperties durable) {
        Duration any = Duration.ofSeconds(1);
        String prefix = "operations.durable.";
        accepted(prefix + "lease", () -> new JournalSettings(durable.lease(), any, 1, 1, any, any));
        accepted(prefix + "retention", () -> new JournalSettings(any, durable.retention(), 1, 1, any, any));
        accepted(prefix + "maximum-size", () -> new JournalSettings(any, any, durable.size(), 1, any, any));
        accepted(
                prefix + "recovery-concurrency",
                () -> new JournalSettings(any, any, 1, durable.recoveryConcurrency(), any, any));
        accepted(prefix + "retry-backoff", () -> new JournalSettings(any, any, 1, 1, durable.retryBackoff(), any));
        accepted(
                prefix + "maximum-retry-backoff",
                () -> new JournalSettings(any, any, 1, 1, any, durable.maximumRetryBackoff()));
        accepted(prefix + "table", () -> new JournalTable(durable.table(), ""));
    }

    private void check(MessageProperties messages) {
        MessageSettings any = MessageSettings.defaults();
        accepted("messages.window", () -> any.withWindow(messages.window()));
        accepted(
                "messages.unhandled-bytes",
                () -> any.withUnhandledBytes(messages.unhandledBytes().toBytes()));
        accepted(
                "messages.buffered-bytes",
                () -> any.withBufferedBytes(messages.bufferedBytes().toBytes()));
        accepted("messages.patience", () -> any.withPatience(messages.patience()));
        if (messages.retention().isNegative()) {
            reject("messages.retention", "The duration must be 0s or more.");
        }
        messages.topics().forEach(this::check);
    }

    private void check(String name, Topic topic) {
        String path = "messages.topics[" + name + "]";
        accepted(path, () -> Subscriber.of(name, Object.class, message -> {}));
        SubscriberOptions any = SubscriberOptions.defaults();
        acceptedIfSet(path + ".concurrency", topic.concurrency(), any::withConcurrency);
        acceptedIfSet(path + ".attempts", topic.attempts(), any::withAttempts);
        acceptedIfSet(
                path + ".first-backoff", topic.firstBackoff(), pause -> any.withBackoff(pause, any.longestBackoff()));
        acceptedIfSet(
                path + ".longest-backoff", topic.longestBackoff(), pause -> any.withBackoff(any.firstBackoff(), pause));
        acceptedIfSet(path + ".timeout", topic.timeout(), any::withTimeout);
    }

    private void check(String name, Group group) {
        String path = "election.groups[" + name + "]";
        GroupSettings any = GroupSettings.defaults();
        accepted(path, () -> GroupSettings.requireName(name));
        accepted(path + ".priority", () -> any.withPriority(group.priority()));
        accepted(path + ".window", () -> any.withWindow(group.window()));
        accepted(path + ".lease", () -> any.withLease(group.lease()));
        accepted(path + ".stop-within", () -> any.withStopWithin(group.stopWithin()));
    }

    private void check(Jdbc jdbc) {
        accepted("jdbc.lock-table", () -> new LockTable(jdbc.lockTable()));
        accepted("jdbc.fence-table", () -> new FenceTable(jdbc.fenceTable()));
        accepted("jdbc.inbox-table", () -> new InboxTable(jdbc.inboxTable()));
        accepted("jdbc.state-table", () -> new StateTable(jdbc.stateTable()));
        accepted("jdbc.outbox-table", () -> new OutboxTable(jdbc.outboxTable(), ""));
        accepted("jdbc.mailbox-table", () -> new MailboxTable(jdbc.mailboxTable()));
        accepted("jdbc.job-table", () -> new JobTable(jdbc.jobTable(), ""));
        if (jdbc.dataSource() != null && jdbc.dataSource().isBlank()) {
            reject("jdbc.data-source", "The value must not be blank. Specify a DataSource bean, or remove the property.");
        }
    }

    private void check(Redis redis) {
        if (redis.waitReplicas() < 0) {
            reject("redis.wait-replicas", "The value must be 0 or more.");
        }
        if (redis.prefix() != null && redis.prefix().isBlank()) {
            reject("redis.prefix", "The prefix must not be blank. Specify a key prefix, or remove the property.");
        }
    }

    private <V> void acceptedIfSet(String path, @Nullable V value, Consumer<V> use) {
        if (value != null) {
            accepted(path, () -> use.accept(value));
        }
    }

    /** Rejects a property if {@code validation} throws an {@link IllegalArgumentException}. */
    void accepted(String path, Runnable use) {
        try {
            use.run();
        } catch (IllegalArgumentException e) {
            reject(path, String.valueOf(e.getMessage()));
        }
    }

    private void positive(String path, int value) {
        if (value < 1) {
            reject(path, "The value must be at least 1.");
        }
    }

    void reject(String path, String reason) {
        errors.rejectValue(path, "invalid", reason);
    }

    /** Rejects a secret property without revealing its value. */
    void rejectSecret(String name, String reason) {
        errors.reject(name, name + ": " + reason);
    }

    boolean hasErrors() {
        return errors.hasErrors();
    }
}
