package io.coordination.spring.autoconfigure;

import io.coordination.ProcessId;
import io.coordination.causal.MessageSettings;
import io.coordination.causal.Publishing;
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
import java.util.Collections;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.validation.Errors;

/**
 * Validates all property values. Each value is applied individually to a sample object of the core type that consumes
 * it, so that each rule is defined only once and every invalid property is reported.
 */
record PropertyRules(CoordinationProperties properties, Errors errors) {

    void check() {
        validateIfSet("node-id", properties.nodeId(), id -> new ProcessId(id, 0));
        check(properties.locks());
        validateIfSet("jobs.maximum-hold", properties.jobs().maximumHold(), LockOptions.defaults()::withMaximumHold);
        checkExecutor(properties.operations());
        checkOptions(properties.operations());
        check(properties.operations().durable());
        check(properties.messages());
        properties.election().groups().forEach(this::check);
        check(properties.jdbc());
        check(properties.redis());
        if (properties.caches().names().stream()
                .anyMatch(name -> name.contains("${") || name.contains("*") && name.length() > 1)) {
            reject(
                    "caches.names",
                    "Each name must be the exact name of a cache, or * for all caches. Patterns and unresolved placeholders match no cache.");
        }
        if (!Collections.disjoint(
                properties.caches().local(), properties.caches().shared())) {
            reject("caches.shared", "A cache cannot also be in coordination.caches.local. List it only once.");
        }
        requireNotNegative("page.slow", properties.page().slow());
    }

    private void check(Locks locks) {
        LockOptions sample = LockOptions.defaults();
        validate("locks.lease", () -> sample.withLease(locks.lease()));
        validate("locks.wait-at-most", () -> sample.withWaitAtMost(locks.waitAtMost()));
        validate("locks.retry-interval", () -> sample.withRetryInterval(locks.retryInterval()));
        validate("locks.max-retries", () -> sample.withMaxRetries(locks.maxRetries()));
        validate("locks.maximum-hold", () -> sample.withMaximumHold(locks.maximumHold()));
        validate("locks.minimum-hold", () -> sample.withMinimumHold(locks.minimumHold()));
        requirePositive("locks.maximum-waiting", locks.maximumWaiting());
        requirePositive("locks.maximum-resources", locks.maximumResources());
        locks.names().forEach(this::check);
    }

    private void check(String name, NamedLock lock) {
        String path = "locks.names[" + name + "]";
        validate(path, () -> Resource.named(name));
        LockOptions sample = LockOptions.defaults();
        validateIfSet(path + ".lease", lock.lease(), sample::withLease);
        validateIfSet(path + ".wait-at-most", lock.waitAtMost(), sample::withWaitAtMost);
        validateIfSet(path + ".retry-interval", lock.retryInterval(), sample::withRetryInterval);
        validateIfSet(path + ".max-retries", lock.maxRetries(), sample::withMaxRetries);
        validateIfSet(path + ".maximum-hold", lock.maximumHold(), sample::withMaximumHold);
        validateIfSet(path + ".minimum-hold", lock.minimumHold(), sample::withMinimumHold);
        validateIfSet(path + ".permits", lock.permits(), sample::withPermits);
    }

    private void checkExecutor(OperationProperties operations) {
        OperationExecutorBuilder sample = new OperationExecutorBuilder();
        validate("operations.concurrency", () -> sample.concurrency(operations.concurrency()));
        validate("operations.queue-capacity", () -> sample.queueCapacity(operations.queueCapacity()));
        Integer reserved = operations.reservedForCritical();
        validateIfSet("operations.reserved-for-critical", reserved, sample::reservedForCritical);
        if (reserved != null && operations.queueCapacity() > 0 && reserved >= operations.queueCapacity()) {
            reject(
                    "operations.reserved-for-critical",
                    "At least one of the queue's " + operations.queueCapacity()
                            + " slots must remain available to all operations.");
        }
        validate("operations.offer-timeout", () -> sample.offerTimeout(operations.offerTimeout()));
        validate("operations.aging-interval", () -> sample.agingInterval(operations.agingInterval()));
        validate("operations.remembered-ids", () -> sample.remember(operations.rememberedIds(), Duration.ofMinutes(1)));
        validate("operations.remember-for", () -> sample.remember(1, operations.rememberFor()));
        validate("operations.stall-threshold", () -> sample.stallThreshold(operations.stallThreshold()));
        validate(
                "operations.shutdown.timeout",
                () -> sample.shutDownTimeout(operations.shutdown().timeout()));
    }

    private void checkOptions(OperationProperties operations) {
        OperationOptions sample = OperationOptions.defaults();
        validate("operations.timeout", () -> sample.withTimeout(operations.timeout()));
        validateIfSet("operations.queue-timeout", operations.queueTimeout(), sample::withQueueTimeout);
        validateIfSet("operations.deadline", operations.deadline(), sample::withDeadline);
        validate("operations.cancel-grace", () -> sample.withCancelGrace(operations.cancelGrace()));
        validate("operations.retries", () -> sample.withRetries(operations.retries(), Duration.ZERO));
        validate("operations.retry-backoff", () -> sample.withRetries(0, operations.retryBackoff()));
        validate("operations.rollback-timeout", () -> sample.withRollbackTimeout(operations.rollbackTimeout()));
        validate("operations.rollback-attempts", () -> sample.withRollbackAttempts(operations.rollbackAttempts()));
    }

