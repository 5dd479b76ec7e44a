package io.coordination.causal;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.Transactions;
import io.coordination.causal.internal.MessageLog;
import io.coordination.causal.internal.Messaging;
import io.coordination.channel.Channel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.coordination.work.internal.WorkContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds a {@link CrossInstanceSynchronizer}. Not thread-safe. */
public final class SynchronizerBuilder {

    final ProcessId self;
    final PayloadCodec codec;
    private final List<MessageObserver> observers = new ArrayList<>();

    @Nullable
    Channel channel;

    @Nullable
    KeptDeadLetters keptDeadLetters;

    MessageSettings settings = MessageSettings.defaults();
    DeadLetters deadLetters = letter -> {};
    private @Nullable Executor workers;

    TimeSource timeSource = new SystemTimeSource();

    @Nullable
    Scheduler scheduler;

    Duration shutdownTimeout = Duration.ofSeconds(5);
    Map<String, Publishing> topics = Map.of();
    Publishing defaultPublishing = Publishing.NOW;
    UnaryOperator<String> topicKeyResolver = UnaryOperator.identity();
    Transactions transactions = Transactions.NONE;
    Messaging messaging = new Messaging(WorkContext.NONE, false);

    @Nullable
    BiPredicate<String, PublishOptions> isDurable;

    @Nullable
    Supplier<@Nullable Throwable> startFailure;

    @Nullable
    Outbox outbox;

    @Nullable
    MessageLog log;

    @Nullable
    DistributedLockManager lockManager;

    /** Creates a builder. Without a {@link #channel}, messages stay within this instance. */
    public SynchronizerBuilder(ProcessId self, PayloadCodec codec) {
        this.self = Objects.requireNonNull(self, "self");
        this.codec = Objects.requireNonNull(codec, "codec");
    }

    /**
     * Sets the channel that transports messages to the other instances. It must be started after the synchronizer has
     * been built.
     */
    public SynchronizerBuilder channel(Channel value) {
        channel = Objects.requireNonNull(value, "channel");
        return this;
    }

    /** Sets the limits on message memory and on the time to wait for other instances. */
    public SynchronizerBuilder settings(MessageSettings value) {
        settings = Objects.requireNonNull(value, "settings");
        return this;
    }

    public SynchronizerBuilder observer(MessageObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /** Sets the handler for messages that could not be handled. Such messages are always logged. */
    public SynchronizerBuilder deadLetters(DeadLetters value) {
        deadLetters = Objects.requireNonNull(value, "deadLetters");
        return this;
    }

    /** Also retains dead letters, so that they can be redelivered to their subscribers. */
    public SynchronizerBuilder keepDeadLetters(KeptDeadLetters value) {
        keptDeadLetters = Objects.requireNonNull(value, "keptDeadLetters");
        return this;
    }

    /**
     * Sets the executor that runs handlers. It needs one thread for each message that the subscribers can handle
     * concurrently.
     */
    public SynchronizerBuilder workers(Executor value) {
        workers = Objects.requireNonNull(value, "workers");
        return this;
    }

    /** Sets the time source. A custom {@link #scheduler} must use the same clocks. */
    public SynchronizerBuilder timeSource(TimeSource value) {
        timeSource = Objects.requireNonNull(value, "time");
        return this;
    }

    /** Sets the scheduler. The synchronizer does not close it. */
    public SynchronizerBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    /**
     * Sets the shutdown timeout: how long {@link CrossInstanceSynchronizer#close} waits for the other instances to
     * receive all messages; 5 s by default. For durable messages, which remain in the outbox, it waits only a fifth of
     * this time.
     */
    public SynchronizerBuilder farewell(Duration value) {
        shutdownTimeout = Objects.requireNonNull(value, "farewell");
        return this;
    }

    /**
     * Ties the sending of messages to the transactions in which they are published.
     *
     * @param byTopic the publishing mode by topic; messages of all other topics are sent immediately
     */
    public SynchronizerBuilder publishing(Map<String, Publishing> byTopic, Transactions value) {
        return publishing(byTopic, UnaryOperator.identity(), value);
    }

    /**
     * Like {@link #publishing(Map, Transactions)}, but normalizes a topic name before looking it up, so that one entry
     * can match several spellings of the name.
     *
     * @param keyResolver maps a topic to its key in {@code byTopic}; called on the publisher's thread
     */
    public SynchronizerBuilder publishing(
            Map<String, Publishing> byTopic, UnaryOperator<String> keyResolver, Transactions value) {
        topicKeyResolver = Objects.requireNonNull(keyResolver, "keyResolver");
        topics = new HashMap<>(byTopic);

        transactions = Objects.requireNonNull(value, "transactions");
        return this;
    }

    /**
     * Makes the topics that have no {@linkplain #publishing publishing mode} send their messages after the commit.
     *
     * @hidden
     */
    @Internal
    public SynchronizerBuilder afterCommitByDefault() {
        defaultPublishing = Publishing.AFTER_COMMIT;
        return this;
    }

    /** Sets the outbox that stores the messages of {@linkplain Publishing#DURABLE durable} topics until they are
     * handled.
     *
     * @param manager the lock manager, whose locks indicate whether another instance is still running
     */
    public SynchronizerBuilder outbox(Outbox value, DistributedLockManager manager) {
        outbox = Objects.requireNonNull(value, "outbox");
        log = value instanceof MessageLog withLog ? withLog : null;
        lockManager = Objects.requireNonNull(manager, "manager");
        return this;
    }

    /**
     * Sets the rules for types, and the context that travels with messages.
     *
     * @hidden
     */
    @Internal
    public SynchronizerBuilder messaging(Messaging value) {
        messaging = value;
        return this;
    }

    /**
     * Sets a test for topics that become durable while the application runs. It is called for each message, and must
     * return false unless there is an {@link #outbox}.
     *
     * @hidden
     */
    @Internal
    public SynchronizerBuilder durableIf(BiPredicate<String, PublishOptions> value) {
        isDurable = value;
        return this;
    }

    /**
     * Sets a supplier of the reason why the synchronizer cannot be started. While there is one, only durable messages
     * are accepted.
     *
     * @hidden
     */
    @Internal
    public SynchronizerBuilder startFailure(Supplier<@Nullable Throwable> value) {
        startFailure = value;
        return this;
    }

    /** {@return an unstarted synchronizer} */
    public CrossInstanceSynchronizer build() {
        PeerSynchronizer synchronizer = new PeerSynchronizer(this);
        if (keptDeadLetters != null) {
            keptDeadLetters.attach(synchronizer);
        }
        boolean ignoresTransactions =
                defaultPublishing == Publishing.NOW && topics.values().stream().allMatch(Publishing.NOW::equals);
        return ignoresTransactions && isDurable == null && startFailure == null
                ? synchronizer
                : new TransactionalSynchronizer(synchronizer, this);
    }

    /**
     * Throws a {@link MessageRefusedException} if the payload could not be published.
     *
     * @hidden
     */
    @Internal
    public void requirePublishable(String topic, Object payload) {
        new PayloadSerializer(codec, new RefusalFactory(allObservers()), messaging).check(topic, payload);
    }

    Observers<MessageObserver> allObservers() {
        List<MessageObserver> all = new ArrayList<>(observers);
        all.add(0, new LoggingMessageObserver());
        return new Observers<>(all);
    }

    Executor workers() {
        return workers != null ? workers : Workers.onDemand("coordination-messages");
    }
}
