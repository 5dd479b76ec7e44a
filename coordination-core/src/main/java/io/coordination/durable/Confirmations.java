package io.coordination.durable;

import io.coordination.causal.MessageId;
import io.coordination.causal.NotConfirmedException;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Scheduler.Scheduled;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Waits until the running instances have handled messages from the log. Queries the database only while a caller is
 * waiting.
 */
final class Confirmations {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    private static final int MAX_KEYS_PER_QUERY = 512;

    /**
     * A caller that waits for a message.
     *
     * @param key the key of the message in the log
     */
    private record Waiter(String topic, String key, MessageId id, CompletableFuture<MessageId> stage) {}

    private final DurableContext context;
    private final Executor executor;
    private final Consumer<String> onAwaited;
    private final SerialTask task;
    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();

    /** The known positions, by key. Accessed only by the task. */
    private final Map<String, Long> positions = new HashMap<>();

    /** @param onAwaited receives the topic of a message that is not confirmed yet */
    Confirmations(DurableContext context, Executor executor, Consumer<String> onAwaited) {
        this.onAwaited = onAwaited;
        this.context = context;
        this.executor = executor;
        this.task = context.createTask("The confirmation of durable messages", this::check, executor);
    }

    /**
     * Returns a future that completes when the message is handled, or fails with {@link NotConfirmedException} after
     * the timeout.
     */
    CompletableFuture<MessageId> whenHandled(String topic, String key, MessageId id, Duration timeout) {
        Waiter waiter = new Waiter(topic, key, id, new CompletableFuture<>());
        Runnable expire =
                () -> fail(waiter, "is stored, but was not handled in time. Its listeners will still receive it.");
        Scheduled timeoutTask =
                context.scheduler().at(context.time().nanos() + timeout.toNanos(), () -> executor.execute(expire));
        waiters.add(waiter);
        Object unused = waiter.stage().whenComplete((confirmed, failure) -> {
            waiters.remove(waiter);
            timeoutTask.cancel();
        });
        task.request();
        if (task.isStopped()) {
            close();
        }
        return waiter.stage();
    }

    private void check() {
        List<Waiter> snapshot = List.copyOf(waiters);
        positions.keySet().retainAll(snapshot.stream().map(Waiter::key).collect(Collectors.toSet()));
        if (snapshot.isEmpty()) {
            return;
        }
        List<String> unknownKeys = snapshot.stream()
                .map(Waiter::key)
                .filter(key -> !positions.containsKey(key))
                .limit(MAX_KEYS_PER_QUERY)
                .toList();
        Map<String, Long> found = context.store().log().findPositions(unknownKeys);
        // A message that is no longer in the log has been handled
        unknownKeys.forEach(key -> positions.put(key, found.getOrDefault(key, -1L)));
        positions.values().removeIf(position -> position == 0);
        List<String> topics = snapshot.stream().map(Waiter::topic).distinct().toList();
        Map<String, Long> handledPositions = context.store().cursors().queryProgress(topics).stream()
                .collect(Collectors.toMap(TopicProgress::topic, TopicProgress::positionHandledByAllInstances));
        List<Waiter> confirmed = snapshot.stream()
                .filter(waiter -> positions.getOrDefault(waiter.key(), Long.MAX_VALUE)
                        <= handledPositions.getOrDefault(waiter.topic(), 0L))
                .toList();
        for (Waiter waiter : confirmed) {
            waiters.remove(waiter);
            // Use the executor, because code that depends on one stage may wait for another stage
            executor.execute(() -> waiter.stage().complete(waiter.id()));
        }
        snapshot.stream()
                .filter(waiters::contains)
                .map(Waiter::topic)
                .distinct()
                .forEach(onAwaited);
        task.requestAfter(POLL_INTERVAL);
    }

    void close() {
        task.cancel();
        waiters.forEach(waiter ->
                fail(waiter, "is stored, but this instance is shutting down. Its listeners will still receive it."));
    }

    private static void fail(Waiter waiter, String problem) {
        waiter.stage().completeExceptionally(new NotConfirmedException(waiter.id(), problem));
    }
}
