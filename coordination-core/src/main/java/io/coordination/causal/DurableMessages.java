package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.Outbox.Row;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Numbers the messages of the outbox before they are sent, and removes them once every subscriber has handled them.
 *
 * <p>An {@link Inbox} stores only the highest number of each sender, and transactions do not commit in the order in
 * which they write. A message therefore gets its id after the commit, and keeps that id when it is resent.
 */
final class DurableMessages implements CommittedMessages.Listener {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    /** The interval between checks for handled messages, and the delay before a database call is retried. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** At shutdown, the wait for durable messages is limited to the shutdown timeout divided by this number. */
    private static final int SHUTDOWN_TIMEOUT_DIVISOR = 5;

    final ProcessId self;
    final Outbox outbox;
    final TimeSource time;
    final CommittedMessages queue;
    final Executor workers = Workers.onDemand("coordination-outbox");
    private final CrossInstanceSynchronizer target;
    private final Scheduler scheduler;

    /** Whether each running instance has handled all messages of this process. */
    private final BooleanSupplier isHandledByRunning;

    /**
     * The keys of the published messages that are still in the outbox, by the number under which this process published
     * them.
     */
    private final ConcurrentSkipListMap<Long, String> publishedKeys = new ConcurrentSkipListMap<>();

    /** The number of messages to which this process has assigned an id and that are still in the outbox. */
    private final AtomicInteger pendingCount = new AtomicInteger();

    private final SerialTask removal;
    private final Outage claimOutage = new Outage("The sending of durable messages", "database", log);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean isFlushed;
    private volatile boolean hasBacklog;

    /** Accessed only by the publishing thread. */
    private long lastNumber;

    DurableMessages(
            CrossInstanceSynchronizer target,
            BooleanSupplier isHandledByRunning,
            RefusalFactory refusalFactory,
            long maxBytes,
            ProcessId self,
            Outbox outbox,
            TimeSource time,
            Scheduler scheduler) {
        this.target = target;
        this.queue = new CommittedMessages(target, refusalFactory, maxBytes, this);
        this.isHandledByRunning = isHandledByRunning;
        this.self = self;
        this.outbox = outbox;
        this.time = time;
        this.scheduler = scheduler;
        this.removal = createTask("The removal of handled durable messages", this::removeHandled);
    }

    @Override
    public List<PendingMessage> prepare(List<PendingMessage> committed) {
        List<Row> rows = new ArrayList<>();
        List<MessageId> ids = new ArrayList<>();
        for (PendingMessage message : committed) {
            Row row = Objects.requireNonNull(message.row());
            rows.add(row);
            ids.add(row.id() == null ? new MessageId(Envelope.outboxSender(self), ++lastNumber) : row.id());
        }
        Set<String> claimed = claim(rows, ids);
        List<PendingMessage> ready = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            PendingMessage message = committed.get(i).withId(ids.get(i));
            if (claimed.contains(rows.get(i).key())) {
                ready.add(message);
            } else {
                // Another instance considered this instance dead, or this instance is closing
                workers.execute(() -> message.stage()
                        .completeExceptionally(message.toPublishFailure(
                                new IllegalStateException("The message is not claimed by this instance."))));
            }
        }
        pendingCount.addAndGet(ready.size());
        return ready;
    }

    /** Retries until the database responds or this process closes. */
    private Set<String> claim(List<Row> rows, List<MessageId> ids) {
        while (!isClosed()) {
            try {
                Set<String> claimed = outbox.claim(rows, self, ids);
                claimOutage.onSuccess();
                return claimed;
            } catch (RuntimeException failure) {
                claimOutage.onFailure(failure, time.nanos());
                if (!pause()) {
                    break;
                }
            }
        }
        return Set.of();
    }

    @Override
    public void onSent(PendingMessage message, MessageId id) {
        publishedKeys.put(id.number(), Objects.requireNonNull(message.row()).key());
        removal.requestAfter(POLL_INTERVAL);
    }

    SerialTask createTask(String name, Runnable task) {
        return new SerialTask(name, task, workers, time, scheduler);
    }

    private void removeHandled() {
        MessagesStatus status = target.status();
        long handled = status.clock().get(self.toString()) - status.unhandledMessages();
        Map<Long, String> removableKeys = Map.copyOf(publishedKeys.headMap(handled, true));
        if (!removableKeys.isEmpty()) {
            outbox.remove(removableKeys.values());
            removableKeys.forEach((number, key) -> pendingCount.addAndGet(publishedKeys.remove(number, key) ? -1 : 0));
        }
        if (!publishedKeys.isEmpty()) {
            removal.requestAfter(POLL_INTERVAL);
        }
    }

    /** Waits for one poll interval. Returns false if this object is closed or the thread is interrupted first. */
    private boolean pause() {
        try {
            return !closed.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
            return false;
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /**
     * Waits briefly until the messages have been sent and, on the first call, until the running instances have handled
     * them. Another instance sends any remaining messages from the outbox, so this wait only avoids duplicates.
     */
    void flush(Duration shutdownTimeout) {
        if (hasBacklog || isClosed()) {
            return;
        }
        Duration timeout = shutdownTimeout.dividedBy(SHUTDOWN_TIMEOUT_DIVISOR);
        long deadline = time.nanos() + timeout.toNanos();
        hasBacklog = !queue.awaitAllSent(timeout);
        while (pendingCount.get() > 0 && !isFlushed && time.nanos() < deadline) {
            // Rows retained for a stopped instance remain. The other rows are removed during the pause
            boolean isHandled = isHandledByRunning.getAsBoolean();
            isFlushed = !pause() || isHandled;
        }
        isFlushed = true;
    }

    CompletableFuture<?> pauseRemoval() {
        return removal.stop();
    }

    void resumeRemoval() {
        if (removal.isStopped() && !isClosed()) {
            removal.resume();
            removal.request();
        }
    }

    void close() {
        if (isClosed()) {
            return;
        }
        closed.countDown();
        // The application closes its database after this object
        removal.cancel();
        try {
            removeHandled();
        } catch (RuntimeException failure) {
            log.warn("Handled durable messages could not be removed from the outbox: {}", LogText.describe(failure));
        }
    }
}
