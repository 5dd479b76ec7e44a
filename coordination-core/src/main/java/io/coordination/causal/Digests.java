package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.time.Alarm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Reports this process's progress to the other processes: immediately if a sender is waiting for it, soon after a
 * change, and otherwise at increasing intervals in case a digest was lost.
 */
final class Digests {

    private static final long SOON = 100_000_000;
    private static final long SHORTEST_PAUSE = 1_000_000_000;
    private static final long LONGEST_PAUSE = 10 * SHORTEST_PAUSE;

    private final KnownProcesses processes;
    private final Outlet outlet;

    /**
     * The number of handled messages from one sender that triggers an immediate digest, because the sender may be
     * waiting for capacity.
     */
    private final int mostUntold;

    private long number;
    private long allAt = Alarm.NEVER;

    Digests(KnownProcesses processes, MessageSettings settings, Outlet outlet) {
        this.processes = processes;
        this.outlet = outlet;
        this.mostUntold = settings.window() / 4;
    }

    void sendSoon(long now) {
        if (allAt == Alarm.NEVER) {
            sendBy(now + soon());
        }
    }

    /**
     * The delay grows with the number of processes, because each process sends a digest to all others and each digest
     * lists them all.
     */
    private long soon() {
        return Math.max(SOON, Math.min(RemoteProcess.SILENCE / 2, processes.remotes.size() * SOON / 10));
    }

    void sendBy(long nanos) {
        allAt = nanos;
        outlet.wakeBy(nanos);
    }

    void sendBy(RemoteProcess remote, long nanos) {
        remote.digestAt = Math.min(remote.digestAt, nanos);
        outlet.wakeBy(remote.digestAt);
    }

    void handled(SenderLog log, long now) {
        if (++log.untold >= mostUntold) {
            sendBy(now);
        } else {
            sendSoon(now);
        }
    }

    /**
     * Sends a confirmation that a sender is waiting for. If the sender is not linked, the linked processes forward it.
     */
    void confirm(ProcessId sender, long now) {
        RemoteProcess remote = processes.remotes.get(sender);
        if (remote != null && remote.linked) {
            sendBy(remote, now);
        } else if (!sender.equals(processes.self)) {
            sendBy(now);
        }
    }

    /** Forwards the progress of {@code from} to the senders that are linked to this process but not to {@code from}. */
    void passOn(RemoteProcess from, List<Progress> further, long now) {
        for (Progress progress : further) {
            if (progress.isLinked()) {
                continue;
            }
            RemoteProcess sender = processes.remotes.get(progress.process());
            SenderLog log = processes.log(progress.process());
            if (sender != null && log != null && sender != from && sender.linked) {
                sendBy(sender, progress.handled() > 0 && progress.handled() <= log.urgent ? now : now + soon());
            }
        }
    }

    void tick(Phase phase, long now) {
        boolean all = allAt <= now;
        if (all) {
            allAt = Alarm.NEVER;
            processes.logs.values().forEach(log -> log.untold = 0);
        }
        outlet.wakeBy(allAt);
        List<RemoteProcess> due = processes.remotes.values().stream()
                .filter(remote -> remote.linked && (all || remote.digestAt <= now))
                .toList();
        if (!due.isEmpty()) {
            boolean isBusy = processes.logs.values().stream().anyMatch(log -> log.handled() < log.delivered());
            for (RemoteProcess remote : due) {
                long longer = Math.min(LONGEST_PAUSE, Math.max(SHORTEST_PAUSE, 2 * remote.digestPause));
                remote.digestPause =
                        isBusy ? Math.max(RemoteProcess.SILENCE / 4, soon()) : all ? SHORTEST_PAUSE : longer;
                remote.digestAt = now + remote.digestPause;
            }
            send(due, phase);
        }
        processes.remotes.values().forEach(remote -> outlet.wakeBy(remote.linked ? remote.digestAt : Alarm.NEVER));
    }

    void send(Collection<RemoteProcess> to, Phase phase) {
        boolean allSpeakOfAll = processes.allSpeakOfAll();
        boolean keepsForStopped = processes.keepsForStopped();
        for (RemoteProcess remote : to) {
            List<Progress> progress = new ArrayList<>();
            List<RemoteProcess> unheard = processes.unheardBy(remote);
            for (SenderLog log : processes.logs.values()) {
                progress.add(processes.progress(log, remote, unheard, allSpeakOfAll));
            }
            for (ProcessId process : remote.over) {
                Long last = processes.lastOf(process);
                if (last != null && progress.size() < SyncMessage.MOST_PROCESSES) {
                    progress.add(Progress.over(process, last));
                }
            }
            outlet.send(remote.process, new Digest(remote.process.incarnation(), ++number, phase, progress));
            if (keepsForStopped) {
                confirmForRunning(remote.process, unheard);
            }
        }
    }

    private void confirmForRunning(ProcessId sender, List<RemoteProcess> unheard) {
        SenderLog log = processes.log(sender);
        long handled = log == null ? 0 : log.handled();
        for (RemoteProcess remote : unheard) {
            if (!remote.isStopped) {
                handled = Math.min(handled, remote.progress(sender).handled());
            }
        }
        if (handled > 0) {
            outlet.send(sender, new StopNotice.HandledByRunning(sender.incarnation(), handled));
        }
    }
}
