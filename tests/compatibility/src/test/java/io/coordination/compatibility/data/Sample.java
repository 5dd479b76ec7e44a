package io.coordination.compatibility.data;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * The data that one build stores and another build must be able to read. Both builds run this code, so it uses only the
 * API of the first release of its format.
 */
enum Sample {
    LOCK("A lock", LockSamples::hold, LockSamples::assertHeld),
    QUEUE("A lock with waiters", LockSamples::queue, LockSamples::assertQueued),
    EXPIRED_LOCK("An expired lock", LockSamples::expire, LockSamples::assertExpired),
    LEADER("The lock of a leader", LeaderSample::acquireLeadership, LeaderSample::assertSuccessorIsElected),
    STATE("A state", StateSamples::change, StateSamples::assertAcceptsNextChange),
    LABELLED_STATE("A state that prints as a label", StateSamples::pack, StateSamples::assertPacked),
    BEGUN("A transition of a running instance", StateSamples::begin, StateSamples::assertStillPending),
    ABANDONED("A transition of a killed instance", StateSamples::abandon, StateSamples::assertRolledBack),
    FENCE("A token of the guard", FenceSample::recordHighestTokens, FenceSample::assertKept, DataSource.class),
    INBOX("A handled message", InboxSample::handle, InboxSample::assertKept, DataSource.class),
    NODE("The persistent data of an instance", NodeSample::store, NodeSample::assertKept, Path.class),
    // Use lambdas, because a method reference would load types that release 0.1 does not have
    REGISTRATION(
            "The registration of an instance",
            2,
            product -> RegistrySample.register(product),
            product -> RegistrySample.assertListed(product),
            DataSource.class,
            RedisConnectionFactory.class),
    OUTBOX(
            "A durable message",
            2,
            product -> OutboxSample.add(product),
            product -> OutboxSample.assertTakenOver(product),
            DataSource.class),
    DURABLE_INBOX(
            "A handled durable message",
            2,
            product -> OutboxSample.handle(product),
            product -> OutboxSample.assertStillHandled(product),
            DataSource.class),
    MAILBOX(
            "A packet for an instance",
            2,
            product -> MailboxSample.send(product),
            product -> MailboxSample.assertDelivered(product),
            DataSource.class),
    TWO_APPLICATIONS(
            "One lock in each of two applications",
            2,
            LockSamples::holdInBothApplications,
            LockSamples::assertHeldInBothApplications,
            DataSource.class,
            RedisConnectionFactory.class);

    private final String description;
    private final int firstFormat;
    private final Step write;
    private final Step check;
    private final List<Class<?>> stores;

    Sample(String description, Step write, Step check) {
        this(description, write, check, DataSource.class, RedisConnectionFactory.class);
    }

    Sample(String description, Step write, Step check, Class<?>... stores) {
        this(description, 1, write, check, stores);
    }

    /**
     * Creates a sample.
     *
     * @param stores the supported types of {@link Store#connections()}
     */
    Sample(String description, int firstFormat, Step write, Step check, Class<?>... stores) {
        this.description = description;
        this.firstFormat = firstFormat;
        this.write = write;
        this.check = check;
        this.stores = List.of(stores);
    }

    @FunctionalInterface
    interface Step {

        void run(Product product) throws Exception;
    }

    /** Returns the samples that the given store supports in the given format. */
    static List<Sample> of(Store store, Format format) {
        return Stream.of(values())
                .filter(sample -> sample.firstFormat <= format.version())
                .filter(sample -> sample.stores.stream().anyMatch(type -> type.isInstance(store.connections())))
                .toList();
    }

    /** Called by {@link Build#write}. */
    static void write(String sample, Object connections, String application) throws Exception {
        valueOf(sample).write.run(new Product(connections, application));
    }

    /** Called by {@link Build#check}. */
    static void check(String sample, Object connections, String application) throws Exception {
        valueOf(sample).check.run(new Product(connections, application));
    }

    @Override
    public String toString() {
        return description;
    }
}
