package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Progress;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks instances that may be running but are not yet treated as participants, because this process has not learned
 * that they have joined. No message is discarded while an instance is awaited. Each instance is awaited for at most the
 * {@linkplain MessageSettings#patience() configured timeout}, and never blocks a publisher.
 */
final class AwaitedNodes {

    /** A placeholder for workers whose node ids are unknown. It cannot collide with a node id, which is never empty. */
    private static final String ANY_WORKER = "";

    /**
     * Twice the maximum interval between the connection attempts of a worker (a non-voting instance) that has no links.
     */
    private static final long WORKER_CONNECT_TIMEOUT = 1_000_000_000;

    private final KnownProcesses processes;
    private final long timeout;
    private final BroadcastEffects effects;

    /**
     * The instances that are awaited until their own {@link Digest} (progress report) shows that they have joined, with
     * the deadline of each wait.
     */
    private final Map<String, Long> starting = new HashMap<>();

    /**
     * The instances that were reachable only through a process that has left, with the deadline of each wait. Any new
     * route to them ends the wait.
     */
    private final Map<String, Long> unreachable = new HashMap<>();

    AwaitedNodes(KnownProcesses processes, MessageSettings settings, BroadcastEffects effects) {
        this.processes = processes;
        this.timeout = settings.patience().toNanos();
        this.effects = effects;
    }

    boolean isEmpty() {
        return starting.isEmpty() && unreachable.isEmpty();
    }

    void add(String node, long now) {
        starting.putIfAbsent(node, now + timeout);
        effects.scheduleTick(now + timeout);
    }

    /**
     * Called when this process has joined a cluster with a member list. Workers are not listed, and may be about to
     * connect.
     */
    void awaitWorkers(long now) {
        starting.put(ANY_WORKER, now + WORKER_CONNECT_TIMEOUT);
        effects.scheduleTick(now + WORKER_CONNECT_TIMEOUT);
    }

    /**
     * Called when a process has announced that it is leaving. It may have been the only process that retained messages
     * for the processes in its last digest.
     */
    void onLeave(ProcessId process, Digest lastDigest, long now) {
        SenderLog log = processes.log(process);
        if (log != null) {
            log.hasSentGoodbye = true;
        }
        starting.remove(process.nodeId());
        unreachable.remove(process.nodeId());
        for (Progress progress : lastDigest.progress()) {
            if (progress.isLinked() && isUnreachable(progress.process())) {
                unreachable.putIfAbsent(progress.process().nodeId(), now + timeout);
                effects.scheduleTick(now + timeout);
            }
        }
    }

    private boolean isUnreachable(ProcessId process) {
        SenderLog log = processes.log(process);
        boolean hasLeft = log == null ? processes.lastMessageOfDeparted(process) != null : log.hasSentGoodbye;
        return !hasLeft
                && !process.equals(processes.self)
                && processes.remotes.values().stream()
                        .filter(RemoteProcess::isTracked)
                        .noneMatch(remote ->
                                remote.process.equals(process) || remote.linked && remote.isLinkedTo(process));
    }

    /** Called when a joined process has sent a digest. */
    void onDigest(ProcessId process, Digest digest) {
        starting.remove(process.nodeId());
        if (!unreachable.isEmpty()) {
            unreachable.remove(process.nodeId());
            digest.progress().stream()
                    .filter(Progress::isLinked)
                    .forEach(linked -> unreachable.remove(linked.process().nodeId()));
        }
    }

    /** Removes the expired waits, and returns whether there were any. */
    boolean tick(long now) {
        boolean hasExpired = expire(starting, now);
        return expire(unreachable, now) || hasExpired;
    }

    private boolean expire(Map<String, Long> nodes, long now) {
        boolean hasExpired = nodes.values().removeIf(deadline -> deadline <= now);
        nodes.values().forEach(effects::scheduleTick);
        return hasExpired;
    }

    void clear() {
        starting.clear();
        unreachable.clear();
    }
}
