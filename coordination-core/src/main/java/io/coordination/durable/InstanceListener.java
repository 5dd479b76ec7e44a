package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.ClockOrder;
import io.coordination.causal.Envelope;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.VectorClock;
import io.coordination.durable.RecentProgress.NotBegunException;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.TopicScanner;
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that receives every message on every instance. It gets pages of the log from the scanner, and handles one
 * message at a time. The order of the log is causal, because a message gets its position before any listener receives
 * it.
 */
final class InstanceListener<T> implements LogListener {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");
    private static final int MAX_CLOCK_SENDERS = 512;
    private static final long POSTPONE_NANOS = Duration.ofMillis(250).toNanos();

    /**
     * How often the cursor is saved. After a crash, the messages handled within this interval and the message that was
     * in progress are redelivered.
     */
    private static final long SAVE_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    private final ListenerInvoker<T> invoker;
    private final DurableContext context;
    private final TopicScanner scanner;
    private final SerialTask task;
    private final BacklogCrashes crashes;

    /** Null until the listener is registered. */
    private volatile @Nullable StartPoint startPoint;

    /** The messages that wait for the task. While there are none, the scanner moves the position instead. */
    private volatile List<LogEntry> waiting = List.of();

    /** Ends with the last message that this listener has handled or passed. */
    private volatile Gap done = new Gap(0, 0, null);

    private volatile long savedPosition;
    private volatile long head;
    private volatile int failedAttempts;
    private volatile boolean isHandling;
    private volatile boolean isPaused;
    private volatile boolean hasDeliveries;

    /** Whether the position refers to a log that the database no longer has, as after a failover or a switch. */
    private volatile boolean isLogReplaced;

    /** The position at the previous heartbeat, so the next snapshot is newer. */
    private volatile long checkedPosition;

    // Accessed only by the task
    private long retryAt = Long.MIN_VALUE;
    private VectorClock clock = VectorClock.empty();

    /**
     * The point at which this listener starts.
     *
     * @param sender represents the log as a sender in an inbox
     * @param deliveriesUpTo messages up to this position may have deliveries left from a time when the listener ran
     *     once per application
     * @param markUpTo messages up to this position may have crashed an earlier process
     */
    private record StartPoint(ProcessId sender, long deliveriesUpTo, long markUpTo) {}

    InstanceListener(ListenerInvoker<T> invoker, TopicScanner scanner) {
        this.scanner = scanner;
        this.invoker = invoker;
        this.context = invoker.context;
        this.task = context.createTask(
                "The listener \"" + invoker.name.name() + "\"", this::handleAll, context.handlerExecutor());
        this.crashes = new BacklogCrashes(invoker, () -> task.requestAfter(Duration.ofNanos(POSTPONE_NANOS)));
    }

    @Override
    public ListenerInvoker<?> invoker() {
        return invoker;
    }

    @Override
    public void onRegistered(Cursor instanceCursor, Cursor listenerCursor, Cursor headCursor) {
        // The timestamp distinguishes this log from the logs of other applications, and from a log whose tables
        // were dropped
        ProcessId sender = new ProcessId(
                "topic-" + Integer.toHexString(instanceCursor.topic().hashCode()), headCursor.seenAt());
        StartPoint known = startPoint;
        if (known == null) {
            savedPosition = instanceCursor.position();
            done = new Gap(savedPosition, savedPosition, null);
            checkedPosition = 0;
            isLogReplaced = false;
            long markUpTo = Math.min(headCursor.position(), savedPosition + BacklogCrashes.MAX_MARKED_MESSAGES);
            startPoint = new StartPoint(sender, listenerCursor.position(), markUpTo);
        } else if (!known.sender().equals(sender)) {
            isLogReplaced = true;
        }
    }

    @Override
    public String node() {
        return context.self().nodeId();
    }

    @Override
    public boolean isRegistered() {
        return startPoint != null;
    }

    @Override
    public boolean check(TopicProgress progress) {
        head = progress.head();
        if (head < checkedPosition) {
            isLogReplaced = true;
        }
        checkedPosition = done.to();
        savedPosition = progress.positionOf(invoker.name.name(), node());
        isPaused = progress.findPauseCursor(invoker.name.name()).isPresent();
        hasDeliveries = !progress.pendingWorkOf(invoker.name.name()).equals(TopicProgress.PendingWork.NONE);
        if (!waiting.isEmpty()) {
            task.request();
        }
        return Math.min(savedPosition, checkedPosition) < head || isLogReplaced;
    }

