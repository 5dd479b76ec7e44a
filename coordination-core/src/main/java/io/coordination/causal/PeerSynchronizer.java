package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.PublicationQueue.Publication;
import io.coordination.causal.SyncMessage.CutRequest;
import io.coordination.causal.internal.MessageLog;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Observers;
import io.coordination.runtime.Stepper;
import io.coordination.runtime.internal.Futures;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link Broadcast} by running its steps (state changes under one lock) one at a time. An {@link EffectRunner}
 * carries out their effects.
 */
final class PeerSynchronizer implements CrossInstanceSynchronizer {

    /** The shutdown timeout for messages that need no confirmation, such as the final status report of a connection. */
    private static final Duration SHORT_SHUTDOWN_TIMEOUT = Duration.ofMillis(250);

    private final @Nullable Channel channel;
    private final @Nullable MessageLog log;
    private final Observers<MessageObserver> observers;
    private final RefusalFactory refusalFactory;
    private final PayloadSerializer serializer;
    private final Duration shutdownTimeout;
    private final Stepper stepper;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    // Accessed only within steps
    private final EffectRunner effects;
    private final Broadcast broadcast;
    private final PublicationQueue publications;
    private final SubscriberQueues queues;
    private boolean isStarted;

    PeerSynchronizer(SynchronizerBuilder builder) {
        channel = builder.channel;
        log = builder.log;
        observers = builder.allObservers();
        refusalFactory = new RefusalFactory(observers);
        serializer = new PayloadSerializer(builder.codec, refusalFactory, builder.messaging);
        shutdownTimeout = builder.shutdownTimeout;
        stepper = new Stepper(builder.timeSource, builder.scheduler, this::afterStep);
        HandlerCall handlerCall = new HandlerCall(
                serializer, builder.deadLetters, builder.keptDeadLetters, observers, builder.timeSource);
        effects = new EffectRunner(builder.self, builder.settings, channel, builder.workers(), handlerCall, stepper);
        broadcast = effects.broadcast;
        publications = effects.publications;
        queues = effects.queues;
        if (channel != null) {
            channel.receive(MessageReceiver.DESTINATION, new MessageReceiver(this::onReceived));
            channel.receive(MessageReceiver.HEADERS_SUPPORT, (sender, body) -> {});
            channel.receive(StopNotice.DESTINATION, (sender, body) -> onReceived(sender, StopNotice.read(body)));
            channel.watch(this::onMemberChanged);
        }
    }

