package io.coordination.durable;

import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.VectorClock;
import io.coordination.causal.internal.HandlerInvocation;
import io.coordination.durable.Dispatcher.Call;
import io.coordination.durable.Dispatcher.Outcome;
import io.coordination.durable.RecentProgress.NotBegunException;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.MessageKeys;
import io.coordination.durable.internal.Scan;
import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Stepper;
import io.coordination.work.internal.IncompatibleValueException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A listener that runs once for the whole application. It drives a {@link Dispatcher}, and executes the polls and calls
 * that the dispatcher requests.
 */
final class SharedListener<T> implements LogListener {

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");

    /** Matches a key that contains the value of a field that could not be read. */
    private static final Pattern DEFAULT_VALUE =
            Pattern.compile("(?<![\\p{L}\\p{N}-])(0|null|false)(?![\\p{L}\\p{N}])");

    private final ListenerInvoker<T> invoker;
    private final OncePerApplication<T> handler;
    private final DurableContext context;
    private final Deliveries deliveries;
    private final Executor pollExecutor;
    private final Outage pollOutage;
    private final Outage callOutage;
    private final Stepper stepper;

    /** Accessed only within {@link Stepper} steps, which never run concurrently. */
    private final Dispatcher dispatcher;

    /** Accessed only within {@link Stepper} steps. */
    private CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();

    /** Whether this listener holds {@link ListenerInvoker#isolation}. Accessed only within {@link Stepper} steps. */
    private boolean isAlone;

    /** The entry at which the last poll has stopped, because a poll cannot read the registered types itself. */
    private final AtomicReference<@Nullable LogEntry> entryNeedingTypes = new AtomicReference<>();

    /** Null while this listener polls for every message, without the scanner. */
    private final AtomicReference<@Nullable Scan> scan = new AtomicReference<>();

    private volatile boolean isRegistered;

    SharedListener(ListenerInvoker<T> invoker, OncePerApplication<T> handler, Executor pollExecutor) {
        this.invoker = invoker;
        this.handler = handler;
        this.context = invoker.context;
        this.deliveries = context.store().deliveries();
        this.pollExecutor = pollExecutor;
        pollOutage = new Outage("The listener \"" + invoker.name.name() + "\"");
        callOutage = new Outage("The transaction of the listener \"" + invoker.name.name() + "\"");
        dispatcher = new Dispatcher(context.self().toString(), invoker.subscriber.options());
        stepper = new Stepper(context.time(), context.scheduler(), this::dispatchPendingWork);
    }

    @Override
    public ListenerInvoker<?> invoker() {
        return invoker;
    }

    @Override
    public void onRegistered(Cursor instanceCursor, Cursor listenerCursor, Cursor head) {
        isRegistered = true;
    }

    @Override
    public String node() {
        return "";
    }

    @Override
    public Optional<Gap> findEnd() {
        return Optional.ofNullable(scan.get()).filter(known -> !known.isFull()).map(Scan::tail);
    }

    @Override
    public void onPage(Gap end, List<LogEntry> page) {
        Scan known = scan.get();
        if (known != null) {
            Scan extended = known.extend(page, invoker::wants);
            scan.set(extended);
            if (extended == null || extended.wanted().size() > known.wanted().size()) {
                stepper.act(dispatcher::wake);
            }
        }
    }

    @Override
    public Optional<Gap> takeUnsaved() {
        return Optional.ofNullable(scan.getAndUpdate(known -> known == null ? null : known.saved()))
                .map(Scan::tail)
                .filter(gap -> gap.from() < gap.to());
    }

    @Override
    public boolean isRegistered() {
        return isRegistered;
    }

    @Override
    public boolean tryReadAlone() {
        boolean polls = isRegistered && findEnd().isEmpty();
        if (polls) {
            stepper.act(dispatcher::wake);
        }
        return polls;
    }

    @Override
    public boolean check(TopicProgress progress) {
        String name = invoker.name.name();
        boolean isPaused = progress.findPauseCursor(name).isPresent();
        boolean polls = isPaused || invoker.hasWantedAll();
        long stored = progress.positionOf(name, node());
        boolean isBehind = stored < progress.head();
        Scan former = scan.getAndUpdate(known ->
                polls ? null : known == null ? Scan.emptyAt(stored) : known.startingAt(stored, progress.head()));
        // The scanner wakes the listener only once for a message, but a database crash may have undone that poll
        boolean hasWork =
                former == null ? polls && isBehind : polls || former.wanted().higherKey(stored) != null;
        stepper.act(now -> {
            dispatcher.setPaused(isPaused);
            if (hasWork || progress.pendingWorkOf(name).dueAt() <= progress.now()) {
                dispatcher.wake(now);
            }
        });
        // A message that came after the snapshot was left to a poll if the scan was full, which it may no longer be
        return !polls && (isBehind || former != null && former.isFull());
    }

