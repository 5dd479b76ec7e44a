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
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that receives every message on every instance. It reads the log page by page, and handles one message at a
 * time. The order of the log is causal, because a message gets its position before any listener receives it.
 */
final class InstanceListener<T> implements LogListener {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");
    private static final int PAGE_SIZE = 128;
    private static final int MAX_CLOCK_SENDERS = 512;
    private static final long POSTPONE_NANOS = Duration.ofMillis(250).toNanos();

    /**
     * How often the cursor is saved. After a crash, the messages handled within this interval and the message that was
     * in progress are redelivered.
     */
    private static final long SAVE_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    private final ListenerInvoker<T> invoker;
    private final DurableContext context;
    private final SerialTask task;
    private final BacklogCrashes crashes;

    /** Null until the listener is registered. */
    private volatile @Nullable StartPoint startPoint;

    /** Ends with the last message that this listener has handled or passed. */
    private final AtomicReference<Gap> done = new AtomicReference<>(new Gap(0, 0, null));

    private volatile long savedPosition;
    private volatile long head;
    private volatile int failedAttempts;
    private volatile boolean isHandling;

    /** Whether the position refers to a log that the database no longer has, as after a failover or a switch. */
    private volatile boolean isLogReplaced;

    /** The position at the previous heartbeat, so the next snapshot is newer. */
    private volatile long checkedPosition;

    // Accessed only by the task
    private long savedAt;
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