    // ---- publishing

    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        return serializer.publish(topic, payload, options, SyncMessage.MAX_PAYLOAD_BYTES, this::send);
    }

    private CompletionStage<MessageId> send(String topic, Body body, PublishOptions options) {
        boolean isInHandler = HandlerCall.isHandling();
        Publication publication = stepper.take(now -> publications.offer(topic, body, options, isInHandler, now));
        if (publication.isDeferred) {
            return publication.confirmed;
        }
        await(publication, options);
        onPublished(publication);
        return publication.isConfirmed ? CompletableFuture.completedFuture(publication.id()) : publication.confirmed;
    }

    private void onPublished(Publication publication) {
        MessageId id = publication.id();
        observers.tell(observer -> observer.published(publication.topic, id, publication.payload.length()));
        if (publication.isDeferred && publication.isConfirmed) {
            effects.complete(publication);
        }
    }

    private void await(Publication publication, PublishOptions options) {
        try {
            if (publication.admitted != null) {
                publication.admitted.get();
            }
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
            if (stepper.take(now -> publications.withdraw(publication))) {
                String detail = "The thread was interrupted while waiting for capacity.";
                throw refusalFactory.create(publication.topic, Reason.NO_ROOM, detail, interrupted);
            }
        } catch (ExecutionException unexpected) {
            throw new IllegalStateException(unexpected);
        }
        Reason reason = publication.refused;
        if (reason != null) {
            throw refusalFactory.create(publication.topic, reason, refusalDetail(reason, options), null);
        }
    }

    private static String refusalDetail(Reason reason, PublishOptions options) {
        return switch (reason) {
            case CLOSED -> "This instance is shutting down.";
            case NOT_JOINED ->
                "This instance has not joined yet, or is catching up with the other instances; waited "
                        + LogText.of(options.waitAtMost()) + ". Publish again later.";
            default ->
                "Other instances have not handled this instance's earlier messages; waited "
                        + LogText.of(options.waitAtMost())
                        + ". See /actuator/coordination for the instances that are behind, and"
                        + " coordination.messages.window.";
        };
    }

    // ---- subscribers

    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        SubscriberQueue queue = stepper.take(now -> {
            if (isStarted && subscriber.transfer() != null) {
                throw new IllegalArgumentException("The subscriber \"" + subscriber.name()
                        + "\" takes over the state of other instances, so it must subscribe before the"
                        + " synchronizer starts.");
            }
            return queues.add(subscriber);
        });
        return () -> stepper.act(now -> queues.remove(queue, now));
    }

    @Override
    public MessagesStatus status() {
        return stepper.take(now -> new StatusReader(broadcast, queues).read(isStarted, now));
    }

    /**
     * Whether every running process has handled all of this process's messages. Stopped processes may be missing some.
     */
    boolean isHandledByRunning() {
        return stepper.take(
                now -> broadcast.processes.isSatisfied(Guarantee.HANDLED, broadcast.processes.ownLog.known()));
    }

    /** Returns the other processes that a message would reach, or null while some of them may be unknown. */
    @Nullable
    List<ProcessId> findReceivers() {
        return stepper.take(now -> isStarted ? broadcast.findReceivers() : null);
    }

    // ---- lifecycle

    @Override
    public void start() {
        List<Member> members = channel == null ? List.of() : channel.members();
        stepper.act(now -> {
            if (!isStarted && !isClosed.get()) {
                isStarted = true;
                members.stream()
                        .map(Member::linked)
                        .filter(Objects::nonNull)
                        .forEach(process -> broadcast.onLinked(process, now));
                broadcast.start(
                        channel == null || channel.discovers(),
                        members.stream().map(Member::node).toList(),
                        now);
            }
        });
    }

    @Override
    public CompletionStage<@Nullable Void> finish() {
        return stepper.take(now -> queues.finish());
    }

    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        Futures.await(finish().toCompletableFuture(), shutdownTimeout);
        List<Publication> unsent = stepper.take(now -> publications.close());
        stepper.act(now -> unsent.forEach(this::failDeferred));
        CompletableFuture<MessageId> delivered = stepper.take(now -> publications.whenAllDelivered());
        if (delivered != null) {
            awaitDelivery(delivered);
        }
        List<ProcessId> affected = stepper.take(now -> publications.findAffectedByShutdown());
        if (!affected.isEmpty() || unsent.stream().anyMatch(Publication::isPerishable)) {
            LoggingMessageObserver.log.warn(
                    "This instance is shutting down before {} have confirmed its last messages. Any of them that still runs may miss those messages.",
                    affected.isEmpty() ? "other instances" : "the instances " + affected);
            observers.tell(MessageObserver::leftEarly);
        }
        stepper.act(now -> {
            // With an inbox, this instance needs its unhandled messages after a restart
            if (queues.inboxes().isEmpty()) {
                broadcast.announceLeave();
            } else {
                broadcast.announceStop();
            }
            broadcast.leave();
            isStarted = false;
            queues.interruptAll();
            for (Publication publication : publications.removeExpired(Alarm.NEVER)) {
                fail(publication, "will not be confirmed: this instance is shutting down.");
            }
        });
        stepper.close();
    }

    /** The timeout for a process without a link counts from the loss of that link, because it may have been killed. */
    private void awaitDelivery(CompletableFuture<MessageId> delivered) {
        Duration remaining = shutdownTimeout;
        boolean isDone;
        do {
            isDone = Futures.await(delivered, Collections.min(List.of(remaining, SHORT_SHUTDOWN_TIMEOUT)));
            remaining = remaining.minus(SHORT_SHUTDOWN_TIMEOUT);
        } while (!isDone
                && remaining.isPositive()
                && stepper.take(now -> publications.isAwaitingDelivery(now - shutdownTimeout.toNanos())));
    }

    private void failDeferred(Publication deferred) {
        String detail = "This instance is shutting down, and has not joined since it started.";
        queues.runOnWorkerAfterStep(() -> deferred.confirmed.completeExceptionally(
                refusalFactory.create(deferred.topic, Reason.CLOSED, detail, null)));
    }

    // ---- steps

    private void onReceived(ProcessId from, List<SyncMessage> messages) {
        List<SyncMessage> admitted = withoutEarlyJoin(from, messages);
        stepper.act(now -> {
            if (isStarted) {
                broadcast.onReceived(from, admitted, now);
            }
        });
    }

    /** A process that has joined must get every durable message. It repeats its request until it is admitted. */
    private List<SyncMessage> withoutEarlyJoin(ProcessId from, List<SyncMessage> messages) {
        return log == null || messages.stream().noneMatch(CutRequest.class::isInstance) || log.admit(from)
                ? messages
                : messages.stream()
                        .filter(message -> !(message instanceof CutRequest))
                        .toList();
    }

    private void onReceived(ProcessId from, StopNotice notice) {
        stepper.act(now -> {
            if (isStarted) {
                broadcast.onReceived(from, notice, now);
            }
        });
    }

    private void onMemberChanged(MemberChange change) {
        ProcessId unlinked = change.unlinked();
        ProcessId linked = change.linked();
        // The process's stop notice or leave announcement may be lost
        ProcessId stopped = change.stopped();
        stepper.act(now -> {
            if (isStarted && unlinked != null) {
                broadcast.onUnlinked(unlinked, now);
            }
            if (isStarted && stopped != null) {
                broadcast.onStopped(stopped, now);
            }
            if (isStarted && linked != null) {
                broadcast.onLinked(linked, now);
            }
        });
    }

    /** Runs at the end of each step. Returns the time at which the next step is due. */
    private long afterStep(long now) {
        if (isStarted && effects.nextTickAt <= now) {
            effects.nextTickAt = Alarm.NEVER;
            broadcast.tick(channel != null && channel.isAlone(), now);
        }
        for (Publication deferred : publications.admit(now)) {
            stepper.afterwards(() -> onPublished(deferred));
        }
        for (Publication expired : publications.removeExpired(now)) {
            String problem = "was published, but not confirmed in time by "
                    + broadcast.processes.unconfirmedProcesses(expired.id().number())
                    + ". It will still be sent to them. If this happens often, their handlers are slow or the"
                    + " confirmation timeout is too short.";
            fail(expired, problem);
        }
        queues.tick(now);
        return Math.min(effects.nextTickAt, Math.min(publications.nextDeadline(), queues.nextDeadline()));
    }

    private void fail(Publication publication, String problem) {
        queues.runOnWorkerAfterStep(() ->
                publication.confirmed.completeExceptionally(new NotConfirmedException(publication.id(), problem)));
    }
}
