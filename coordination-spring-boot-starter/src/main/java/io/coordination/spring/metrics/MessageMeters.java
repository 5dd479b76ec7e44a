package io.coordination.spring.metrics;

import static io.coordination.spring.metrics.MetersByName.increment;
import static io.coordination.spring.metrics.MetersByName.recordTime;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.causal.MessageRefusedException.Reason;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The meters for messages, tagged with topics and subscriber names. Topics and subscribers are each limited to 1000
 * names, after which they share the name {@code (other)}. Events before {@link #bindTo} are not recorded.
 */
public final class MessageMeters implements MessageObserver {

    static final String PREFIX = "coordination.messages.";

    private final MetersByName<TopicMeters> byTopic =
            new MetersByName<>("topic", "topic", TopicMeters::new, TopicMeters::registerIn);
    private final MetersByName<SubscriberMeters> bySubscriber =
            new MetersByName<>("subscriber", "subscriber", SubscriberMeters::new, SubscriberMeters::registerIn);
    private volatile Map<DropReason, Counter> dropped = Map.of();
    private volatile @Nullable Counter repaired;
    private volatile @Nullable Counter skipped;

    /**
     * Registers the meters for all current and future names.
     *
     * @throws IllegalStateException if the meters are already bound to a registry
     */
    public void bindTo(MeterRegistry target) {
        Meters meters = new Meters(target, PREFIX);
        byTopic.bindTo(meters);
        bySubscriber.bindTo(meters);
        dropped =
                createCountersByReason(DropReason.class, meters, "dropped", "Messages that were received and dropped");
        repaired = meters.counter("repaired", "Missing messages that were received after being requested");
        skipped = meters.counter("skipped", "Messages that were not delivered to subscribers");
    }

    @Override
    public void published(String topic, MessageId id, int bytes) {
        increment(byTopic.getOrCreate(topic).published);
    }

    @Override
    public void refused(String topic, Reason reason) {
        increment(byTopic.getOrCreate(topic).refused.get(reason));
    }

    @Override
    public void handled(String subscriber, MessageId id, Duration duration) {
        recordTime(bySubscriber.getOrCreate(subscriber).handled, duration);
    }

    @Override
    public void failed(String subscriber, MessageId id, int attempt, Duration duration, Throwable cause) {
        recordTime(bySubscriber.getOrCreate(subscriber).failed, duration);
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        increment(bySubscriber.getOrCreate(letter.subscriber()).deadLetters);
    }

    @Override
    public void dropped(DropReason reason) {
        increment(dropped.get(reason));
    }

    @Override
    public void repaired(MessageId id) {
        increment(repaired);
    }

    @Override
    public void skipped(MessagesSkipped messages) {
        Counter counter = skipped;
        if (counter != null) {
            counter.increment((double) (messages.last() - messages.first() + 1));
        }
    }

    static String toTagValue(Enum<?> reason) {
        return reason.name().toLowerCase(Locale.ROOT);
    }

    private static <R extends Enum<R>> Map<R, Counter> createCountersByReason(
            Class<R> reasons, Meters meters, String name, String description) {
        Map<R, Counter> counters = new EnumMap<>(reasons);
        for (R reason : reasons.getEnumConstants()) {
            counters.put(reason, meters.with("reason", toTagValue(reason)).counter(name, description));
        }
        return counters;
    }

    private static final class TopicMeters {

        private volatile @Nullable Counter published;
        private volatile Map<Reason, Counter> refused = Map.of();

        void registerIn(Meters meters) {
            refused = createCountersByReason(Reason.class, meters, "refused", "Messages that were not published");
            published = meters.counter("published", "Messages that were published");
        }
    }

    private static final class SubscriberMeters {

        private volatile @Nullable Timer handled;
        private volatile @Nullable Timer failed;
        private volatile @Nullable Counter deadLetters;

        void registerIn(Meters meters) {
            String description = "Time taken to handle a message";
            handled = meters.with("outcome", "success").timer("handled", description);
            failed = meters.with("outcome", "failed").timer("handled", description);
            deadLetters = meters.counter("dead.letters", "Messages that could not be handled");
        }
    }
}
