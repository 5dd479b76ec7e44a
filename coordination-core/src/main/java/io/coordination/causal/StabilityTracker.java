package io.coordination.causal;

/**
 * Discards messages that all processes have handled, and confirms this process's messages. A message is discarded only
 * together with all its causal predecessors, so that other processes can start from that point.
 */
final class StabilityTracker {

    private final KnownProcesses processes;
    private final AwaitedNodes awaitedNodes;
    private final BroadcastEffects effects;

    /** See {@link KnownProcesses#isCoveredByAllDigests}. */
    private boolean mayForget;

    StabilityTracker(KnownProcesses processes, AwaitedNodes awaitedNodes, BroadcastEffects effects) {
        this.processes = processes;
        this.awaitedNodes = awaitedNodes;
        this.effects = effects;
    }

    /** Called when other processes have handled more messages or are no longer waited for. */
    void updateAll() {
        mayForget = processes.isCoveredByAllDigests();
        processes.logs.values().forEach(this::update);
    }

    void onRemoteProgress(RemoteProcess remote) {
        mayForget = mayForget ? processes.isCoveredByDigest(remote) : processes.isCoveredByAllDigests();
        processes.logs.values().forEach(this::update);
    }

    /** Called when the first message of a sender has been delivered. */
    void onNewSender() {
        mayForget = mayForget && processes.isCoveredByAllDigests();
    }

    void update(SenderLog log) {
        long handled = processes.handledByAll(log);
        if (mayForget && awaitedNodes.isEmpty()) {
            log.forgetThrough(handled);
        }
        if (log == processes.ownLog) {
            effects.onConfirmed(Guarantee.HANDLED, processes.handledByRunning());
            effects.onConfirmed(Guarantee.DELIVERED, processes.deliveredByAll(log));
        }
    }
}
