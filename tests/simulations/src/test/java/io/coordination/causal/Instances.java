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

/** Synchronizers that talk over links without faults, in virtual time. Payloads are texts. */
public final class Instances {

    static final Duration MOMENT = Duration.ofMillis(300);

    public final VirtualTime time = new VirtualTime();
    public final SimulatedLinks links = SimulatedLinks.withoutFaults(time);
    MessageSettings settings = MessageSettings.defaults();
    private final Map<String, Long> incarnations = new HashMap<>();

    /** Takes part when this returns, unless there are others to wait for. */
    Instance start(String node, Subscriber<?>... subscribers) {
        Instance instance = create(node, builder -> builder);
        for (Subscriber<?> subscriber : subscribers) {
            instance.subscribe(subscriber);
        }
        instance.start();
        awaitPart();
        return instance;
    }

    /** Until whoever has started takes part, also if nobody else is there. */
    public void awaitPart() {
        pass(Duration.ofSeconds(6));
    }

    /** One that is not started. */
    public Instance create(String node, UnaryOperator<SynchronizerBuilder> more) {
        return new Instance(nextProcess(node), false, more);
    }

    /** One that is not started, and has links to voters only. */
    Instance createWorker(String node, UnaryOperator<SynchronizerBuilder> more) {
        return new Instance(nextProcess(node), true, more);
    }

    private ProcessId nextProcess(String node) {
        return new ProcessId(node, incarnations.merge(node, 1L, Long::sum));
    }

    /** Its instance stops without a goodbye, because it wants its messages when it is back. It is given none. */
    static Subscriber<String> withInbox() {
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

    public void pass(Duration duration) {
        time.advance(duration);
    }

    /** Long enough for messages to be handled, and for all to hear of it. */
    public void settle() {
        pass(MOMENT);
    }

    /** One of them. */
    public final class Instance {

        public final ProcessId self;
        public final CrossInstanceSynchronizer synchronizer;
        public final SimulatedLinks.End end;

        /** What it was told that is not of single messages. */
        final List<String> news = Collections.synchronizedList(new ArrayList<>());

        final List<DeadLetter> deadLetters = Collections.synchronizedList(new ArrayList<>());

        Instance(ProcessId self, boolean isWorker, UnaryOperator<SynchronizerBuilder> more) {
            this.self = self;
            this.end = links.join(self, isWorker);
            SynchronizerBuilder builder = new SynchronizerBuilder(self, new Texts())
                    .channel(end)
                    .timeSource(time)
                    .scheduler(time)
                    .settings(settings)
                    .farewell(Duration.ZERO)
                    .deadLetters(deadLetters::add)
                    .workers(task -> time.at(time.now().nanos(), task))
                    .observer(new News());
            this.synchronizer = more.apply(builder).build();
        }

        CrossInstanceSynchronizer.Subscription subscribe(Subscriber<?> subscriber) {
            return synchronizer.subscribe(subscriber);
        }

        public void start() {
            links.connect(end);
            synchronizer.start();
        }

        void publish(String topic, String payload) {
            Object unused = synchronizer.publish(
                    topic, payload, PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
        }

        /** Completes when the guarantee is true, and waits for that as long as it takes. */
        CompletableFuture<MessageId> publishUntil(Guarantee guarantee, String topic, String payload) {
            PublishOptions options = PublishOptions.defaults()
                    .withGuarantee(guarantee)
                    .withWaitAtMost(Duration.ZERO)
                    .withConfirmWithin(Duration.ofDays(1));
            return synchronizer.publish(topic, payload, options).toCompletableFuture();
        }

        void crash() {
            links.leave(end);
        }

        private final class News implements MessageObserver {

            @Override
            public void skipped(MessagesSkipped skipped) {
                news.add("skipped " + skipped.first() + " to " + skipped.last() + " of " + skipped.sender()
                        + (skipped.handledByOthers() ? "" : ", lost"));
            }

            @Override
            public void left(MemberLeft left) {
                news.add(left.process() + " left: " + left.reason());
            }

            @Override
            public void leftEarly() {
                news.add("left early");
            }
        }
    }

    /** Writes and reads texts. */
    static final class Texts implements PayloadCodec {

        @Override
        public byte[] write(Object value) {
            return ((String) value).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object read(byte[] bytes, Type type) {
            if (type != String.class) {
                throw new NoClassDefFoundError("What " + type.getTypeName() + " needs is not here");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
