package io.coordination.durable;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.Outbox;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.channel.Channel;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The durable topics of one instance. Give {@link #outbox} to a {@link SynchronizerBuilder}, and its result to {@link #around}. If the
 * tables are missing, both change nothing.
 *
 * <p>Threads: any.
 */
public final class DurableTopics {

    private final LocalTopics topics;
    private final Backlogs backlogs;
    private final LoggedOutbox outbox;

    /**
     * Asks the database for the tables.
     *
     * @param channel not started yet; null if there are no links
     */
    public DurableTopics(Set<String> names, Outbox outbox, DurableContext context, @Nullable Channel channel) {
        this.topics = new LocalTopics(names, context, channel);
        this.backlogs = new Backlogs(topics);
        this.outbox = new LoggedOutbox(outbox, topics);
    }

    /** {@return the outbox for the synchronizer} */
    public Outbox outbox() {
        return outbox;
    }

    /** {@return a synchronizer whose subscribers of durable topics read the log} */
    public CrossInstanceSynchronizer around(CrossInstanceSynchronizer broadcast, KeptDeadLetters kept) {
        if (topics.lacksTables()) {
            return broadcast;
        }
        kept.include(backlogs);
        return new LogSynchronizer(broadcast, topics, outbox, backlogs);
    }

    /** {@return completes when the running messages are handled, and the others know} Stops reading the log, as an instance that ends does. */
    public CompletableFuture<@Nullable Void> pause() {
        return topics.lacksTables() ? CompletableFuture.completedFuture(null) : topics.pause();
    }

    /** Ends a pause, if there is one. The listeners go on like those of a new instance. Blocks until they are registered, or the database has failed. */
    public void resume() {
        topics.resume();
    }

    /** {@return the view of operators} */
    public DurableListeners listeners() {
        return backlogs;
    }

    /** {@return why the tables cannot be used, and what to do; null unless the database has said so} Does not block. */
    public @Nullable String tableProblem() {
        return topics.tableProblem();
    }
}
