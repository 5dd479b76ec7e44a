package io.coordination.durable;

import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.VectorClock;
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

    private final ListenerInvoker<T> calls;
    private final OncePerApplication<T> handler;
    private final DurableContext context;
    private final Deliveries deliveries;
    private final Executor polls;
    private final Outage pollOutage;
    private final Outage callOutage;
    private final Stepper stepper;

    /** Accessed only within {@link Stepper} steps, which never run concurrently. */
    private final Dispatcher dispatcher;

    /** Accessed only within {@link Stepper} steps. */
    private CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();

    private volatile boolean isRegistered;

    SharedListener(ListenerInvoker<T> calls, OncePerApplication<T> handler, Executor polls) {
        this.calls = calls;
        this.handler = handler;
        this.context = calls.context;
        this.deliveries = context.store().deliveries();
        this.polls = polls;
        pollOutage = new Outage("The listener \"" + calls.name.name() + "\"");
        callOutage = new Outage("The transaction of the listener \"" + calls.name.name() + "\"");
        dispatcher = new Dispatcher(context.self().toString(), calls.subscriber.options());
        stepper = new Stepper(context.time(), context.scheduler(), this::settle);
    }

    @Override
    public ListenerInvoker<?> calls() {
        return calls;
    }

    @Override
    public void registered(Cursor instanceCursor, Cursor listenerCursor, Cursor head) {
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
        String name = calls.name.name();
        boolean hasNew = progress.find(name, "")
                .filter(cursor -> cursor.position() < progress.head())
                .isPresent();
        if (hasNew || progress.pendingOf(name).dueAt() <= progress.now()) {
            wake();
        }
    }

    /** Runs at the end of each step. Returns the time at which the next step is due. */
    private long settle(long now) {
        for (Call call = dispatcher.nextCall(now); call != null; call = dispatcher.nextCall(now)) {
            Call next = call;
            start(context.handlers(), () -> run(next), at -> dispatcher.ended(next, Outcome.UNAVAILABLE, at));
        }
        Poll poll = dispatcher.nextPoll(now);
        if (poll != null) {
            start(polls, () -> send(poll), dispatcher::pollFailed);
        }
        if (dispatcher.isFinished()) {
            CompletableFuture<@Nullable Void> completion = finished;
            stepper.afterwards(() -> completion.complete(null));
        }
        return dispatcher.due();
    }

    private void start(Executor executor, Runnable task, LongConsumer onRejected) {
        stepper.afterwards(() -> {
            try {
                executor.execute(task);
            } catch (RuntimeException | Error rejected) {
                callOutage.failed(rejected, context.time().nanos());
                stepper.act(onRejected);
            }
        });
    }

    private void send(Poll poll) {
        Poll.Result result;
        try {
            result = deliveries.exclusively(
                    calls.name, transaction -> KeyAssignment.execute(poll, transaction, this::keyOf));
            pollOutage.succeeded();
        } catch (RuntimeException | Error failure) {
            pollOutage.failed(failure, context.time().nanos());
            stepper.act(dispatcher::pollFailed);
            return;
        }
        stepper.act(now -> dispatcher.polled(result, now));
    }

    /**
     * Returns the stored key of a message, or null if the message is not for this listener. A message without a key is
     * assigned a unique key.
     */
    private @Nullable String keyOf(LogEntry entry) {
        if (!calls.accepts(entry)) {
            return null;
        }
        String key;
        try {
            key = handler.key(read(entry, 1));
        } catch (Throwable unreadable) {
            // Handling will fail in the same way, and turn the message into a dead letter
            key = null;
        }
        return deliveries.keyOf(calls.name, key == null ? "#" + entry.position() : "=" + key);
    }

    private ReceivedMessage<T> read(LogEntry entry, int attempt) throws Exception {
        MessageId id = entry.id();
        return calls.read(entry, VectorClock.empty().with(id.sender().toString(), id.number()), attempt, null);
    }

    private void run(Call call) {
        Outcome outcome = outcomeOf(call);
        stepper.act(now -> dispatcher.ended(call, outcome, now));
    }

    private Outcome outcomeOf(Call call) {
        try {
            Outcome outcome = handle(call.entry(), call.attempt());
            callOutage.succeeded();
            if (outcome == Outcome.DONE) {
                calls.deleteRedeliveredDeadLetter(call.entry());
            }
            return outcome;
        } catch (Throwable unavailable) {
            callOutage.failed(unavailable, context.time().nanos());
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
                    calls.name, entry.position(), calls.subscriber.options().timeout(), () -> {
                        wasCalled.set(true);
                        calls.call(message);
                    });
            if (!wasClaimed) {
                context.observers().tell(observer -> observer.dropped(DropReason.DUPLICATE));
                return Outcome.LOST;
            }
        } catch (Exception | Error failure) {
            if (!wasCalled.get()) {
                throw failure;
            }
            return calls.reportFailure(entry, attempt, startNanos, failure)
                    ? Outcome.FAILED
                    : moveToDeadLetters(entry, attempt, failure);
        }
        calls.reportHandled(entry, startNanos);
        return Outcome.DONE;
    }

    private Outcome moveToDeadLetters(LogEntry entry, int attempts, Throwable cause) {
        DeadLetterStore store = context.store().deadLetters();
        return calls.moveToDeadLetters(
                        entry, attempts, cause, letter -> store.replaceDelivery(entry.position(), letter))
                ? Outcome.DONE
                : Outcome.LOST;
    }

    @Override
    public SubscriberProgress progress() {
        return stepper.take(now -> new SubscriberProgress(
                calls.name.name(),
                calls.name.topic(),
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