    @Override
    public Optional<Gap> findEnd() {
        return startPoint != null && waiting.isEmpty() && !isPaused && !task.isStopped()
                ? Optional.of(done)
                : Optional.empty();
    }

    @Override
    public void onPage(Gap end, List<LogEntry> page) {
        if (isLogReplaced || page.stream().anyMatch(entry -> entry.position() == end.to() && !end.covers(entry))) {
            forgetPosition();
            return;
        }
        int index = 0;
        while (index < page.size() && (end.covers(page.get(index)) || tryPass(page.get(index)))) {
            index++;
        }
        if (index < page.size()) {
            waiting = page.subList(index, page.size());
            task.request();
        }
    }

    private boolean tryPass(LogEntry entry) {
        boolean passes = entry.position() == done.to() + 1 && !accepts(entry);
        if (passes) {
            done = Gap.after(entry);
        }
        return passes;
    }

    private void handleAll() {
        crashes.end();
        StartPoint currentStartPoint = startPoint;
        List<LogEntry> page = waiting;
        if (currentStartPoint == null || page.isEmpty()) {
            return;
        }
        long savedAt = context.time().nanos();
        int index = 0;
        try {
            while (index < page.size() && !isLogReplaced && !shouldDefer()) {
                if (context.time().nanos() - savedAt >= SAVE_INTERVAL_NANOS) {
                    scanner.save(List.of(this));
                    savedAt = context.time().nanos();
                }
                index += tryHandle(page.get(index), currentStartPoint) ? 1 : 0;
            }
        } finally {
            waiting = isLogReplaced ? List.of() : List.copyOf(page.subList(index, page.size()));
            scanner.request(List.of(), List.of(this));
        }
        if (task.isStopped()) {
            scanner.save(List.of(this));
        }
    }

    private boolean tryHandle(LogEntry entry, StartPoint currentStartPoint) {
        if (entry.position() > done.to() + 1) {
            skipTo(entry.position() - 1, currentStartPoint);
        }
        if (accepts(entry) && !handleUnlessCrashing(entry, currentStartPoint)) {
            return false;
        }
        done = Gap.after(entry);
        failedAttempts = 0;
        return true;
    }

    /** The next heartbeat registers this listener again, with the position that the database has. */
    private void forgetPosition() {
        log.warn(
                "The log of the topic \"{}\" has lost messages or was replaced, as after a failover or a switch of the database. The listener \"{}\" continues at the position that this database has stored, and may receive messages again.",
                invoker.name.topic(),
                invoker.name.name());
        failedAttempts = 0;
        startPoint = null;
    }

    private boolean shouldDefer() {
        long now = context.time().nanos();
        long remaining = Math.max(retryAt, now) - now;
        if (remaining > 0) {
            task.requestAfter(Duration.ofNanos(remaining));
        }
        return remaining > 0 || task.isStopped() || invoker.progress.isPaused(invoker.name.name());
    }

    private void skipTo(long last, StartPoint currentStartPoint) {
        long position = done.to();
        MessagesSkipped skipped = new MessagesSkipped(currentStartPoint.sender(), position + 1, last, true);
        log.warn(
                "{} skips {} messages of topic {}. This instance was unresponsive for longer than"
                        + " coordination.messages.patience, and other instances have handled them.",
                invoker.name.name(),
                last - position,
                invoker.name.topic());
        context.observers().tell(observer -> observer.skipped(skipped));
        done = new Gap(last, last, null);
        failedAttempts = 0;
    }

    private boolean accepts(LogEntry entry) {
        String node = entry.redelivery() == null ? "" : entry.redelivery().node();
        return (node.isEmpty() || node.equals(node())) && invoker.wants(entry);
    }

    private boolean handleUnlessCrashing(LogEntry entry, StartPoint currentStartPoint) {
        BacklogCrashes.Decision decision = crashes.begin(entry, currentStartPoint.markUpTo());
        if (decision instanceof BacklogCrashes.Postpone) {
            retryAt = context.time().nanos() + POSTPONE_NANOS;
            return false;
        }
        try {
            return decision instanceof BacklogCrashes.GiveUp giveUp
                    ? moveToDeadLetters(entry, giveUp.crashes(), CrashLimit.toFailure(giveUp.crashes()))
                    : handle(entry, currentStartPoint);
        } finally {
            crashes.end();
        }
    }

