package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver.DropReason;
import io.coordination.causal.MessageObserver.MemberLeft.Reason;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutRequest;
import io.coordination.causal.SyncMessage.Digest;
import io.coordination.causal.SyncMessage.Forgotten;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.causal.SyncMessage.ResendRequest;
import io.coordination.channel.Body;
import io.coordination.time.Alarm;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The causal broadcast protocol as run by a single process. A pure state machine: each step receives the current time,
 * and sends its effects to {@link BroadcastEffects}. Not thread-safe.
 *
 * <p>Each process retains all messages until every process has handled them, so it can retransmit a message after the
 * sender has died.
 */
final class Broadcast {

    final KnownProcesses processes;
    final DeliveryTracker deliveries;
    final MessageTransmitter transmissions;
    final CutRequestHandler cutRequests;
    private final BroadcastEffects effects;
    private final GapRepair repair;
    private final DigestSender digests;
    private final AwaitedNodes awaited;
    private final StabilityTracker stability;
    private final IncomingMessageHandler incomingMessages;
    private final PublishWindow window;
    private final MembershipTracker membership;
    private final JoinProtocol joinProtocol;

    Broadcast(ProcessId self, MessageSettings settings, BroadcastEffects effects) {
        this.effects = effects;
        processes = new KnownProcesses(self);
        transmissions = new MessageTransmitter(processes, effects);
        repair = new GapRepair(processes, settings, effects);
        digests = new DigestSender(processes, settings, effects);
        awaited = new AwaitedNodes(processes, settings, effects);
        stability = new StabilityTracker(processes, awaited, effects);
        deliveries = new DeliveryTracker(processes, effects, repair, digests, stability);
        incomingMessages =
                new IncomingMessageHandler(processes, settings, effects, transmissions, repair, digests, deliveries);
        window = new PublishWindow(processes, settings);
        membership = new MembershipTracker(processes, settings, effects);
        joinProtocol = new JoinProtocol(processes, effects, deliveries);
        cutRequests = new CutRequestHandler(processes, effects);
    }

    Phase phase() {
        return joinProtocol.phase();
    }

    /**
     * Starts joining. The caller must call {@link #tick} afterwards.
     *
     * @param areRunning whether all of these instances are known to be running now
     * @param nodes the node ids of the other listed or registered instances
     */
    void start(boolean areRunning, Collection<String> nodes, long now) {
        nodes.forEach(node -> awaited.add(node, now));
        joinProtocol.start(areRunning ? Set.copyOf(nodes) : null, now);
    }

    /** Notifies all other processes that they need not wait for this process. */
    void announceLeave() {
        digests.send(processes.remotes.values(), Phase.LEAVING);
    }

    /**
     * Notifies all other processes that they need not wait for this process, but must retain its messages for the next
     * process with its node id.
     */
    void announceStop() {
        digests.send(processes.remotes.values(), phase());
        processes.remotes.keySet().forEach(process -> effects.send(process, new StopNotice.Stopped()));
    }

    void leave() {
        joinProtocol.leave();
    }

    // ---- publishing

    /**
     * Returns whether this process may publish. It may not while its restored state includes messages that it has not
     * received: other processes may lack those messages too, and would receive its later messages without them.
     */
    boolean mayPublish() {
        return joinProtocol.isJoined() && processes.ahead().isEmpty();
    }

    boolean canPublish(int bytes, long now) {
        boolean hasCapacity = window.hasCapacity(bytes, now);
        if (!hasCapacity && !awaited.isEmpty()) {
            awaited.clear();
            stability.updateAll();
            hasCapacity = window.hasCapacity(bytes, now);
        }
        if (!hasCapacity && reclaimCapacity(now)) {
            hasCapacity = window.hasCapacity(bytes, now);
        }
        if (!hasCapacity) {
            membership.scheduleCapacityCheck(now);
        }
        return hasCapacity && mayPublish();
    }

    /**
     * Discards the messages retained for stopped processes before they delay a publisher. Returns whether it did so.
     */
    private boolean reclaimCapacity(long now) {
        boolean isNeeded = processes.isRetainingForStoppedProcess() && window.isRetainingTooMuch();
        if (isNeeded) {
            membership.dropStopped();
            onAwaitedProcessRemoved(now);
        }
        return isNeeded;
    }

    boolean canPublishInHandler(int bytes) {
        return mayPublish() && window.hasCapacityForHandler(bytes);
    }

