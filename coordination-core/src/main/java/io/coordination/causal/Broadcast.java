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
import io.coordination.work.internal.Headers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The causal broadcast protocol as run by a single process. A pure state machine: each step receives the current time,
 * and sends its effects to {@link BroadcastEffects}. Not thread-safe.
 *
 * <p>Each process retains all messages until every process has handled them, so it can retransmit a message after the
 * sender has died. Processes report their progress in {@link Digest} messages, and a joining process starts from a
 * {@link Cut}.
 */
final class Broadcast {

    final KnownProcesses processes;
    final DeliveryTracker deliveries;
    final MessageTransmitter transmitter;
    final CutRequestHandler cutRequests;
    private final BroadcastEffects effects;
    private final GapRepair gapRepair;
    private final DigestSender digests;
    private final AwaitedNodes awaitedNodes;
    private final StabilityTracker stability;
    private final IncomingMessageHandler incomingMessages;
    private final PublishWindow window;
    private final MembershipTracker membership;
    private final JoinProtocol joinProtocol;

    Broadcast(ProcessId self, MessageSettings settings, BroadcastEffects effects) {
        this.effects = effects;
        processes = new KnownProcesses(self);
        transmitter = new MessageTransmitter(processes, effects);
        gapRepair = new GapRepair(processes, settings, effects);
        digests = new DigestSender(processes, settings, effects);
        awaitedNodes = new AwaitedNodes(processes, settings, effects);
        stability = new StabilityTracker(processes, awaitedNodes, effects);
        deliveries = new DeliveryTracker(processes, effects, gapRepair, digests, stability);
        incomingMessages =
                new IncomingMessageHandler(processes, settings, effects, transmitter, gapRepair, digests, deliveries);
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
     * @param areAllRunning whether all of these instances are known to be running now
     * @param nodes the node ids of the other listed or registered instances
     */
    void start(boolean areAllRunning, Collection<String> nodes, long now) {
        nodes.forEach(node -> awaitedNodes.add(node, now));
        joinProtocol.start(areAllRunning ? Set.copyOf(nodes) : null, now);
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
        processes.remotes.values().forEach(remote -> effects.send(remote.process, new StopNotice.Stopped()));
    }

    void leave() {
        joinProtocol.leave();
    }

    // ---- publishing

    /**
     * Returns whether this process may publish. It must not publish while its restored state includes messages that it
     * has not received: other processes may lack those messages too, and would receive its later messages without them.
     */
    boolean isReadyToPublish() {
        return joinProtocol.isJoined() && processes.restoredAhead().isEmpty();
    }

    boolean canPublish(int bytes, long now) {
        boolean hasCapacity = window.hasCapacity(bytes, now);
        if (!hasCapacity && !awaitedNodes.isEmpty()) {
            awaitedNodes.clear();
            stability.updateAll();
            hasCapacity = window.hasCapacity(bytes, now);
        }
        if (!hasCapacity && reclaimCapacity(now)) {
            hasCapacity = window.hasCapacity(bytes, now);
        }
        if (!hasCapacity) {
            membership.scheduleEarlyCheck(now);
        }
        return hasCapacity && isReadyToPublish();
    }

    /**
     * Discards the messages retained for stopped processes before they delay a publisher. Returns whether it did so.
     */
    private boolean reclaimCapacity(long now) {
        boolean shouldEvict = processes.isRetainingForStoppedProcess() && window.isRetainingTooMuch();
        if (shouldEvict) {
            membership.evictStopped();
            onAwaitedProcessRemoved(now);
        }
        return shouldEvict;
    }

    /** Returns the other processes that a message would reach, or null while some of them may be unknown. */
    @Nullable
    List<ProcessId> findReceivers() {
        if (!joinProtocol.isJoined() || !awaitedNodes.isEmpty()) {
            return null;
        }
        List<ProcessId> receivers = new ArrayList<>();
        for (SenderLog log : processes.logs.values()) {
            RemoteProcess remote = processes.remotes.get(log.sender);
            // A process without a link to this one may still get its messages through relays
            if (remote == null ? log != processes.ownLog && !log.hasSentGoodbye : remote.linked || remote.isTracked()) {
                receivers.add(log.sender);
            }
        }
        return receivers;
    }

    boolean canPublishInHandler(int bytes) {
        return isReadyToPublish() && window.hasCapacityForHandler(bytes);
    }

    MessageId publish(String topic, Body payload, Headers headers, Guarantee guarantee, long now) {
        MessageId id = new MessageId(processes.self, processes.ownLog.known() + 1);
        Published message = new Published(id, deliveries.nextDependencies(), topic, payload, guarantee, headers);
        processes.ownLog.add(message);
        deliveries.advance(processes.self, now);
        processes.onNewMessage(now);
        transmitter.publish(message, now);
        return id;
    }

    // ---- links

    void onLinked(ProcessId process, long now) {
        RemoteProcess remoteProcess = remoteProcess(process, now);
        if (remoteProcess == null || remoteProcess.isStopped) {
            return;
        }
        remoteProcess.linked = true;
        if (!remoteProcess.isJoined()) {
            // The remote process may have joined since the last link, so it is treated as a participant until its next
            // digest arrives
            remoteProcess.phase = null;
        }
        processes.onLinksChanged();
        remoteProcess.waitedFor = true;
        remoteProcess.lastProgressAt = now;
        remoteProcess.lastReceivedAt = now;
        remoteProcess.isPushing = false;
        remoteProcess.nextPushAt = now;
        // Messages in flight are lost when a link breaks
        remoteProcess.lastPushed = remoteProcess.ownProgress().delivered();
        // The remote process may not know all senders yet
        stability.updateAll();
        digests.scheduleDigest(remoteProcess, now);
    }

    void onUnlinked(ProcessId process, long now) {
        RemoteProcess remoteProcess = processes.remotes.get(process);
        if (remoteProcess != null && remoteProcess.linked) {
            remoteProcess.linked = false;
            remoteProcess.unlinkedAt = now;
            membership.scheduleCheck(now);
            SenderLog log = processes.log(process);
            if (log != null) {
                gapRepair.checkForGaps(log, false, now);
            }
        }
    }

    /** Called when a process has stopped normally. Has no effect if it has announced that it is leaving. */
    void onStopped(ProcessId process, long now) {
        RemoteProcess remoteProcess = processes.remotes.get(process);
        if (remoteProcess != null && !remoteProcess.isStopped) {
            remoteProcess.isStopped = true;
            onUnlinked(process, now);
            onAwaitedProcessRemoved(now);
        }
    }

    /**
     * Schedules a digest, which informs publishers without a link to the departed process that they need not wait for
     * it.
     */
    private void onAwaitedProcessRemoved(long now) {
        membership.scheduleCheck(now);
        stability.updateAll();
        digests.sendSoon(now);
    }

    private @Nullable RemoteProcess remoteProcess(ProcessId process, long now) {
        processes.onRemoteChanged();
        RemoteProcess remoteProcess = processes.remotes.get(process);
        if (remoteProcess == null) {
            if (processes.getOrCreateLog(process) == null) {
                effects.reportDropped(DropReason.TOO_MANY_PROCESSES);
                return null;
            }
            remoteProcess = new RemoteProcess(process, processes.self, now);
            processes.remotes.put(process, remoteProcess);
        }
        return remoteProcess;
    }

    // ---- messages from other processes

    void onReceived(ProcessId from, List<SyncMessage> messages, long now) {
        RemoteProcess remoteProcess = processes.remotes.get(from);
        if (remoteProcess != null) {
            remoteProcess.lastReceivedAt = now;
        }
        for (SyncMessage message : messages) {
            onReceived(from, message, now);
        }
    }

    void onReceived(ProcessId from, StopNotice notice, long now) {
        RemoteProcess remoteProcess = processes.remotes.get(from);
        if (!(notice instanceof StopNotice.HandledByRunning handled)) {
            onStopped(from, now);
        } else if (remoteProcess != null && handled.to() == processes.self.incarnation()) {
            if (handled.number() > processes.ownLog.known()) {
                effects.reportDropped(DropReason.IMPOSSIBLE);
            } else {
                remoteProcess.handledByRunning = Math.max(remoteProcess.handledByRunning, handled.number());
                stability.update(processes.ownLog);
            }
        }
    }

    private void onReceived(ProcessId from, SyncMessage message, long now) {
        switch (message) {
            case Published published -> incomingMessages.receive(from, published, joinProtocol.isJoined(), now);
            case Digest digest -> onDigest(from, digest, now);
            case ResendRequest request -> gapRepair.respond(from, request);
            case Forgotten forgotten -> onForgotten(from, forgotten, now);
            case CutRequest request
            when remoteProcess(from, now) != null -> cutRequests.onRequest(from, request, phase(), now);
            case CutPart part when joinProtocol.receivePart(from, part, now) -> onJoined(now);
            default -> {}
        }
    }

    private void onDigest(ProcessId from, Digest digest, long now) {
        RemoteProcess remoteProcess = remoteProcess(from, now);
        if (remoteProcess == null || digest.to() != processes.self.incarnation() || remoteProcess.isOutdated(digest)) {
            return;
        }
        if (digest.phase() == Phase.LEAVING) {
            membership.evict(remoteProcess, Reason.GOODBYE);
            awaitedNodes.onLeave(from, digest, now);
            onAwaitedProcessRemoved(now);
            return;
        }
        if (digest.progress().stream()
                .anyMatch(reported ->
                        reported.process().equals(processes.self) && reported.delivered() > processes.ownLog.known())) {
            effects.reportDropped(DropReason.IMPOSSIBLE);
            return;
        }
        boolean wasJoined = remoteProcess.isJoined();
        List<Progress> advanced = remoteProcess.applyDigest(digest, now);
        if (!wasJoined || remoteProcess.hasLostLink) {
            processes.onLinksChanged();
        }
        if (remoteProcess.isJoined() && !wasJoined) {
            cutRequests.onJoined(from);
            membership.onReplaced(from);
            remoteProcess.lastPushed = remoteProcess.ownProgress().delivered();
        }
        if (remoteProcess.isJoined()) {
            awaitedNodes.onDigest(from, digest);
        } else if (remoteProcess.phase == Phase.RESYNCING) {
            // The process that supplies the remote process with a cut may have no link to this process. Without this
            // wait, the remote process could lack messages again after each cut
            awaitedNodes.add(from.nodeId(), now);
        }
        remoteProcess.departed.removeIf(process -> !remoteProcess.isWaitingFor(process));
        digest.progress().forEach(progress -> applyProgress(remoteProcess, progress, now));
        digests.forward(remoteProcess, advanced, now);
        transmitter.pushTo(remoteProcess, now);
        if (processes.logs.values().stream()
                .allMatch(log -> remoteProcess.progress(log.sender).handled() >= log.known())) {
            remoteProcess.behindSince = Alarm.NEVER;
        }
        stability.onRemoteProgress(remoteProcess);
        if (!reclaimCapacity(now) && window.isCongested()) {
            membership.scheduleEarlyCheck(now);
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
            effects.reportDropped(DropReason.TOO_MANY_PROCESSES);
            return;
        }
        if (sender.equals(from.process)) {
            log.advanceKnown(progress.known());
        }
        if (progress.known() > 0) {
            gapRepair.checkForGaps(log, false, now);
        }
        if (!processes.remotes.containsKey(sender)) {
            membership.scheduleCheck(now);
        }
    }

    /** Called when another process no longer retains messages that this process has requested. */
    private void onForgotten(ProcessId from, Forgotten forgotten, long now) {
        RemoteProcess remoteProcess = processes.remotes.get(from);
        SenderLog log = processes.log(forgotten.sender());
        if (log == null || log == processes.ownLog || remoteProcess == null || !joinProtocol.isJoined()) {
            return;
        }
        boolean isMissing = log.delivered() < forgotten.last() && log.next() == null;
        if (isMissing && gapRepair.isLost(log, remoteProcess, forgotten.last(), now)) {
            if (processes.restoredAhead().getOrDefault(log.sender, 0L) >= forgotten.last()) {
                membership.skipRestoredMessages();
                deliveries.advanceAll(now);
                stability.updateAll();
            } else {
                joinProtocol.resync(from, now);
            }
            digests.scheduleDigest(now);
        }
    }

    // ---- timers

    /**
     * Runs the timers that are due.
     *
     * @param isAlone whether the channel has searched for other processes and found none
     */
    void tick(boolean isAlone, long now) {
        if (awaitedNodes.tick(now)) {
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
            gapRepair.tick(now);
        }
        digests.tick(phase(), now);
        transmitter.pushToAll(now);
    }

    private void onJoined(long now) {
        effects.notifyObservers(MessageObserver::joined);
        if (joinProtocol.usesMemberList()) {
            awaitedNodes.awaitWorkers(now);
        }
        deliveries.advanceAll(now);
        processes.logs.values().forEach(log -> gapRepair.checkForGaps(log, true, now));
        digests.scheduleDigest(now);
        membership.scheduleCheck(now);
        stability.updateAll();
    }
}
