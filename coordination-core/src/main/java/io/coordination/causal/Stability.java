package io.coordination.causal;

/**
 * Forgets messages that everybody has handled, and confirms own ones. A message is forgotten only together with all that happened
 * before it, so that other processes can begin there.
 */
final class Stability {

    private final KnownProcesses processes;
    private final AwaitedNodes awaited;
    private final Outlet outlet;

    /** See {@link KnownProcesses#allSpeakOfAll}. */
    private boolean mayForget;

    Stability(KnownProcesses processes, AwaitedNodes awaited, Outlet outlet) {
        this.processes = processes;
        this.awaited = awaited;
        this.outlet = outlet;
    }

    /** Others have handled more, or are not waited for any more. */
    void updateAll() {
        mayForget = processes.allSpeakOfAll();
        processes.logs.values().forEach(this::update);
    }

    void updateBy(RemoteProcess remote) {
        mayForget = mayForget ? processes.speaksOfAll(remote) : processes.allSpeakOfAll();
        processes.logs.values().forEach(this::update);
    }

    /** The first message of a sender was delivered. */
    void hasNewSender() {
        mayForget = mayForget && processes.allSpeakOfAll();
    }

    void update(SenderLog log) {
        long handled = processes.handledByAll(log);
        if (mayForget && awaited.isEmpty()) {
            log.forget(handled);
        }
        if (log == processes.own) {
            outlet.confirmed(Guarantee.HANDLED, processes.handledByRunning());
            outlet.confirmed(Guarantee.DELIVERED, processes.deliveredByAll(log));
        }
    }
}