    MessageId publish(String topic, Body payload, Guarantee guarantee, long now) {
        MessageId id = new MessageId(processes.self, processes.ownLog.known() + 1);
        Published message = new Published(id, deliveries.dependencies(), topic, payload, guarantee);
        processes.ownLog.add(message);
        deliveries.advance(processes.self, now);
        processes.onNewMessage(now);
        transmissions.publish(message, now);
        return id;
    }

    // ---- links

    void onLinked(ProcessId process, long now) {
        RemoteProcess remote = remote(process, now);
        if (remote == null || remote.isStopped) {
            return;
        }
        remote.linked = true;
        if (!remote.isJoined()) {
            // The remote process may have joined since the last link, so it is treated as a participant until its next
            // digest arrives
            remote.phase = null;
        }
        processes.onLinksChanged();
        remote.waitedFor = true;
        remote.lastProgressAt = now;
        remote.lastReceivedAt = now;
        remote.isPushing = false;
        remote.nextPushAt = now;
        // Messages in flight are lost when a link breaks
        remote.pushed = remote.progress(processes.self).delivered();
        // The remote process may not know all senders yet
        stability.updateAll();
        digests.sendBy(remote, now);
    }

    void onUnlinked(ProcessId process, long now) {
        RemoteProcess remote = processes.remotes.get(process);
        if (remote != null && remote.linked) {
            remote.linked = false;
            remote.unlinkedAt = now;
            membership.scheduleCheck(now);
            SenderLog log = processes.log(process);
            if (log != null) {
                repair.checkForGaps(log, false, now);
            }
        }
    }

    /** Called when a process has stopped normally. Has no effect if it has announced that it is leaving. */
    void onStopped(ProcessId process, long now) {
        RemoteProcess remote = processes.remotes.get(process);
        if (remote != null && !remote.isStopped) {
            remote.isStopped = true;
            onUnlinked(process, now);
            onAwaitedProcessRemoved(now);
        }
    }

    /** Publishers that have no link to a departed process learn from the next digest that they need not wait for it. */
    private void onAwaitedProcessRemoved(long now) {
        membership.scheduleCheck(now);
        stability.updateAll();
        digests.sendSoon(now);
    }

    private @Nullable RemoteProcess remote(ProcessId process, long now) {
        processes.onRemoteChanged();
        RemoteProcess remote = processes.remotes.get(process);
        if (remote == null) {
            if (processes.getOrCreateLog(process) == null) {
                effects.drop(DropReason.TOO_MANY_PROCESSES);
                return null;
            }
            remote = new RemoteProcess(process, now);
            processes.remotes.put(process, remote);
        }
        return remote;
    }

    // ---- messages from other processes

    void onReceived(ProcessId from, List<SyncMessage> messages, long now) {
        RemoteProcess remote = processes.remotes.get(from);
        if (remote != null) {
            remote.lastReceivedAt = now;
        }
        for (SyncMessage message : messages) {
            onReceived(from, message, now);
        }
    }

    void onReceived(ProcessId from, StopNotice notice, long now) {
        RemoteProcess remote = processes.remotes.get(from);
        if (!(notice instanceof StopNotice.HandledByRunning handled)) {
            onStopped(from, now);
        } else if (remote != null && handled.to() == processes.self.incarnation()) {
            if (handled.number() > processes.ownLog.known()) {
                effects.drop(DropReason.IMPOSSIBLE);
            } else {
                remote.handledByRunning = Math.max(remote.handledByRunning, handled.number());
                stability.update(processes.ownLog);
            }
        }
    }

    private void onReceived(ProcessId from, SyncMessage message, long now) {
        if (message instanceof Published published) {
            incomingMessages.receive(from, published, joinProtocol.isJoined(), now);
        } else if (message instanceof Digest digest) {
            onDigest(from, digest, now);
        } else if (message instanceof ResendRequest request) {
            repair.respond(from, request);
        } else if (message instanceof Forgotten forgotten) {
            onForgotten(from, forgotten, now);
        } else if (message instanceof CutRequest request && remote(from, now) != null) {
            cutRequests.onRequest(from, request, phase(), now);
        } else if (message instanceof CutPart part && joinProtocol.receivePart(from, part, now)) {
            onJoined(now);
        }
    }