    private void check(DurableOperationProperties durable) {
        Duration sample = Duration.ofSeconds(1);
        String prefix = "operations.durable.";
        validate(prefix + "lease", () -> new JournalSettings(durable.lease(), sample, 1, 1, sample, sample));
        validate(prefix + "retention", () -> new JournalSettings(sample, durable.retention(), 1, 1, sample, sample));
        validate(
                prefix + "maximum-size",
                () -> new JournalSettings(sample, sample, durable.maximumSizeInBytes(), 1, sample, sample));
        validate(
                prefix + "recovery-concurrency",
                () -> new JournalSettings(sample, sample, 1, durable.recoveryConcurrency(), sample, sample));
        validate(
                prefix + "retry-backoff",
                () -> new JournalSettings(sample, sample, 1, 1, durable.retryBackoff(), sample));
        validate(
                prefix + "maximum-retry-backoff",
                () -> new JournalSettings(sample, sample, 1, 1, sample, durable.maximumRetryBackoff()));
        validate(prefix + "table", () -> new JournalTable(durable.table(), ""));
    }

    private void check(MessageProperties messages) {
        MessageSettings sample = MessageSettings.defaults();
        validate("messages.window", () -> sample.withWindow(messages.window()));
        validate(
                "messages.unhandled-bytes",
                () -> sample.withUnhandledBytes(messages.unhandledBytes().toBytes()));
        validate(
                "messages.buffered-bytes",
                () -> sample.withBufferedBytes(messages.bufferedBytes().toBytes()));
        validate("messages.patience", () -> sample.withPatience(messages.patience()));
        requireNotNegative("messages.retention", messages.retention());
        requireNotNegative("messages.unreadable-timeout", messages.unreadableTimeout());
        if (messages.publish() == Publishing.DURABLE) {
            reject(
                    "messages.publish",
                    "The value must be now or after-commit. Make each topic durable in coordination.messages.topics.");
        }
        requirePositive("messages.attempts", messages.attempts());
        messages.topics().forEach(this::check);
    }

    private void check(String name, Topic topic) {
        String path = "messages.topics[" + name + "]";
        validate(path, () -> Subscriber.of(name, Object.class, message -> {}));
        SubscriberOptions sample = SubscriberOptions.defaults();
        validateIfSet(path + ".concurrency", topic.concurrency(), sample::withConcurrency);
        validateIfSet(path + ".attempts", topic.attempts(), sample::withAttempts);
        validateIfSet(
                path + ".first-backoff",
                topic.firstBackoff(),
                backoff -> sample.withBackoff(backoff, sample.longestBackoff()));
        validateIfSet(
                path + ".longest-backoff",
                topic.longestBackoff(),
                backoff -> sample.withBackoff(sample.firstBackoff(), backoff));
        validateIfSet(path + ".timeout", topic.timeout(), sample::withTimeout);
    }

    private void check(String name, Group group) {
        String path = "election.groups[" + name + "]";
        GroupSettings sample = GroupSettings.defaults();
        validate(path, () -> GroupSettings.requireName(name));
        validate(path + ".priority", () -> sample.withPriority(group.priority()));
        validate(path + ".window", () -> sample.withWindow(group.window()));
        validate(path + ".lease", () -> sample.withLease(group.lease()));
        validate(path + ".stop-within", () -> sample.withStopWithin(group.stopWithin()));
    }

    private void check(Jdbc jdbc) {
        validate("jdbc.lock-table", () -> new LockTable(jdbc.lockTable()));
        validate("jdbc.fence-table", () -> new FenceTable(jdbc.fenceTable()));
        validate("jdbc.inbox-table", () -> new InboxTable(jdbc.inboxTable()));
        validate("jdbc.state-table", () -> new StateTable(jdbc.stateTable()));
        validate("jdbc.outbox-table", () -> new OutboxTable(jdbc.outboxTable(), ""));
        validate("jdbc.mailbox-table", () -> new MailboxTable(jdbc.mailboxTable()));
        validate("jdbc.job-table", () -> new JobTable(jdbc.jobTable(), ""));
        if (jdbc.dataSource() != null && jdbc.dataSource().isBlank()) {
            reject(
                    "jdbc.data-source",
                    "The value must not be blank. Specify a DataSource bean, or remove the property.");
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

    private <V> void validateIfSet(String path, @Nullable V value, Consumer<V> validation) {
        if (value != null) {
            validate(path, () -> validation.accept(value));
        }
    }

    /** Rejects a property if {@code validation} throws an {@link IllegalArgumentException}. */
    void validate(String path, Runnable validation) {
        try {
            validation.run();
        } catch (IllegalArgumentException e) {
            reject(path, String.valueOf(e.getMessage()));
        }
    }

    private void requirePositive(String path, int value) {
        if (value < 1) {
            reject(path, "The value must be at least 1.");
        }
    }

    private void requireNotNegative(String path, Duration value) {
        if (value.isNegative()) {
            reject(path, "The duration must be 0s or more.");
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