    /** Runs at the end of each step. Returns the time at which the next step is due. */
    private long dispatchPendingWork(long now) {
        for (Call call = dispatcher.nextCall(now); call != null; call = dispatcher.nextCall(now)) {
            Call next = call;
            submit(
                    context.handlerExecutor(),
                    () -> stepper.act(executeCall(next)),
                    rejectedAt -> dispatcher.onCallEnded(next, Outcome.UNAVAILABLE, rejectedAt));
        }
        if (isAlone && !dispatcher.isRunningAlone()) {
            isAlone = false;
            invoker.isolation.release();
        }
        // If another listener is running a message alone, the next heartbeat tries again
        if (dispatcher.isReadyToRunAlone() && invoker.isolation.tryAcquire()) {
            isAlone = true;
            dispatcher.runAlone(now);
        }
        Poll poll = dispatcher.nextPoll(now);
        if (poll != null) {
            submit(
                    pollExecutor,
                    () -> executePoll(poll, callback -> deliveries.runExclusively(invoker.name, callback)),
                    dispatcher::onPollFailed);
        }
        if (dispatcher.isFinished()) {
            CompletableFuture<@Nullable Void> completion = finished;
            stepper.afterwards(() -> completion.complete(null));
        }
        return dispatcher.nextDueAt();
    }

    private void submit(Executor executor, Runnable task, LongConsumer onRejected) {
        stepper.afterwards(() -> {
            try {
                executor.execute(task);
            } catch (RuntimeException | Error rejected) {
                callOutage.onFailure(rejected, context.time().nanos());
                stepper.act(onRejected);
            }
        });
    }

    /**
     * If this listener is idle, assigns positions and polls in one step, which saves a round trip. Blocks.
     *
     * @return false if the caller must assign the positions, because the listener is busy or the step has failed
     */
    boolean tryAssignPositionsAndPoll(int maximum, IntConsumer onAssigned) {
        Poll poll =
                isRegistered && findEnd().isEmpty() ? stepper.<@Nullable Poll>take(dispatcher::nextPollIfIdle) : null;
        return poll != null
                && executePoll(
                        poll,
                        callback -> deliveries.assignPositionsAndRunExclusively(
                                context.store().log(), invoker.name, maximum, onAssigned, callback));
    }

    /** Returns whether the poll has succeeded. */
    private boolean executePoll(Poll poll, Function<Function<KeyTransaction, Poll.Result>, Poll.Result> inTransaction) {
        Poll.Result result;
        try {
            LogEntry blocking = entryNeedingTypes.getAndSet(null);
            if (blocking != null) {
                invoker.refreshTypesFor(blocking);
            }
            Scan known = Objects.requireNonNullElse(scan.get(), Scan.NONE);
            result = inTransaction.apply(keys -> KeyAssignment.execute(poll, known, keys, this::resolveKey));
            pollOutage.onSuccess();
        } catch (RuntimeException | Error failure) {
            pollOutage.onFailure(failure, context.time().nanos());
            stepper.act(dispatcher::onPollFailed);
            return false;
        }
        stepper.act(now -> {
            dispatcher.onPollCompleted(result, now);
            if (entryNeedingTypes.get() != null) {
                dispatcher.wake(now);
            }
        });
        return true;
    }

    /**
     * Returns the storage key of a message, or null if the message is not for this listener. A message without a key is
     * assigned a unique key.
     */
    private @Nullable String resolveKey(LogEntry entry) {
        if (invoker.isForAnotherListener(entry)) {
            return null;
        }
        if (invoker.needsTypesFor(entry)) {
            entryNeedingTypes.set(entry);
            return KeyAssignment.UNKNOWN_KEY;
        }
        String key;
        try {
            ReceivedMessage<T> message = invoker.read(entry, clockOf(entry), 1, null);
            if (message == null) {
                return null;
            }
            key = handler.key(message);
        } catch (IncompatibleValueException incompatible) {
            key = findKeyOfUnreadable(entry);
            if (key == null && handler.hasKeys() && invoker.pauseAfterUnreadable(entry, incompatible) != null) {
                return KeyAssignment.UNKNOWN_KEY;
            }
        } catch (Throwable unreadable) {
            // Handling will fail in the same way, and turn the message into a dead letter
            key = null;
        }
        return deliveries.toStorageKey(invoker.name, key == null ? "#" + entry.position() : "=" + key);
    }

    /** Returns null if the key may depend on a part of the payload that this version cannot read. */
    private @Nullable String findKeyOfUnreadable(LogEntry entry) {
        try {
            String key = handler.key(invoker.readPartially(entry, clockOf(entry)));
            return key == null || key.isEmpty() || DEFAULT_VALUE.matcher(key).find() ? null : key;
        } catch (Throwable unreadable) {
            return null;
        }
    }

    private static VectorClock clockOf(LogEntry entry) {
        return VectorClock.empty()
                .with(entry.id().sender().toString(), entry.id().number());
    }

