package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.Transactions;
import io.coordination.channel.Channel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds a {@link CrossInstanceSynchronizer}. Not safe for several threads. */
public final class SynchronizerBuilder {

    final ProcessId self;
    final PayloadCodec codec;
    private final List<MessageObserver> observers = new ArrayList<>();

    @Nullable
    Channel channel;

    @Nullable
    KeptDeadLetters kept;

    MessageSettings settings = MessageSettings.defaults();
    DeadLetters deadLetters = letter -> {};
    private @Nullable Executor workers;

    TimeSource time = new SystemTimeSource();

    @Nullable
    Scheduler scheduler;

    Duration farewell = Duration.ofSeconds(5);
    Map<String, Publishing> topics = Map.of();
    UnaryOperator<String> keyOfTopic = UnaryOperator.identity();
    Transactions transactions = Transactions.NONE;

    @Nullable
    Outbox outbox;

    @Nullable
    DistributedLockManager locks;

    /** Without a {@link #channel}, messages stay in this process. */
    public SynchronizerBuilder(ProcessId self, PayloadCodec codec) {
        this.self = Objects.requireNonNull(self, "self");
        this.codec = Objects.requireNonNull(codec, "codec");
    }

    /** Carries messages to the other instances. To be started after the synchronizer is built. */
    public SynchronizerBuilder channel(Channel value) {
        channel = Objects.requireNonNull(value, "channel");
        return this;
    }

    /** Limits the memory for messages, and the time for which others are waited for. */
    public SynchronizerBuilder settings(MessageSettings value) {
        settings = Objects.requireNonNull(value, "settings");
        return this;
    }

    public SynchronizerBuilder observer(MessageObserver value) {
        observers.add(Objects.requireNonNull(value, "observer"));
        return this;
    }

    /** Takes messages that could not be handled. They are logged in any case. */
    public SynchronizerBuilder deadLetters(DeadLetters value) {
        deadLetters = Objects.requireNonNull(value, "deadLetters");
        return this;
    }

    /** Keeps dead letters as well, so that their subscribers can be given them again. */
    public SynchronizerBuilder keepDeadLetters(KeptDeadLetters value) {
        kept = Objects.requireNonNull(value, "kept");
        return this;
    }

    /** Runs handlers: needs as many threads as all subscribers together handle messages at once. */
    public SynchronizerBuilder workers(Executor value) {
        workers = Objects.requireNonNull(value, "workers");
        return this;
    }

    /** A given {@link #scheduler} must use the same clocks. */
    public SynchronizerBuilder timeSource(TimeSource value) {
        time = Objects.requireNonNull(value, "time");
        return this;
    }

    /** The synchronizer does not close it. */
    public SynchronizerBuilder scheduler(Scheduler value) {
        scheduler = Objects.requireNonNull(value, "scheduler");
        return this;
    }

    /** How long {@link CrossInstanceSynchronizer#close} waits until others have all messages; 5 s by default. It waits a fifth of this for durable messages, which stay in the outbox. */
    public SynchronizerBuilder farewell(Duration value) {
        farewell = Objects.requireNonNull(value, "farewell");
        return this;
    }

    /**
     * Lets messages leave with the transactions in which they are published.
     *
     * @param byTopic the messages of all other topics leave at once
     */
    public SynchronizerBuilder publishing(Map<String, Publishing> byTopic, Transactions value) {
        return publishing(byTopic, UnaryOperator.identity(), value);
    }

    /**
     * As {@link #publishing(Map, Transactions)}, for entries that serve several spellings of a topic.
     *
     * @param keyOf gives the key in {@code byTopic} for a topic; called on the publisher's thread
     */
    public SynchronizerBuilder publishing(
            Map<String, Publishing> byTopic, UnaryOperator<String> keyOf, Transactions value) {
        keyOfTopic = Objects.requireNonNull(keyOf, "keyOf");
        topics = new HashMap<>(byTopic);
        topics.values().removeIf(how -> how == Publishing.NOW);
        transactions = Objects.requireNonNull(value, "transactions");
        return this;
    }

    /**
     * Keeps the messages of {@linkplain Publishing#DURABLE durable} topics until they are handled.
     *
     * @param manager its locks tell whether another instance still runs
     */
    public SynchronizerBuilder outbox(Outbox value, DistributedLockManager manager) {
        outbox = Objects.requireNonNull(value, "outbox");
        locks = Objects.requireNonNull(manager, "manager");
        return this;
    }

    /** {@return a synchronizer that is not started} */
    public CrossInstanceSynchronizer build() {
        PeerSynchronizer plain = new PeerSynchronizer(this);
        if (kept != null) {
            kept.attach(plain);
        }
        return topics.isEmpty() ? plain : new TransactionalSynchronizer(plain, this);
    }

    Observers<MessageObserver> allObservers() {
        List<MessageObserver> all = new ArrayList<>(observers);
        all.add(0, new MessageLog());
        return new Observers<>(all);
    }

    Executor workers() {
        return workers != null ? workers : Workers.onDemand("coordination-messages");
    }
}
