package io.coordination.causal;

/**
 * Discards messages that all processes have handled, and confirms this process's messages. A message is discarded only
 * together with all its causal predecessors, so that other processes can start from that point.
 */
final class StabilityTracker {

    private final KnownProcesses processes;
    private final AwaitedNodes awaited;
    private final BroadcastEffects effects;

    /** See {@link KnownProcesses#allDigestsCoverAllSenders}. */
    private boolean mayForget;

    StabilityTracker(KnownProcesses processes, AwaitedNodes awaited, BroadcastEffects effects) {
        this.processes = processes;
        this.awaited = awaited;
        this.effects = effects;
    }

    /** Called when other processes have handled more messages or are no longer waited for. */
    void updateAll() {
        mayForget = processes.allDigestsCoverAllSenders();
        processes.logs.values().forEach(this::update);
    }

    void updateBy(RemoteProcess remote) {
        mayForget = mayForget ? processes.digestCoversAllSenders(remote) : processes.allDigestsCoverAllSenders();
        processes.logs.values().forEach(this::update);
    }

    /** Called when the first message of a sender has been delivered. */
    void onNewSender() {
        mayForget = mayForget && processes.allDigestsCoverAllSenders();
    }

    void update(SenderLog log) {
        long handled = processes.handledByAll(log);
        if (mayForget && awaited.isEmpty()) {
            log.forget(handled);
        }
        if (log == processes.ownLog) {
            effects.confirmed(Guarantee.HANDLED, processes.handledByRunning());
            effects.confirmed(Guarantee.DELIVERED, processes.deliveredByAll(log));
        }
    }
}
