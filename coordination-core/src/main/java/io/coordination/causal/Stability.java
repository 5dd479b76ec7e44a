package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Forgets messages that everybody has handled, and confirms own ones. A message is forgotten only together with all that happened
 * before it, so that other processes can begin there.
 */
final class Stability {

    private final KnownProcesses processes;
    private final MessageSettings settings;
    private final Outlet outlet;

    /** See {@link KnownProcesses#allSpeakOfAll}. */
    private boolean mayForget;

    /** Listed nodes that have not taken part yet. Messages are kept for them. */
    private final Set<String> awaited = new HashSet<>();

    private long awaitedUntil;

    Stability(KnownProcesses processes, MessageSettings settings, Outlet outlet) {
        this.processes = processes;
        this.settings = settings;
        this.outlet = outlet;
    }

    void await(Collection<String> nodes, long now) {
        awaited.addAll(nodes);
        awaitedUntil = now + settings.patience().toNanos();
    }

    void tick(long now) {
        if (isAwaiting()) {
            outlet.wakeBy(awaitedUntil);
            if (awaitedUntil <= now) {
                stopAwaiting();
            }
        }
    }

    boolean isAwaiting() {
        return !awaited.isEmpty();
    }

    void hasBegun(ProcessId process) {
        awaited.remove(process.nodeId());
    }

    void stopAwaiting() {
        awaited.clear();
        updateAll();
    }

    /** Others have handled more, or are not waited for any more. */
    void updateAll() {
        mayForget = awaited.isEmpty() && processes.allSpeakOfAll();
        processes.logs.values().forEach(this::update);
    }

    void updateBy(RemoteProcess remote) {
        mayForget = mayForget ? processes.speaksOfAll(remote) : awaited.isEmpty() && processes.allSpeakOfAll();
        processes.logs.values().forEach(this::update);
    }

    /** The first message of a sender was delivered. */
    void hasNewSender() {
        mayForget = mayForget && processes.allSpeakOfAll();
    }

    void update(SenderLog log) {
        long handled = processes.handledByAll(log);
        if (mayForget) {
            log.forget(handled);
        }
        if (log == processes.own) {
            outlet.confirmed(Guarantee.HANDLED, handled);
            outlet.confirmed(Guarantee.DELIVERED, processes.deliveredByAll(log));
        }
    }
}
