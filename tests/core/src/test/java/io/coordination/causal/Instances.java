package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.channel.SimulatedLinks;
import io.coordination.test.VirtualTime;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A simulated cluster of synchronizers that communicate over fault-free links in virtual time. Payloads are strings.
 */
public final class Instances {

    static final Duration SETTLE_TIME = Duration.ofMillis(300);

    public final VirtualTime time = new VirtualTime();
    public final SimulatedLinks links = SimulatedLinks.withoutFaults(time);
    MessageSettings settings = MessageSettings.defaults();
    private final Map<String, Long> incarnations = new HashMap<>();

    /** Starts an instance. It has joined when this method returns, unless it must wait for other instances. */
    Instance start(String node, Subscriber<?>... subscribers) {
        Instance instance = create(node, builder -> builder);
        for (Subscriber<?> subscriber : subscribers) {
            instance.subscribe(subscriber);
        }
        instance.start();
        awaitJoin();
        return instance;
    }

    /** Advances the time until started instances have joined, even if no other instance is present. */
    public void awaitJoin() {
        advance(Duration.ofSeconds(6));
    }

    /** Creates an instance without starting it. */
    public Instance create(String node, UnaryOperator<SynchronizerBuilder> customizer) {
        return new Instance(nextProcess(node), false, customizer);
    }

    /** Creates a worker, which links only to voters, without starting it. */
    Instance createWorker(String node, UnaryOperator<SynchronizerBuilder> customizer) {
        return new Instance(nextProcess(node), true, customizer);
    }

    private ProcessId nextProcess(String node) {
        return new ProcessId(node, incarnations.merge(node, 1L, Long::sum));
    }

    /**
     * Returns a subscriber that has an inbox and receives no messages. An instance with such a subscriber stops without
     * leaving the cluster, so that messages are retained until it restarts.
     */
    static Subscriber<String> subscriberWithInbox() {
        Inbox inbox = new Inbox() {
            @Override
            public boolean handleOnce(String subscriber, MessageId message, Handling handling) {
                return false;
            }

            @Override
            public void forget(ProcessId sender) {}
        };
        return Subscriber.of("unused", String.class, message -> {})
                .withOptions(SubscriberOptions.defaults().withInbox(inbox));
    }

    public void advance(Duration duration) {
        time.advance(duration);
    }

    /** Advances the time far enough for messages to be handled and for all instances to learn that. */
    public void settle() {
        advance(SETTLE_TIME);
    }

    /** A single simulated instance. */
    public final class Instance {

        public final ProcessId self;
        public final CrossInstanceSynchronizer synchronizer;
        public final SimulatedLinks.Endpoint endpoint;

        /** The observer notifications that do not concern individual messages. */
        final List<String> events = Collections.synchronizedList(new ArrayList<>());

        final List<DeadLetter> deadLetters = Collections.synchronizedList(new ArrayList<>());

        Instance(ProcessId self, boolean isWorker, UnaryOperator<SynchronizerBuilder> customizer) {
            this.self = self;
            this.endpoint = links.join(self, isWorker);
            SynchronizerBuilder builder = new SynchronizerBuilder(self, new TextCodec())
                    .channel(endpoint)
                    .timeSource(time)
                    .scheduler(time)
                    .settings(settings)
                    .farewell(Duration.ZERO)
                    .deadLetters(deadLetters::add)
                    .workers(task -> time.at(time.now().nanos(), task))
                    .observer(new EventRecorder());
            this.synchronizer = customizer.apply(builder).build();
        }

        CrossInstanceSynchronizer.Subscription subscribe(Subscriber<?> subscriber) {
            return synchronizer.subscribe(subscriber);
        }

        public void start() {
            links.connect(endpoint);
            synchronizer.start();
        }

        void publish(String topic, String payload) {
            Object unused = synchronizer.publish(
                    topic, payload, PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
        }

        /**
         * Publishes a message and returns a future that completes, with practically no timeout, when the guarantee is
         * met.
         */
        CompletableFuture<MessageId> publishWithGuarantee(Guarantee guarantee, String topic, String payload) {
            PublishOptions options = PublishOptions.defaults()
                    .withGuarantee(guarantee)
                    .withWaitAtMost(Duration.ZERO)
                    .withConfirmWithin(Duration.ofDays(1));
            return synchronizer.publish(topic, payload, options).toCompletableFuture();
        }

        void crash() {
            links.leave(endpoint);
        }

        private final class EventRecorder implements MessageObserver {

            @Override
            public void skipped(MessagesSkipped skipped) {
                events.add("skipped " + skipped.first() + " to " + skipped.last() + " of " + skipped.sender()
                        + (skipped.handledByOthers() ? "" : ", lost"));
            }

            @Override
            public void left(MemberLeft left) {
                events.add(left.process() + " left: " + left.reason());
            }

            @Override
            public void leftEarly() {
                events.add("left early");
            }
        }
    }

    /** Encodes and decodes strings. */
    static final class TextCodec implements PayloadCodec {

        @Override
        public byte[] write(Object value) {
            return ((String) value).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            if (type != String.class) {
                throw new NoClassDefFoundError("A class required by " + type.getTypeName() + " is missing");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
