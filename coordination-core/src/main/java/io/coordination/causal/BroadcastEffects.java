package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.SyncMessage.Published;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Receives the effects of a {@link Broadcast}. Messages are sent after the current step. */
interface BroadcastEffects {

    /** Requests a call to {@link Broadcast#tick} no later than the given time. */
    void scheduleTick(long nanos);

    /** Sends a message that may be lost. */
    void send(ProcessId to, SyncMessage message);

    /** Sends a notice that may be lost, unless the receiver runs a release that cannot read it. */
    void send(ProcessId to, StopNotice notice);

    /** Sends a new message from this process. Calls {@link MessageTransmitter#onRefused} for each link that is full. */
    void publish(List<ProcessId> to, Published message);

    /** Sends this process's messages as {@link MessageTransmitter#nextBatch} returns them, until none is left. */
    void push(ProcessId to);

    /**
     * Queues a message for the subscribers of this process.
     *
     * @return the number of subscribers; {@link DeliveryTracker#onHandled} is called for each of them
     */
    int deliver(UnhandledMessage message);

    /**
     * Requests the subscribers' state after all messages delivered so far, and then calls
     * {@link CutRequestHandler#onCutTaken}.
     */
    void takeCut(ProcessId requester, long attempt, Cut cut);

    /**
     * Passes another process's state to the subscribers, after all messages delivered so far.
     *
     * @param snapshots the snapshots by subscriber name
     * @param included the last messages included in the snapshots; these messages are still delivered
     */
    void restoreState(Map<String, byte[]> snapshots, Map<ProcessId, Long> included);

    /**
     * Makes subscribers handle subsequent messages only after all earlier ones. A later message may depend on an
     * earlier one through a skipped message, and its vector clock does not show that dependency.
     */
    void addBarrier();

    /** Reports that the guarantee is satisfied for this process's messages up to the given number. */
    void onConfirmed(Guarantee guarantee, long number);

    /** Reports that a process has left permanently and that all processes have handled its messages. */
    void onDeparted(ProcessId process);

    void notifyObservers(Consumer<MessageObserver> event);

    default void reportDropped(DropReason reason) {
        notifyObservers(observer -> observer.dropped(reason));
    }
}
