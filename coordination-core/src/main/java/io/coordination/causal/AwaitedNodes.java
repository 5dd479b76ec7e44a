package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Progress;
import java.util.HashMap;
import java.util.Map;

/**
 * Nodes that may run, but do not count because this process has not heard that they take part. No message is forgotten while a
 * node is awaited. Each node is awaited for the patience at most, and no publisher waits for it.
 */
final class AwaitedNodes {

    /** No node id is empty. */
    private static final String ANY_WORKER = "";

    /** Twice the longest pause between the dials of a worker without links. */
    private static final long WORKERS_DIAL = 1_000_000_000;

    private final KnownProcesses processes;
    private final long patience;
    private final Outlet outlet;

    /** Nodes that are awaited until their own digest says that they take part, with the time at which the wait ends. */
    private final Map<String, Long> starting = new HashMap<>();

    /** The same for nodes that were reached only through a process that has left. Any new way to them ends the wait. */
    private final Map<String, Long> unreached = new HashMap<>();

    AwaitedNodes(KnownProcesses processes, MessageSettings settings, Outlet outlet) {
        this.processes = processes;
        this.patience = settings.patience().toNanos();
        this.outlet = outlet;
    }

    boolean isEmpty() {
        return starting.isEmpty() && unreached.isEmpty();
    }

    void add(String node, long now) {
        starting.putIfAbsent(node, now + patience);
        outlet.wakeBy(now + patience);
    }

    /** This process has begun among listed nodes. Workers are not listed, and may be about to dial it. */
    void addWorkers(long now) {
        starting.put(ANY_WORKER, now + WORKERS_DIAL);
        outlet.wakeBy(now + WORKERS_DIAL);
    }

    /** A process has said goodbye. It may have been the only one that kept messages for the processes in its last digest. */
    void left(ProcessId process, Digest last, long now) {
        SenderLog log = processes.log(process);
        if (log != null) {
            log.hasSaidGoodbye = true;
        }
        starting.remove(process.nodeId());
        unreached.remove(process.nodeId());
        for (Progress progress : last.progress()) {
            if (progress.isLinked() && isUnreached(progress.process())) {
                unreached.putIfAbsent(progress.process().nodeId(), now + patience);
                outlet.wakeBy(now + patience);
            }
        }
    }

    private boolean isUnreached(ProcessId process) {
        SenderLog log = processes.log(process);
        boolean hasLeft = log == null ? processes.lastOf(process) != null : log.hasSaidGoodbye;
        return !hasLeft
                && !process.equals(processes.self)
                && processes.remotes.values().stream()
                        .filter(RemoteProcess::counts)
                        .noneMatch(remote ->
                                remote.process.equals(process) || remote.linked && remote.isLinkedTo(process));
    }

    /** A process that takes part has sent a digest. */
    void heard(ProcessId process, Digest digest) {
        starting.remove(process.nodeId());
        if (!unreached.isEmpty()) {
            unreached.remove(process.nodeId());
            digest.progress().stream()
                    .filter(Progress::isLinked)
                    .forEach(linked -> unreached.remove(linked.process().nodeId()));
        }
    }

    /** Returns whether a wait has ended. */
    boolean tick(long now) {
        boolean hasExpired = expire(starting, now);
        return expire(unreached, now) || hasExpired;
    }

    private boolean expire(Map<String, Long> nodes, long now) {
        boolean hasExpired = nodes.values().removeIf(until -> until <= now);
        nodes.values().forEach(outlet::wakeBy);
        return hasExpired;
    }

    void clear() {
        starting.clear();
        unreached.clear();
    }
}
