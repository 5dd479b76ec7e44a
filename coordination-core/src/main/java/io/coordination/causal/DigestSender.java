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
 * Sends digests, which report this process's progress to the other processes: immediately if a sender is waiting for
 * one, soon after a change, and otherwise at increasing intervals in case a digest was lost.
 */
final class DigestSender {

    private static final long MIN_CHANGE_DELAY = 100_000_000;
    private static final long MIN_INTERVAL = 1_000_000_000;
    private static final long MAX_INTERVAL = 10 * MIN_INTERVAL;

    private final KnownProcesses processes;
    private final BroadcastEffects effects;

    private final int window;

    private long lastDigestNumber;
    private long nextBroadcastAt = Alarm.NEVER;

    DigestSender(KnownProcesses processes, MessageSettings settings, BroadcastEffects effects) {
        this.processes = processes;
        this.effects = effects;
        this.window = settings.window();
    }

    void sendSoon(long now) {
        if (nextBroadcastAt == Alarm.NEVER) {
            scheduleDigest(now + changeDelay());
        }
    }

    /**
     * The delay grows with the number of processes, because each process sends a digest to all others and each digest
     * lists them all.
     */
    private long changeDelay() {
        return Math.clamp(
                processes.remotes.size() * MIN_CHANGE_DELAY / 10, MIN_CHANGE_DELAY, RemoteProcess.STALL_TIMEOUT / 2);
    }

    void scheduleDigest(long nanos) {
        nextBroadcastAt = nanos;
        effects.scheduleTick(nanos);
    }

    void scheduleDigest(RemoteProcess remote, long nanos) {
        remote.nextDigestAt = Math.min(remote.nextDigestAt, nanos);
        effects.scheduleTick(remote.nextDigestAt);
    }

    /**
     * The sender may be waiting for capacity, so it gets a digest after each quarter of its window. The others need
     * one only to discard its messages.
     */
    void onHandled(SenderLog log, long now) {
        sendSoon(now);
        if (++log.unreportedCount >= window) {
            scheduleDigest(now);
        } else if (log.unreportedCount % (window / 4) == 0) {
            confirm(log.sender, now);
        }
    }

    /**
     * Sends a confirmation that a sender is waiting for. If the sender is not linked, the linked processes forward it.
     */
    void confirm(ProcessId sender, long now) {
        RemoteProcess remote = processes.remotes.get(sender);
        if (remote != null && remote.linked) {
            scheduleDigest(remote, now);
        } else if (!sender.equals(processes.self)) {
            scheduleDigest(now);
        }
    }

    /** Forwards the progress of {@code from} to the senders that are linked to this process but not to {@code from}. */
    void forward(RemoteProcess from, List<Progress> advanced, long now) {
        for (Progress progress : advanced) {
            if (progress.isLinked()) {
                continue;
            }
            RemoteProcess sender = processes.remotes.get(progress.process());
            SenderLog log = processes.log(progress.process());
            if (sender != null && log != null && sender != from && sender.linked) {
                boolean isAwaited = progress.handled() > 0 && progress.handled() <= log.lastAwaitingConfirmation;
                scheduleDigest(sender, isAwaited ? now : now + changeDelay());
            }
        }
    }

    void tick(Phase phase, long now) {
        boolean isBroadcastDue = nextBroadcastAt <= now;
        if (isBroadcastDue) {
            nextBroadcastAt = Alarm.NEVER;
            processes.logs.values().forEach(log -> log.unreportedCount = 0);
        }
        effects.scheduleTick(nextBroadcastAt);
        List<RemoteProcess> due = processes.remotes.values().stream()
                .filter(remote -> remote.linked && (isBroadcastDue || remote.nextDigestAt <= now))
                .toList();
        if (!due.isEmpty()) {
            boolean isBusy = processes.logs.values().stream().anyMatch(log -> log.handled() < log.delivered());
            for (RemoteProcess remote : due) {
                long backoff = Math.clamp(2 * remote.digestInterval, MIN_INTERVAL, MAX_INTERVAL);
                remote.digestInterval = isBusy
                        ? Math.max(RemoteProcess.STALL_TIMEOUT / 4, changeDelay())
                        : isBroadcastDue ? MIN_INTERVAL : backoff;
                remote.nextDigestAt = now + remote.digestInterval;
            }
            send(due, phase);
        }
        for (RemoteProcess remote : processes.remotes.values()) {
            effects.scheduleTick(remote.linked ? remote.nextDigestAt : Alarm.NEVER);
        }
    }

    void send(Collection<RemoteProcess> recipients, Phase phase) {
        boolean digestsCoverAllSenders = processes.isCoveredByAllDigests();
        boolean retainsForStopped = processes.isRetainingForStoppedProcess();
        for (RemoteProcess remote : recipients) {
            List<Progress> progress = new ArrayList<>();
            List<RemoteProcess> unlinkedProcesses = processes.findNotLinkedTo(remote);
            for (SenderLog log : processes.logs.values()) {
                progress.add(processes.progress(log, remote, unlinkedProcesses, digestsCoverAllSenders));
            }
            for (ProcessId process : remote.departed) {
                Long last = processes.lastMessageOfDeparted(process);
                if (last != null && progress.size() < SyncMessage.MAX_PROCESSES) {
                    progress.add(Progress.terminated(process, last));
                }
            }
            effects.send(remote.process, new Digest(remote.process.incarnation(), ++lastDigestNumber, phase, progress));
            if (retainsForStopped) {
                confirmHandledByRunning(remote.process, unlinkedProcesses);
            }
        }
    }

    private void confirmHandledByRunning(ProcessId sender, List<RemoteProcess> unlinkedProcesses) {
        SenderLog log = processes.log(sender);
        long handled = log == null ? 0 : log.handled();
        for (RemoteProcess remote : unlinkedProcesses) {
            if (!remote.isStopped) {
                handled = Math.min(handled, remote.progress(sender).handled());
            }
        }
        if (handled > 0) {
            effects.send(sender, new StopNotice.HandledByRunning(sender.incarnation(), handled));
        }
    }
}