    private void onDigest(ProcessId from, Digest digest, long now) {
        RemoteProcess remote = remote(from, now);
        if (remote == null || digest.to() != processes.self.incarnation() || remote.isOutdated(digest)) {
            return;
        }
        if (digest.phase() == Phase.LEAVING) {
            membership.leave(remote, Reason.GOODBYE);
            awaited.onLeave(from, digest, now);
            onAwaitedProcessRemoved(now);
            return;
        }
        if (digest.progress().stream()
                .anyMatch(reported ->
                        reported.process().equals(processes.self) && reported.delivered() > processes.ownLog.known())) {
            effects.drop(DropReason.IMPOSSIBLE);
            return;
        }
        boolean wasJoined = remote.isJoined();
        List<Progress> advanced = remote.applyDigest(digest, processes.self, now);
        if (!wasJoined || remote.hasLostLink) {
            processes.onLinksChanged();
        }
        if (remote.isJoined() && !wasJoined) {
            cutRequests.onJoined(from);
            membership.onReplaced(from);
            remote.pushed = remote.progress(processes.self).delivered();
        }
        if (remote.isJoined()) {
            awaited.onDigest(from, digest);
        } else if (remote.phase == Phase.RESYNCING) {
            // The process that supplies the remote process with a cut may have no link to this process. Without this
            // wait, the remote process could lack messages again after each cut
            awaited.add(from.nodeId(), now);
        }
        remote.departed.removeIf(process -> !remote.waitsFor(process));
        digest.progress().forEach(progress -> applyProgress(remote, progress, now));
        digests.forward(remote, advanced, now);
        transmissions.pushTo(remote, now);
        if (processes.logs.values().stream()
                .allMatch(log -> remote.progress(log.sender).handled() >= log.known())) {
            remote.behindSince = Alarm.NEVER;
        }
        stability.updateBy(remote);
        if (!reclaimCapacity(now) && window.isCongested()) {
            membership.scheduleCapacityCheck(now);
        }
    }

    /** Handles another process's report that a sender has published messages. */
    private void applyProgress(RemoteProcess from, Progress progress, long now) {
        ProcessId sender = progress.process();
        if (sender.equals(processes.self)) {
            return;
        }
        Long last = processes.lastMessageOfDeparted(sender);
        if (last != null && progress.known() <= last && !progress.isLinked()) {
            if (progress.presence() != Presence.TERMINATED && from.departed.add(sender)) {
                digests.sendSoon(now);
            }
            return;
        }
        SenderLog log = processes.getOrCreateLog(sender);
        if (log == null) {
            effects.drop(DropReason.TOO_MANY_PROCESSES);
            return;
        }
        if (sender.equals(from.process)) {
            log.advanceKnown(progress.known());
        }
        repair.checkForGaps(log, false, now);
        if (!processes.remotes.containsKey(sender)) {
            membership.scheduleCheck(now);
        }
    }

    /** Called when another process no longer retains messages that this process has requested. */
    private void onForgotten(ProcessId from, Forgotten forgotten, long now) {
        RemoteProcess remote = processes.remotes.get(from);
        SenderLog log = processes.log(forgotten.sender());
        if (log == null || log == processes.ownLog || remote == null || !joinProtocol.isJoined()) {
            return;
        }
        boolean isMissing = log.delivered() < forgotten.last() && log.next() == null;
        if (isMissing && repair.isLost(log, remote, forgotten.last(), now)) {
            if (processes.ahead().getOrDefault(log.sender, 0L) >= forgotten.last()) {
                membership.skipRestoredMessages();
                deliveries.advanceAll(now);
                stability.updateAll();
            } else {
                joinProtocol.resync(from, now);
            }
            digests.sendBy(now);
        }
    }

    // ---- timers

    /**
     * Runs the timers that are due.
     *
     * @param isAlone whether the channel has searched for other processes and found none
     */
    void tick(boolean isAlone, long now) {
        if (awaited.tick(now)) {
            stability.updateAll();
        }
        if (joinProtocol.tick(isAlone, now)) {
            onJoined(now);
        }
        if (membership.tick(joinProtocol.isJoined() && window.isFull(now), now)) {
            if (joinProtocol.isJoined()) {
                deliveries.advanceAll(now);
            }
            stability.updateAll();
        }
        cutRequests.tick(phase(), now);
        if (joinProtocol.isJoined()) {
            repair.tick(now);
        }
        digests.tick(phase(), now);
        transmissions.pushToAll(now);
    }

    private void onJoined(long now) {
        effects.notifyObservers(MessageObserver::joined);
        if (joinProtocol.isAmongListedNodes()) {
            awaited.addWorkers(now);
        }
        deliveries.advanceAll(now);
        processes.logs.values().forEach(log -> repair.checkForGaps(log, true, now));
        digests.sendBy(now);
        membership.scheduleCheck(now);
        stability.updateAll();
    }
}
