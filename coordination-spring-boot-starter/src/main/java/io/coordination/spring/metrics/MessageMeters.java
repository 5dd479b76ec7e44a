package io.coordination.spring.metrics;

import static io.coordination.spring.metrics.MetersByName.increment;
import static io.coordination.spring.metrics.MetersByName.time;

import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.causal.MessageRefusedException.Reason;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The meters of messages, tagged with topics and names of subscribers. After 1000 topics, and after 1000 subscribers, all further ones share the name {@code
 * (other)}. An event before {@link #bindTo} is not recorded.
 */
public final class MessageMeters implements MessageObserver {

    static final String PREFIX = "coordination.messages.";

    private final MetersByName<OfTopic> byTopic = new MetersByName<>("topic", OfTopic::new, OfTopic::registerIn);
    private final MetersByName<OfSubscriber> bySubscriber =
            new MetersByName<>("subscriber", OfSubscriber::new, OfSubscriber::registerIn);
    private volatile Map<DropReason, Counter> dropped = Map.of();
    private volatile @Nullable Counter repaired;
    private volatile @Nullable Counter skipped;

    /**
     * Registers the meters, those of names known by now and those to come.
     *
     * @throws IllegalStateException if they are in a registry already
     */
    public void bindTo(MeterRegistry target) {
        byTopic.bindTo(target);
        bySubscriber.bindTo(target);
        dropped = byReason(DropReason.class, "dropped", "Messages that came and were not taken", Tags.empty(), target);
        repaired = Counter.builder(PREFIX + "repaired")
                .description("Messages that were missing and came when they were asked for")
                .register(target);
        skipped = Counter.builder(PREFIX + "skipped")
                .description("Messages that subscribers were not given")
                .register(target);
    }

    @Override
    public void published(String topic, MessageId id, int bytes) {
        increment(byTopic.of(topic).published);
    }

    @Override
    public void refused(String topic, Reason reason) {
        increment(byTopic.of(topic).refused.get(reason));
    }

    @Override
    public void handled(String subscriber, MessageId id, Duration took) {
        time(bySubscriber.of(subscriber).handled, took);
    }

    @Override
    public void failed(String subscriber, MessageId id, int attempt, Duration took, Throwable cause) {
        time(bySubscriber.of(subscriber).failed, took);
    }

    @Override
    public void deadLetter(DeadLetter letter) {
        increment(bySubscriber.of(letter.subscriber()).deadLetters);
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
        Counter registered = skipped;
        if (registered != null) {
            registered.increment((double) (messages.last() - messages.first() + 1));
        }
    }

    static String tag(Enum<?> reason) {
        return reason.name().toLowerCase(Locale.ROOT);
    }

    private static <R extends Enum<R>> Map<R, Counter> byReason(
            Class<R> reasons, String meter, String description, Tags tags, MeterRegistry registry) {
        Map<R, Counter> counters = new EnumMap<>(reasons);
        for (R reason : reasons.getEnumConstants()) {
            counters.put(
                    reason,
                    Counter.builder(PREFIX + meter)
                            .description(description)
                            .tags(tags)
                            .tag("reason", tag(reason))
                            .register(registry));
        }
        return counters;
    }

    private static final class OfTopic {

        private final String topic;
        private volatile @Nullable Counter published;
        private volatile Map<Reason, Counter> refused = Map.of();

        OfTopic(String topic) {
            this.topic = topic;
        }

        void registerIn(MeterRegistry registry) {
            refused = byReason(
                    Reason.class, "refused", "Messages that were not published", Tags.of("topic", topic), registry);
            published = Counter.builder(PREFIX + "published")
                    .description("Messages that were published")
                    .tag("topic", topic)
                    .register(registry);
        }
    }

    private static final class OfSubscriber {

        private final String subscriber;
        private volatile @Nullable Timer handled;
        private volatile @Nullable Timer failed;
        private volatile @Nullable Counter deadLetters;

        OfSubscriber(String subscriber) {
            this.subscriber = subscriber;
        }

        void registerIn(MeterRegistry registry) {
            handled = handled(registry, "success");
            failed = handled(registry, "failed");
            deadLetters = Counter.builder(PREFIX + "dead.letters")
                    .description("Messages that could not be handled")
                    .tag("subscriber", subscriber)
                    .register(registry);
        }

        private Timer handled(MeterRegistry registry, String outcome) {
            return Timer.builder(PREFIX + "handled")
                    .description("How long handlers took for one message")
                    .tag("subscriber", subscriber)
                    .tag("outcome", outcome)
                    .register(registry);
        }
    }
}