    InstanceListener(ListenerInvoker<T> invoker) {
        this.invoker = invoker;
        this.context = invoker.context;
        this.crashes = new BacklogCrashes(invoker);
        this.task = new SerialTask(
                "The listener \"" + invoker.name.name() + "\"",
                this::handleAll,
                context.handlerExecutor(),
                context.time(),
                context.scheduler());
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
            done.set(new Gap(savedPosition, savedPosition, null));
            checkedPosition = 0;
            isLogReplaced = false;
            startPoint = new StartPoint(
                    sender,
                    listenerCursor.position(),
                    BacklogCrashes.lastMarkedPosition(instanceCursor.position(), headCursor.position()));
        } else if (!known.sender().equals(sender)) {
            isLogReplaced = true;
        }
    }

    @Override
    public String node() {
        return context.self().nodeId();
    }

    private long position() {
        return done.get().to();
    }

    @Override
    public void pass(Gap gap, LogEntry entry) {
        done.updateAndGet(current -> current.endsAt(gap.to(), gap.lastKey()) ? Gap.after(entry) : current);
    }

    /** Only this listener's own task deletes the deliveries that are left. */
    @Override
    public boolean canSave(Gap gap) {
        StartPoint known = startPoint;
        return known != null && savedPosition >= known.deliveriesUpTo() && position() >= gap.to();
    }

    private void advance(Gap gap) {
        done.updateAndGet(current -> gap.to() > current.to() ? gap : current);
    }

    @Override
    public void wakeAfter(Gap gap) {
        wake();
    }

    @Override
    public boolean isRegistered() {
        return startPoint != null;
    }

    @Override
    public void wake() {
        task.request();
    }

    @Override
    public void check(TopicProgress progress) {
        head = progress.head();
        if (head < checkedPosition) {
            isLogReplaced = true;
        }
        checkedPosition = position();
        // The stored cursor is ahead if this instance was evicted
        if (isLogReplaced || progress.positionOf(invoker.name.name(), node()) > checkedPosition) {
            wake();
        }
    }

    private void handleAll() {
        StartPoint currentStartPoint = startPoint;
        if (currentStartPoint == null) {
            return;
        }

        try {
            boolean hasMore = true;
            while (hasMore && !isLogReplaced && !shouldDefer()) {
                hasMore = handlePage(currentStartPoint);
            }
        } finally {
            saveCursor(currentStartPoint);
            if (isLogReplaced) {
                forgetPosition();
            }
        }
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

    /** Handles one page of the log, and returns whether more messages may remain. */
    private boolean handlePage(StartPoint currentStartPoint) {
        List<LogEntry> page = readAfterPosition(failedAttempts > 0 ? 1 : PAGE_SIZE);
        boolean hasMore = page.size() >= PAGE_SIZE || (failedAttempts > 0 && !page.isEmpty());
        for (LogEntry entry : page) {
            if (entry.position() > position() + 1) {
                skipTo(entry.position() - 1, currentStartPoint);
            }
            if (shouldDefer() || isLogReplaced || (accepts(entry) && !handleUnlessCrashing(entry, currentStartPoint))) {
                return true;
            }
            advance(Gap.after(entry));
            failedAttempts = 0;
            if (context.time().nanos() - savedAt >= SAVE_INTERVAL_NANOS) {
                saveCursor(currentStartPoint);
            }
        }
        return hasMore;
    }

    /** Includes the message at the position in the read, because its position may have been assigned again. */
    private List<LogEntry> readAfterPosition(int maximum) {
        Gap last = done.get();
        int overlap = last.lastKey() == null ? 0 : 1;
        List<LogEntry> page = context.store().log().read(invoker.name.topic(), last.to() - overlap, maximum + overlap);
        return startsAt(last, page) ? page.subList(1, page.size()) : page;
    }

    /** Also notices if another message has taken the position. */
    private boolean startsAt(Gap last, List<LogEntry> page) {
        boolean isAtPosition = !page.isEmpty() && page.get(0).position() == last.to();
        if (isAtPosition && !last.endsAt(last.to(), page.get(0).key())) {
            isLogReplaced = true;
        }
        return isAtPosition;
    }

    /** In another log, the position would mark unknown messages as handled. */
    private boolean isInLog(Gap last) {
        return last.lastKey() != null
                && startsAt(last, context.store().log().read(invoker.name.topic(), last.to() - 1, 1))
                && !isLogReplaced;
    }

    private void skipTo(long last, StartPoint currentStartPoint) {
        long position = position();
        MessagesSkipped skipped = new MessagesSkipped(currentStartPoint.sender(), position + 1, last, true);
        log.warn(
                "{} skips {} messages of topic {}. This instance was unresponsive for longer than"
                        + " coordination.messages.patience, and other instances have handled them.",
                invoker.name.name(),
                last - position,
                invoker.name.topic());
        context.observers().tell(observer -> observer.skipped(skipped));
        advance(new Gap(last, last, null));
        failedAttempts = 0;
    }

    private boolean accepts(LogEntry entry) {
        String node = entry.redelivery() == null ? "" : entry.redelivery().node();
        return !invoker.isForAnotherListener(entry)
                && (node.isEmpty() || node.equals(context.self().nodeId()));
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

    private void saveCursor(StartPoint currentStartPoint) {
        Gap last = done.get();
        long currentPosition = last.to();
        if (currentPosition > savedPosition && isInLog(last)) {
            if (savedPosition < currentStartPoint.deliveriesUpTo()) {
                context.store().deliveries().clear(invoker.name, currentPosition);
            }
            context.store().cursors().advance(invoker.name, context.self().nodeId(), currentPosition);
            savedPosition = currentPosition;
        }
        savedAt = context.time().nanos();
    }

    @Override
    public SubscriberProgress progress() {
        int attempt = failedAttempts + (isHandling ? 1 : 0);
        int running = attempt > 0 ? 1 : 0;
        int waiting = (int) Math.max(0, Math.min(Integer.MAX_VALUE, head - position() - running));
        return new SubscriberProgress(invoker.name.name(), invoker.name.topic(), waiting, running, attempt);
    }

    @Override
    public CompletableFuture<@Nullable Void> pause() {
        return task.stop();
    }

    @Override
    public void resume() {
        // The next registration determines where to continue, as for a new instance
        startPoint = null;
        failedAttempts = 0;
        task.resume();
    }
}