    /** Returns whether the message was handled, skipped, or stored as a dead letter. */
    private boolean handle(LogEntry entry, StartPoint currentStartPoint) {
        int attempt = failedAttempts + 1;
        VectorClock nextClock = computeNextClock(entry.id());
        invoker.refreshTypesFor(entry);
        ReceivedMessage<T> message;
        try {
            message = invoker.read(entry, nextClock, attempt, clock.sum() == 0 ? null : ClockOrder.AFTER);
        } catch (Throwable unreadable) {
            Duration pause = invoker.pauseAfterUnreadable(entry, unreadable);
            if (pause == null) {
                return moveToDeadLetters(entry, 0, unreadable);
            }
            retryAt = context.time().nanos() + pause.toNanos();
            return false;
        }
        if (message == null) {
            invoker.deleteRedeliveredDeadLetter(entry);
            return true;
        }
        long startNanos = context.time().nanos();
        isHandling = true;
        try {
            ReceivedMessage<T> received = message;
            if (!invoker.callInContext(received, () -> callUnlessDuplicate(received, entry, currentStartPoint))) {
                context.observers().tell(observer -> observer.dropped(DropReason.DUPLICATE));
            }
        } catch (NotBegunException notBegun) {
            return false;
        } catch (Throwable failure) {
            // If the dead letter cannot be stored, the last attempt is repeated after the backoff
            retryAt = context.time().nanos()
                    + invoker.subscriber.options().pauseAfter(attempt).toNanos();
            if (!invoker.reportFailure(entry, attempt, startNanos, failure)) {
                return moveToDeadLetters(entry, attempt, failure);
            }
            failedAttempts = attempt;
            return false;
        } finally {
            isHandling = false;
        }
        clock = nextClock;
        invoker.reportHandled(entry, startNanos);
        invoker.deleteRedeliveredDeadLetter(entry);
        return true;
    }

    private VectorClock computeNextClock(MessageId id) {
        String sender = id.sender().toString();
        boolean isFull = clock.get(sender) == 0 && clock.entries().size() >= MAX_CLOCK_SENDERS;
        return (isFull ? VectorClock.empty() : clock).with(sender, Math.max(clock.get(sender), id.number()));
    }

    private boolean callUnlessDuplicate(ReceivedMessage<T> message, LogEntry entry, StartPoint currentStartPoint)
            throws Exception {
        Inbox inbox = invoker.subscriber.options().inbox();
        if (inbox == null) {
            invoker.progress.requireNotPaused(invoker.name.name());
            invoker.call(message);
            return true;
        }
        // This instance may already have recorded a broadcast message in its inbox, under the message's own id
        boolean hasOwnId = entry.redelivery() == null && Envelope.isDurable(entry.id());
        MessageId id = hasOwnId ? entry.id() : new MessageId(currentStartPoint.sender(), entry.position());
        return inbox.handleOnce(invoker.name.name(), id, invoker.toInvocation(entry, () -> invoker.call(message)));
    }

    private boolean moveToDeadLetters(LogEntry entry, int attempts, Throwable cause) {
        boolean isStored = invoker.moveToDeadLetters(entry, attempts, cause, letter -> {
            context.store().deadLetters().put(letter);
            return true;
        });
        retryAt = Long.MIN_VALUE;
        invoker.deleteRedeliveredDeadLetter(entry);
        return isStored;
    }

    @Override
    public Optional<Gap> takeUnsaved() {
        Gap last = done;
        StartPoint known = startPoint;
        if (known == null || isLogReplaced || last.lastKey() == null || last.to() <= savedPosition) {
            return Optional.empty();
        }
        if (hasDeliveries && savedPosition < known.deliveriesUpTo()) {
            context.store().deliveries().clear(invoker.name, last.to());
        }
        savedPosition = last.to();
        return Optional.of(new Gap(0, last.to(), last.lastKey()));
    }

    @Override
    public SubscriberProgress progress() {
        int attempt = failedAttempts + (isHandling ? 1 : 0);
        int running = attempt > 0 ? 1 : 0;
        int waiting = Math.clamp(head - done.to() - running, 0, Integer.MAX_VALUE);
        return new SubscriberProgress(invoker.name.name(), invoker.name.topic(), waiting, running, attempt);
    }

    @Override
    public CompletableFuture<@Nullable Void> pause() {
        return task.stop();
    }

    @Override
    public void resume() {
        // The next registration determines where to continue. Until then, the task only removes leftover marks.
        startPoint = null;
        waiting = List.of();
        failedAttempts = 0;
        task.resume();
        task.request();
    }
}
