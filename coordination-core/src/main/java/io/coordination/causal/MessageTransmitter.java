package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Published;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which local messages are sent to which process, and relays the messages of other processes to processes that
 * have no link to the sender.
 */
record MessageTransmitter(KnownProcesses processes, BroadcastEffects effects) {

    private static final int BATCH_SIZE = 32;

    /** The delay before retrying a link that is full. */
    private static final long FULL_LINK_RETRY_NANOS = 2_000_000;

    void pushToAll(long now) {
        for (RemoteProcess remote : processes.remotes.values()) {
            pushTo(remote, now);
        }
    }

    /** Sends a new local message to all processes. A process that is missing earlier messages receives them first. */
    void publish(Published last, long now) {
        List<ProcessId> upToDate = new ArrayList<>(processes.remotes.size());
        for (RemoteProcess remote : processes.remotes.values()) {
            boolean isNextInSequence = remote.lastPushed == last.id().number() - 1;
            if (remote.linked
                    && remote.isJoined()
                    && !remote.isPushing
                    && isNextInSequence
                    && remote.nextPushAt <= now) {
                remote.lastPushed++;
                upToDate.add(remote.process);
            } else {
                pushTo(remote, now);
            }
        }
        if (!upToDate.isEmpty()) {
            effects.publish(upToDate, last);
        }
    }

    void pushTo(RemoteProcess remote, long now) {
        if (!remote.linked || !remote.isJoined() || remote.isPushing || remote.lastPushed >= processes.ownLog.known()) {
            return;
        }
        if (remote.nextPushAt > now) {
            effects.scheduleTick(remote.nextPushAt);
        } else {
            remote.isPushing = true;
            effects.push(remote.process);
        }
    }

    /** Returns the next local messages for another process, or an empty list if all have been sent. */
    List<Published> nextBatch(ProcessId target) {
        RemoteProcess remote = processes.remotes.get(target);
        if (remote == null) {
            return List.of();
        }
        remote.lastPushed = Math.max(remote.lastPushed, processes.ownLog.forgotten());
        List<Published> batch = new ArrayList<>();
        while (remote.linked && batch.size() < BATCH_SIZE) {
            Published message = processes.ownLog.get(remote.lastPushed + batch.size() + 1);
            if (message == null) {
                break;
            }
            batch.add(message);
        }
        remote.isPushing = !batch.isEmpty();
        return batch;
    }

    /** Records that the link has accepted the local messages up to {@code last}, and whether it is now full. */
    void onAccepted(ProcessId target, long last, boolean isFull, long now) {
        RemoteProcess remote = processes.remotes.get(target);
        if (remote != null) {
            remote.lastPushed = Math.max(remote.lastPushed, last);
            if (isFull) {
                remote.isPushing = false;
                pause(remote, now);
            }
        }
    }

    /** Records that the link was too full to accept the given local message. */
    void onRefused(ProcessId target, long number, long now) {
        RemoteProcess remote = processes.remotes.get(target);
        if (remote != null) {
            remote.lastPushed = Math.min(remote.lastPushed, number - 1);
            pause(remote, now);
        }
    }

    private void pause(RemoteProcess remote, long now) {
        remote.nextPushAt = now + FULL_LINK_RETRY_NANOS;
        effects.scheduleTick(remote.nextPushAt);
    }

    /**
     * Relays a message to the processes that have no link to its sender, unless a process with a lower id can relay it.
     */
    void relay(Published message) {
        ProcessId sender = message.id().sender();
        for (RemoteProcess target : processes.remotes.values()) {
            if (target.lacksLinkTo(sender) && isFirstRelay(sender, target)) {
                effects.send(target.process, message);
            }
        }
    }

    private boolean isFirstRelay(ProcessId sender, RemoteProcess target) {
        for (RemoteProcess other : processes.remotes.values()) {
            if (other.process.compareTo(processes.self) < 0
                    && other.linked
                    && other.isLinkedTo(sender)
                    && target.isLinkedTo(other.process)) {
                return false;
            }
        }
        return true;
    }
}
