package io.coordination.spring.message;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.State;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.VectorClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.json.JsonMapper;

/**
 * Delivers published messages synchronously to the subscribers in this JVM, on the publishing thread, and records the
 * calls that it receives.
 */
public final class FakeSynchronizer implements CrossInstanceSynchronizer {

    private static final ProcessId SELF = new ProcessId("box-a", 17);

    private final JsonPayloadCodec codec = new JsonPayloadCodec(JsonMapper.shared());
    private final List<Subscriber<?>> subscribers = new CopyOnWriteArrayList<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile MessagesStatus status = emptyStatus(State.NEW);
    private long publishedCount;

    /** Returns the recorded calls in order: {@code subscribe <name>}, {@code start}, {@code close}. */
    public List<String> calls() {
        return List.copyOf(calls);
    }

    public List<Subscriber<?>> subscribers() {
        return List.copyOf(subscribers);
    }

    public Subscriber<?> subscriber(String name) {
        return subscribers.stream()
                .filter(subscriber -> subscriber.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no subscriber " + name + " among " + subscribers));
    }

    /** Delivers the payload to all subscribers of the topic. An exception from a subscriber is propagated. */
    public void deliver(String topic, Object payload) throws Exception {
        deliver(new MessageId(SELF, ++publishedCount), topic, payload);
    }

    public void deliver(MessageId id, String topic, Object payload) throws Exception {
        byte[] bytes = codec.write(payload);
        for (Subscriber<?> subscriber : subscribers) {
            if (subscriber.topic().equals(topic)) {
                deliver(id, subscriber, bytes);
            }
        }
    }

    private <T> void deliver(MessageId id, Subscriber<T> subscriber, byte[] bytes) throws Exception {
        @SuppressWarnings("unchecked")
        T payload = (T) codec.read(bytes, subscriber.type());
        VectorClock clock = VectorClock.of(Map.of(id.sender().toString(), id.number()));
        var message = new ReceivedMessage<>(subscriber.topic(), payload, id, clock, 1, null);
        MessageHandler<T> handler = subscriber.handler();
        Inbox inbox = subscriber.options().inbox();
        if (inbox == null) {
            handler.handle(message);
        } else {
            inbox.handleOnce(subscriber.name(), id, () -> handler.handle(message));
        }
    }

    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        try {
            deliver(topic, payload);
            return CompletableFuture.completedFuture(new MessageId(SELF, publishedCount));
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        calls.add("subscribe " + subscriber.name());
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    @Override
    public void start() {
        calls.add("start");
        status = emptyStatus(State.JOINED);
    }

    @Override
    public MessagesStatus status() {
        return status;
    }

    public void setStatus(MessagesStatus value) {
        status = value;
    }

    @Override
    public void close() {
        calls.add("close");
        status = emptyStatus(State.CLOSED);
    }

    /** Returns an empty status with the given state. */
    public static MessagesStatus emptyStatus(State state) {
        return new MessagesStatus(
                SELF, state, VectorClock.empty(), new ArrayList<>(), List.of(), List.of(), 0, 0, 0, 0);
    }
}