    /** Returns the step that reports the outcome to the dispatcher. */
    private LongConsumer executeCall(Call call) {
        try {
            LongConsumer report = readAndHandle(call);
            callOutage.onSuccess();
            return report;
        } catch (Throwable unavailable) {
            if (!(unavailable instanceof NotBegunException) || unavailable.getCause() != null) {
                callOutage.onFailure(unavailable, context.time().nanos());
            }
            return now -> dispatcher.onCallEnded(call, Outcome.UNAVAILABLE, now);
        }
    }

    private LongConsumer readAndHandle(Call call) throws Exception {
        LogEntry entry = call.entry();
        invoker.progress.requireNotPaused(invoker.name.name());
        int failures = call.attempt() - 1;
        if (dispatcher.crashLimit.isExceeded(failures, call.crashes())) {
            return finish(
                    call, moveToDeadLetters(entry, failures + call.crashes(), CrashLimit.toFailure(call.crashes())));
        }
        invoker.refreshTypesFor(entry);
        ReceivedMessage<T> message;
        try {
            message = invoker.read(entry, clockOf(entry), call.attempt(), null);
            if (message != null) {
                handler.key(message);
            }
        } catch (Throwable unreadable) {
            Duration pause = invoker.pauseAfterUnreadable(entry, unreadable);
            return pause == null
                    ? finish(call, moveToDeadLetters(entry, 0, unreadable))
                    : now -> dispatcher.onUnreadable(call, pause, now);
        }
        return finish(call, message == null ? skip(entry) : handle(entry, message));
    }

    private LongConsumer finish(Call call, Outcome outcome) {
        if (outcome == Outcome.DONE) {
            invoker.deleteRedeliveredDeadLetter(call.entry());
        }
        return now -> dispatcher.onCallEnded(call, outcome, now);
    }

    /**
     * Deletes a delivery that another version of the listener has created for a type that this one does not declare.
     */
    private Outcome skip(LogEntry entry) throws Exception {
        Duration timeout = invoker.subscriber.options().timeout();
        return deliveries.handle(invoker.name, entry, timeout, () -> {}) ? Outcome.DONE : Outcome.LOST;
    }

    /**
     * Makes one attempt to handle a message. Throws an exception if no transaction can be started, or if a dead letter
     * cannot be stored.
     */
    private Outcome handle(LogEntry entry, ReceivedMessage<T> message) throws Exception {
        long startNanos = context.time().nanos();
        AtomicBoolean isBeginningTransaction = new AtomicBoolean();
        HandlerInvocation invocation = invoker.toInvocation(entry, () -> {
            isBeginningTransaction.set(false);
            invoker.call(message);
        });
        try {
            boolean wasClaimed = invoker.callInContext(message, () -> {
                isBeginningTransaction.set(true);
                return deliveries.handle(
                        invoker.name, entry, invoker.subscriber.options().timeout(), invocation);
            });
            if (!wasClaimed) {
                context.observers().tell(observer -> observer.dropped(DropReason.DUPLICATE));
                return Outcome.LOST;
            }
        } catch (Exception | Error failure) {
            if (isBeginningTransaction.get()) {
                throw failure;
            }
            return invoker.reportFailure(entry, message.attempt(), startNanos, failure)
                    ? Outcome.FAILED
                    : moveToDeadLetters(withKey(entry, message), message.attempt(), failure);
        }
        invoker.reportHandled(entry, startNanos);
        return Outcome.DONE;
    }

    /** The key is only displayed, so a failure to add it must not prevent the dead letter. */
    private LogEntry withKey(LogEntry entry, ReceivedMessage<T> message) {
        try {
            String key = handler.key(message);
            return key == null ? entry : entry.withHeaders(MessageKeys.addTo(entry.headers(), key));
        } catch (RuntimeException failure) {
            log.debug("The dead letter of {} is stored without its key.", entry.id(), failure);
            return entry;
        }
    }

    private Outcome moveToDeadLetters(LogEntry entry, int attempts, Throwable cause) {
        DeadLetterStore store = context.store().deadLetters();
        return invoker.moveToDeadLetters(entry, attempts, cause, letter -> store.replaceDelivery(entry, letter))
                ? Outcome.DONE
                : Outcome.LOST;
    }

    @Override
    public SubscriberProgress progress() {
        ListenerName name = invoker.name;
        return stepper.take(now -> new SubscriberProgress(
                name.name(), name.topic(), dispatcher.waiting(), dispatcher.running(), dispatcher.highestAttempt()));
    }

    @Override
    public CompletableFuture<@Nullable Void> pause() {
        return stepper.take(now -> {
            dispatcher.stop(now);
            return finished;
        });
    }

    @Override
    public void resume() {
        stepper.act(now -> {
            dispatcher.resume();
            finished = new CompletableFuture<>();
        });
    }

    @Override
    public CompletableFuture<@Nullable Void> stop() {
        return pause().whenComplete((done, failure) -> stepper.close());
    }
}
