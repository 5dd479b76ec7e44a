package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.PublicationQueue.Publication;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Lane;
import io.coordination.runtime.Observers;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Executes the effects of a {@link Broadcast} in order, after the step that produced them. */
final class EffectRunner implements BroadcastEffects {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    final Broadcast broadcast;
    final PublicationQueue publications;
    final SubscriberQueues queues;

    /** When the next {@link Broadcast#tick} is due. */
    long nextTickAt = Alarm.NEVER;

    private final ProcessId self;
    private final @Nullable Channel channel;
    private final Stepper stepper;
    private final Observers<MessageObserver> observers;
    private final StateTransfers transfers;

    EffectRunner(
            ProcessId self,
            MessageSettings settings,
            @Nullable Channel channel,
            Executor workers,
            HandlerCall call,
            Stepper stepper) {
        this.stepper = stepper;
        this.observers = call.observers();
        this.self = self;
        this.channel = channel;
        broadcast = new Broadcast(self, settings, this);
        publications = new PublicationQueue(broadcast, settings);
        queues = new SubscriberQueues(workers, call, stepper, broadcast.deliveries::onHandled);
        transfers = new StateTransfers(self, call.payloads());
    }

    @Override
    public void scheduleTick(long nanos) {
        nextTickAt = Math.min(nextTickAt, nanos);
    }

    @Override
    public void send(ProcessId to, SyncMessage message) {
        stepper.afterwards(() -> sendNow(to, encode(message)));
    }

    @Override
    public void send(ProcessId to, StopNotice notice) {
        stepper.afterwards(() -> {
            if (channel != null) {
                channel.send(to.nodeId(), Lane.DATA, StopNotice.DESTINATION, notice.write());
            }
        });
    }

    @Override
    public void publish(List<ProcessId> to, Published message) {
        stepper.afterwards(() -> {
            Body body = encode(message);
            for (ProcessId process : to) {
                if (!sendNow(process, body)) {
                    stepper.act(now -> broadcast.transmitter.onRefused(
                            process, message.id().number(), now));
                }
            }
        });
    }

    /** Sends this process's messages until none are left or the link has no capacity. */
    @Override
    public void push(ProcessId to) {
        stepper.afterwards(() -> {
            List<Published> batch = stepper.take(now -> broadcast.transmitter.nextBatch(to));
            while (!batch.isEmpty()) {
                int sent = 0;
                while (sent < batch.size() && sendNow(to, encode(batch.get(sent)))) {
                    sent++;
                }
                long last = sent == 0 ? 0 : batch.get(sent - 1).id().number();
                boolean isFull = sent < batch.size();
                batch = stepper.take(now -> {
                    broadcast.transmitter.onAccepted(to, last, isFull, now);
                    return isFull ? List.of() : broadcast.transmitter.nextBatch(to);
                });
            }
        });
    }

    private Body encode(SyncMessage message) {
        if (!(message instanceof Published published) || published.headers().isEmpty()) {
            return SyncWriter.write(self, message);
        }
        try {
            return SyncWriter.write(self, published);
        } catch (IllegalArgumentException tooLong) {
            log.warn(
                    "The message {} is sent without its headers. With them and with its {} dependencies on other"
                            + " instances, it exceeds 64 KiB. Publish smaller payloads.",
                    published.id(),
                    published.dependencies().size());
            return SyncWriter.write(self, published.withHeaders(Headers.NONE));
        }
    }

    private boolean sendNow(ProcessId to, Body body) {
        return channel != null && channel.send(to.nodeId(), Lane.DATA, MessageReceiver.DESTINATION, body);
    }

    @Override
    public int deliver(UnhandledMessage message) {
        return queues.deliver(message);
    }

    @Override
    public void takeCut(ProcessId requester, long attempt, Cut cut) {
        Consumer<byte[]> onCutTaken =
                bytes -> stepper.act(now -> broadcast.cutRequests.onCutTaken(requester, attempt, bytes));
        List<SubscriberQueue> statefulQueues = queues.statefulQueues();
        if (statefulQueues.isEmpty()) {
            stepper.afterwards(() -> onCutTaken.accept(transfers.serialize(cut)));
        } else {
            transfers.takeSnapshots(statefulQueues, cut, onCutTaken);
        }
    }

    @Override
    public void restoreState(Map<String, byte[]> snapshots, Map<ProcessId, Long> included) {

        transfers.restoreSnapshots(queues.statefulQueues(), snapshots, included);
    }

    @Override
    public void addBarrier() {
        queues.addBarriers();
    }

    @Override
    public void onConfirmed(Guarantee guarantee, long number) {
        for (Publication publication : publications.removeConfirmed(guarantee, number)) {
            stepper.afterwards(() -> complete(publication));
        }
    }

    @Override
    public void onDeparted(ProcessId process) {
        queues.inboxes().forEach(inbox -> queues.runOnWorkerAfterStep(() -> inbox.forget(process)));
    }

    @Override
    public void notifyObservers(Consumer<MessageObserver> event) {
        stepper.afterwards(() -> observers.tell(event));
    }

    /** Must be called outside a step. User code that depends on the publication runs on another thread. */
    void complete(Publication publication) {
        if (publication.confirmed.getNumberOfDependents() == 0) {
            publication.confirmed.complete(publication.id());
        } else {
            queues.runOnWorker(() -> publication.confirmed.complete(publication.id()));
        }
    }
}
