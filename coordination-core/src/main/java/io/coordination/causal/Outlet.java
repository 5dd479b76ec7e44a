package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.SyncMessage.Published;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Takes the effects of a {@link Broadcast}. Messages leave this process after the step. */
interface Outlet {

    /** {@link Broadcast#tick} is to be called at this time, or before. */
    void wakeBy(long nanos);

    /** Sends a message that may be lost. */
    void send(ProcessId to, SyncMessage message);

    /** Sends a notice that may be lost, unless the receiver is of a release that cannot read it. */
    void send(ProcessId to, StopNotice notice);

    /** Sends a new own message. Calls {@link Transmissions#refused} for each link that has no room. */
    void publish(List<ProcessId> to, Published message);

    /** Sends own messages as {@link Transmissions#next} returns them, until there is none. */
    void push(ProcessId to);

    /**
     * Queues a message for the subscribers of this process.
     *
     * @return how many there are; {@link Deliveries#handled} is called for each one
     */
    int deliver(UnhandledMessage message);

    /** Asks subscribers for their state after all that was delivered so far, and calls {@link CutRequests#taken}. */
    void takeCut(ProcessId asker, long attempt, Cut cut);

    /**
     * Hands subscribers the state of others, after all that was delivered so far.
     *
     * @param snapshots by the names of subscribers
     * @param included the snapshots contain the messages up to these, which are delivered all the same
     */
    void takeOver(Map<String, byte[]> snapshots, Map<ProcessId, Long> included);

    /**
     * Subscribers handle the messages that come from now on after all earlier ones. They may depend on those by way of skipped
     * messages, which their clocks do not tell.
     */
    void barrier();

    /** The guarantee is true of own messages up to this one. */
    void confirmed(Guarantee guarantee, long number);

    /** A process has left for good, and everybody has handled all its messages. */
    void over(ProcessId process);

    void tell(Consumer<MessageObserver> news);

    default void drop(DropReason reason) {
        tell(observer -> observer.dropped(reason));
    }
}
