package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.Outbox;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Channel;
import io.coordination.durable.internal.TimerTopics;
import io.coordination.durable.internal.TopicReader;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The durable topics of one instance. Pass {@link #outbox} to a {@link SynchronizerBuilder}, and pass the synchronizer
 * that it builds to {@link #around}.
 *
 * <p>Thread-safe.
 *
 * @hidden
 */
@Internal
public final class DurableTopics {

    private final LocalTopics topics;
    final ListenerPauses pauses;
    private final Backlogs backlogs;
    private final LoggedOutbox outbox;

    /**
     * Creates the topics without calling the database.
     *
     * @param channel a channel that has not been started yet, or {@code null} if there are no links
     */
    public DurableTopics(Set<String> names, Outbox outbox, DurableContext context, @Nullable Channel channel) {
        this.topics = new LocalTopics(names, context, channel);
        this.pauses = new ListenerPauses(topics);
        this.backlogs = new Backlogs(topics, pauses);
        this.outbox = new LoggedOutbox(outbox, topics);
    }

    /**
     * Adds a topic that has become durable since the start. Its messages are written to the log, but the subscribers
     * that this instance already has stay on the broadcast. Idempotent. Blocks while it looks for the tables.
     */
    public void add(String topic) {
        topics.add(topic);
    }

    /** {@return the outbox for the synchronizer} */
    public Outbox outbox() {
        return outbox;
    }

    /**
     * {@return a synchronizer that decorates the given one, so that subscribers of durable topics read from the log}
     */
    public CrossInstanceSynchronizer around(CrossInstanceSynchronizer broadcast, KeptDeadLetters keptDeadLetters) {
        topics.registerReceivers();
        keptDeadLetters.include(backlogs);
        return new LogSynchronizer(broadcast, topics, backlogs);
    }

    /**
     * Stops reading the log, as at shutdown.
     *
     * @return a future that completes when the in-flight messages have been handled and the other instances have been
     *     notified
     */
    public CompletableFuture<@Nullable Void> pause() {
        return topics.pause();
    }

    /**
     * Resumes reading the log if it is paused. The listeners continue as if the instance had just started. Blocks until
     * they are registered or the database call has failed.
     */
    public void resume() {
        topics.resume();
    }

    /** {@return the parts that timers use} */
    public TimerTopics forTimers() {
        return new TopicsForTimers(topics, outbox);
    }

    /** {@return the reader that the dashboard searches with} */
    public TopicReader reader() {
        return new TopicReader(topics::queryProgress, topics.context.store());
    }

    /** {@return the management view of all listeners and their dead letters} */
    public DurableListeners listeners() {
        return backlogs;
    }

    /** {@return why the tables cannot be used, with a remedy} Blocks. Is empty while the database is unavailable. */
    public Optional<String> findTableProblem() {
        return topics.findTableProblem();
    }
}
