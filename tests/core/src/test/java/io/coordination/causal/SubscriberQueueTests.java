package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.SubscriberQueue.Batch;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.internal.Messaging;
import io.coordination.channel.Body;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.work.internal.WorkContext;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests which messages a subscriber handles concurrently. Messages from one sender are handled sequentially, because
 * each depends on the previous one.
 */
class SubscriberQueueTests {

    private final Map<String, Long> lastNumberBySender = new TreeMap<>();
    private final Map<ProcessId, SenderLog> logs = new TreeMap<>();

    private boolean isFailing;

    private final Observers<MessageObserver> observers = new Observers<>(List.of());

    private final HandlerCall handlerCall = new HandlerCall(
            new PayloadSerializer(
                    new PayloadCodec() {
                        @Override
                        public byte[] write(Object value) {
                            return (byte[]) value;
                        }

                        @Override
                        public Object read(byte[] bytes, Type type) {
                            return "";
                        }
                    },
                    new RefusalFactory(observers),
                    new Messaging(WorkContext.NONE, false)),
            letter -> {},
            null,
            observers,
            new SystemTimeSource());

    private SubscriberQueue createQueue(int concurrency) {
        Subscriber<String> subscriber = Subscriber.of("topic", String.class, this::handle);
        return new SubscriberQueue(
                subscriber.withOptions(SubscriberOptions.defaults().withConcurrency(concurrency)), handlerCall);
    }

    private void handle(ReceivedMessage<String> message) {
        if (isFailing) {
            throw new IllegalStateException("simulated failure");
        }
    }

    private void run(SubscriberQueue queue, Runnable task, boolean fails) {
        isFailing = fails;
        task.run();
        queue.finishTask(task, 0);
    }

    private void addMessagesFrom(SubscriberQueue queue, String... senders) {
        for (String sender : senders) {
            ProcessId process = new ProcessId(sender, 1);
            MessageId id = new MessageId(process, lastNumberBySender.merge(sender, 1L, Long::sum));
            Published message = new Published(id, List.of(), "topic", Body.of(new byte[0]), Guarantee.ACCEPTED);
            queue.add(new UnhandledMessage(
                    logs.computeIfAbsent(process, SenderLog::new),
                    message,
                    VectorClock.of(Map.of(process.toString(), id.number()))));
        }
    }

    /** Starts all batches that can start, and returns the senders of their messages. */
    private static List<String> startReadyBatches(SubscriberQueue queue, List<Runnable> started) {
        List<String> senders = new ArrayList<>();
        while (queue.next(0) instanceof Batch batch) {
            started.add(batch);
            batch.deliveries.forEach(delivery ->
                    senders.add(delivery.message.published.id().sender().nodeId()));
        }
        return senders;
    }

    @Test
    void concurrencyLimitIsRespected() {
        SubscriberQueue queue = createQueue(2);
        addMessagesFrom(queue, "a", "b", "c");
        List<Runnable> started = new ArrayList<>();
        assertThat(startReadyBatches(queue, started)).containsExactly("a", "b");
        run(queue, started.get(0), false);
        assertThat(startReadyBatches(queue, started)).containsExactly("c");
    }

    @Test
    void independentMessageOvertakesDependentOne() {
        SubscriberQueue queue = createQueue(3);
        addMessagesFrom(queue, "a", "a", "a", "b", "b");
        List<Runnable> started = new ArrayList<>();
        assertThat(startReadyBatches(queue, started)).containsExactly("a", "b");
        run(queue, started.get(1), false);
        assertThat(startReadyBatches(queue, started)).containsExactly("b");
        run(queue, started.get(0), false);
        assertThat(startReadyBatches(queue, started)).containsExactly("a");
        assertThat(queue.progress().waiting()).isEqualTo(1);
    }

    @Test
    void failedMessageBlocksItsSuccessors() {
        SubscriberQueue queue = createQueue(2);
        addMessagesFrom(queue, "a", "a");
        List<Runnable> started = new ArrayList<>();
        startReadyBatches(queue, started);
        run(queue, started.get(0), true);
        assertThat(queue.next(0)).isNull();
        assertThat(queue.next(queue.nextDeadline()))
                .isInstanceOfSatisfying(
                        Batch.class,
                        batch -> assertThat(batch.deliveries)
                                .extracting(delivery -> delivery.message.published.id())
                                .containsExactly(new MessageId(new ProcessId("a", 1), 1)));
    }

    @Test
    void nothingOvertakesBarrier() {
        SubscriberQueue queue = createQueue(4);
        addMessagesFrom(queue, "a");
        Runnable action = () -> {};
        queue.addBarrier(action);
        addMessagesFrom(queue, "b");
        List<Runnable> started = new ArrayList<>();
        assertThat(startReadyBatches(queue, started)).containsExactly("a");
        run(queue, started.get(0), false);
        assertThat(queue.next(0)).isSameAs(action);
        assertThat(queue.next(0)).isNull();
        run(queue, action, false);
        assertThat(startReadyBatches(queue, started)).containsExactly("b");
    }

    @Test
    void sequentialSubscriberReceivesBatches() {
        SubscriberQueue queue = createQueue(1);
        addMessagesFrom(queue, "a", "b", "a");
        queue.addBarrier(() -> {});
        addMessagesFrom(queue, "b");
        List<Runnable> started = new ArrayList<>();
        assertThat(startReadyBatches(queue, started)).containsExactly("a", "b", "a");
        assertThat(queue.progress()).isEqualTo(new SubscriberProgress("topic", "topic", 4, 1, 1));

        run(queue, started.get(0), true);
        assertThat(queue.progress()).isEqualTo(new SubscriberProgress("topic", "topic", 4, 1, 1));
        assertThat(queue.next(0)).isNull();
        assertThat(startReadyBatches(queue, started)).isEmpty();
    }
}
