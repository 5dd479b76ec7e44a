package io.coordination.compatibility.data;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * The data that one build stores and another build must be able to read. Both builds run this code, so it uses only the
 * API of the first release of its format.
 *
 * <p>The applications of format 3 and that of {@link #OTHER_CLASSES} set no {@code coordination.defaults}.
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
    // Use lambdas, because a method reference would load types that the released build may not have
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
            RedisConnectionFactory.class),
    WAITERS(
            "A queue of three waiters",
            3,
            product -> WaiterSamples.enqueue(product),
            product -> WaiterSamples.assertServedInOrder(product),
            DataSource.class,
            RedisConnectionFactory.class),
    WAKE_UP_KEY(
            "The key of wake-ups",
            3,
            product -> WaiterSamples.encrypt(product),
            product -> WaiterSamples.assertDecrypted(product),
            DataSource.class),
    PERMITS(
            "A lock with permits",
            3,
            product -> HoldSamples.takePermits(product),
            product -> HoldSamples.assertPermitsTaken(product),
            DataSource.class,
            RedisConnectionFactory.class),
    MINIMUM_HOLD(
            "A minimum hold",
            3,
            product -> HoldSamples.holdAndStop(product),
            product -> HoldSamples.assertStillHeld(product),
            DataSource.class,
            RedisConnectionFactory.class),
    NODE_ID(
            "A reserved node id",
            3,
            product -> NodeIdSample.reserve(product),
            product -> NodeIdSample.assertReserved(product),
            DataSource.class,
            RedisConnectionFactory.class),
    INBOX_USE(
            "The last use of an inbox row",
            3,
            product -> InboxUseSample.record(product),
            product -> InboxUseSample.assertOnlyUnneededRowIsDeleted(product),
            DataSource.class),
    JOB(
            "A job with its history",
            3,
            product -> JobsSample.run(product),
            product -> JobsSample.assertOnlyMissedTicksRun(product),
            DataSource.class,
            RedisConnectionFactory.class),
    CRASHED_JOB(
            "A crashed run of a job",
            3,
            product -> JobsSample.crash(product),
            product -> JobsSample.assertRetried(product),
            DataSource.class,
            RedisConnectionFactory.class),
    RUNNING_JOB(
            "A running job",
            3,
            product -> JobsSample.begin(product),
            product -> JobsSample.assertStillRunning(product),
            DataSource.class,
            RedisConnectionFactory.class),
    TOPIC_LOG(
            "A message in the log of a topic",
            3,
            product -> TopicLogSample.add(product),
            product -> TopicLogSample.assertAddedOnce(product),
            DataSource.class),
    BACKLOG(
            "A backlog with dead letters",
            3,
            product -> BacklogSample.leaveBehind(product),
            product -> BacklogSample.assertDelivered(product),
            DataSource.class),
    OPERATIONS(
            "A journal of durable operations",
            3,
            product -> OperationsSample.leaveBehind(product),
            product -> OperationsSample.assertRecovered(product),
            DataSource.class),
    TIMERS(
            "A due and a pending timer",
            4,
            product -> TimersSample.set(product),
            product -> TimersSample.assertFiredOrPending(product),
            DataSource.class),
    STATE_TIMEOUTS(
            "A state with timeouts",
            4,
            product -> StateTimeoutsSample.reserve(product),
            product -> StateTimeoutsSample.assertExpiredOrCancelled(product),
            DataSource.class),
    PAUSED_LISTENER(
            "A paused listener",
            4,
            product -> PausedListenerSample.pause(product),
            product -> PausedListenerSample.assertResumed(product),
            DataSource.class),
    PAUSED_JOB(
            "A paused job",
            4,
            product -> PausedJobSample.pause(product),
            product -> PausedJobSample.assertResumed(product),
            DataSource.class,
            RedisConnectionFactory.class),
    JOB_DETAILS(
            "A job with a skipped tick and an error message",
            4,
            product -> JobsSample.failAndSkip(product),
            product -> JobsSample.assertDetailsKept(product),
            DataSource.class,
            RedisConnectionFactory.class),
    FENCED_TRANSACTION(
            "A token of a fenced transaction",
            4,
            product -> FencedTransactionSample.commit(product),
            product -> FencedTransactionSample.assertOlderTokenIsRefused(product),
            DataSource.class),
    HEADERS(
            "A backlog with headers and types",
            4,
            product -> HeadersSample.leaveBehind(product),
            product -> HeadersSample.assertDelivered(product),
            DataSource.class),
    OUTBOX_HEADERS(
            "A message with headers in the outbox",
            4,
            product -> OutboxSample.addWithHeaders(product),
            product -> OutboxSample.assertHeadersKept(product),
            DataSource.class),
    NAMED_ARGUMENTS(
            "A journal with named arguments",
            4,
            product -> NamedArgumentsSample.leaveBehind(product),
            product -> NamedArgumentsSample.assertMatchedByName(product),
            DataSource.class),
    CRASHES(
            "A message that has crashed its instances",
            4,
            product -> CrashesSample.crash(product),
            product -> CrashesSample.assertGivenUp(product),
            DataSource.class),
    HIGHEST_TOKEN(
            "The highest token of all locks",
            4,
            product -> LockSamples.releaseWithFutureToken(product),
            product -> LockSamples.assertTokenRises(product),
            RedisConnectionFactory.class),
    RECENT_WRITES(
            "A state with its recent writes",
            4,
            product -> StateSamples.writeTwice(product),
            product -> StateSamples.assertRepeatedWriteIsRecognized(product),
            RedisConnectionFactory.class),
    PAYLOAD_CLASSES(
            "A backlog with the classes of its payloads",
            5,
            product -> PayloadClassesSample.leaveBehind(product),
            product -> PayloadClassesSample.assertRouted(product),
            DataSource.class),
    RESPONSES(
            "A journal with responses",
            6,
            product -> ResponsesSample.leaveBehind(product),
            product -> ResponsesSample.assertRepeated(product),
            DataSource.class),
    REMOVED_STATE(
            "A removed state",
            7,
            product -> StateSamples.remove(product),
            product -> StateSamples.assertRemoved(product),
            DataSource.class,
            RedisConnectionFactory.class),
    USER_RESULT(
            "A result that names its user",
            7,
            product -> UserResultSample.pay(product),
            product -> UserResultSample.assertOnlyItsUserGetsIt(product),
            DataSource.class),
    OTHER_CLASSES(
            "A backlog for listeners of other classes",
            7,
            product -> OtherClassesSample.leaveBehind(product),
            product -> OtherClassesSample.assertKeptAndHandled(product),
            DataSource.class);

    final int firstFormat;
    private final String description;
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
    static List<Sample> of(StoreKind kind, Format format) {
        Class<?> connections = switch (kind) {
            case H2, POSTGRESQL, MARIADB -> DataSource.class;
            case REDIS -> RedisConnectionFactory.class;
            case DATA_DIRECTORY -> Path.class;
        };
        return Stream.of(values())
                .filter(sample -> sample.firstFormat <= format.version())
                .filter(sample -> sample.stores.contains(connections))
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
