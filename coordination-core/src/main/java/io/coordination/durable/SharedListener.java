package io.coordination.durable;

import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.VectorClock;
import io.coordination.causal.internal.HandlerInvocation;
import io.coordination.durable.Dispatcher.Call;
import io.coordination.durable.Dispatcher.Outcome;
import io.coordination.runtime.Outage;
import io.coordination.runtime.Stepper;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A listener that runs once for the whole application. It drives a {@link Dispatcher}, and executes the polls and calls
 * that the dispatcher requests.
 */
final class SharedListener<T> implements LogListener {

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
        wake();
    }

    @Override
    public void wake() {
        if (isRegistered) {
            stepper.act(dispatcher::wake);
        }
    }

    @Override
    public void check(TopicProgress progress) {
        String name = invoker.name.name();
        boolean hasNewMessages = progress.find(name, "")
                .filter(cursor -> cursor.position() < progress.head())
                .isPresent();
        if (hasNewMessages || progress.pendingWorkOf(name).dueAt() <= progress.now()) {
            wake();
        }
    }

    /** Runs at the end of each step. Returns the time at which the next step is due. */
    private long dispatchPendingWork(long now) {
        for (Call call = dispatcher.nextCall(now); call != null; call = dispatcher.nextCall(now)) {
            Call next = call;
            submit(
                    context.handlerExecutor(),
                    () -> run(next),
                    rejectedAt -> dispatcher.onCallEnded(next, Outcome.UNAVAILABLE, rejectedAt));
        }
        Poll poll = dispatcher.nextPoll(now);
        if (poll != null) {
            submit(pollExecutor, () -> executePoll(poll), dispatcher::onPollFailed);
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

    private void executePoll(Poll poll) {
        Poll.Result result;
        try {
            result = deliveries.runExclusively(
                    invoker.name, transaction -> KeyAssignment.execute(poll, transaction, this::resolveKey));
            pollOutage.onSuccess();
        } catch (RuntimeException | Error failure) {
            pollOutage.onFailure(failure, context.time().nanos());
            stepper.act(dispatcher::onPollFailed);
            return;
        }
        stepper.act(now -> dispatcher.onPollCompleted(result, now));
    }

    /**
     * Returns the storage key of a message, or null if the message is not for this listener. A message without a key is
     * assigned a unique key.
     */
    private @Nullable String resolveKey(LogEntry entry) {
        if (!invoker.accepts(entry)) {
            return null;
        }
        String key;
        try {
            key = handler.key(read(entry, 1));
        } catch (Throwable unreadable) {
            // Handling will fail in the same way, and turn the message into a dead letter
            key = null;
        }
        return deliveries.toStorageKey(invoker.name, key == null ? "#" + entry.position() : "=" + key);
    }

    private ReceivedMessage<T> read(LogEntry entry, int attempt) throws Exception {
        MessageId id = entry.id();
        return invoker.read(entry, VectorClock.empty().with(id.sender().toString(), id.number()), attempt, null);
    }

    private void run(Call call) {
        Outcome outcome = executeCall(call);
        stepper.act(now -> dispatcher.onCallEnded(call, outcome, now));
    }

    private Outcome executeCall(Call call) {
        try {
            Outcome outcome = handle(call.entry(), call.attempt());
            callOutage.onSuccess();
            if (outcome == Outcome.DONE) {
                invoker.deleteRedeliveredDeadLetter(call.entry());
            }
            return outcome;
        } catch (Throwable unavailable) {
            callOutage.onFailure(unavailable, context.time().nanos());
            return Outcome.UNAVAILABLE;
        }
    }

    /**
     * Makes one attempt to handle a message. Throws an exception if no transaction can be started, or if a dead letter
     * cannot be stored.
     */
    private Outcome handle(LogEntry entry, int attempt) throws Exception {
        ReceivedMessage<T> message;
        try {
            message = read(entry, attempt);
            String unused = handler.key(message);
        } catch (Throwable unreadable) {
            return moveToDeadLetters(entry, 0, unreadable);
        }
        long startNanos = context.time().nanos();
        AtomicBoolean wasCalled = new AtomicBoolean();
        try {
            boolean wasClaimed = deliveries.handle(
                    invoker.name,
                    entry.position(),
                    invoker.subscriber.options().timeout(),
                    new HandlerInvocation(invoker.subscriber.handler(), () -> {
                        wasCalled.set(true);
                        invoker.call(message);
                    }));
            if (!wasClaimed) {
                context.observers().tell(observer -> observer.dropped(DropReason.DUPLICATE));
                return Outcome.LOST;
            }
        } catch (Exception | Error failure) {
            if (!wasCalled.get()) {
                throw failure;
            }
            return invoker.reportFailure(entry, attempt, startNanos, failure)
                    ? Outcome.FAILED
                    : moveToDeadLetters(entry, attempt, failure);
        }
        invoker.reportHandled(entry, startNanos);
        return Outcome.DONE;
    }

    private Outcome moveToDeadLetters(LogEntry entry, int attempts, Throwable cause) {
        DeadLetterStore store = context.store().deadLetters();
        return invoker.moveToDeadLetters(
                        entry, attempts, cause, letter -> store.replaceDelivery(entry.position(), letter))
                ? Outcome.DONE
                : Outcome.LOST;
    }

    @Override
    public SubscriberProgress progress() {
        return stepper.take(now -> new SubscriberProgress(
                invoker.name.name(),
                invoker.name.topic(),
                dispatcher.waiting(),
                dispatcher.running(),
                dispatcher.highestAttempt()));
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
