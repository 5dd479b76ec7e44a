package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The processes known to this process: their messages, their progress, and which of them have left permanently. */
final class KnownProcesses {

    /** The number of departed processes that are remembered in order to recognize their late messages. */
    private static final int MAX_DEPARTED = 4_096;

    /**
     * The maximum total size of all names in bytes, so that a digest (a process's progress report) with all of them
     * fits into one message.
     */
    private static final int MAX_NAME_BYTES = 24 << 10;

    final ProcessId self;
    final SenderLog ownLog;
    final ProcessMap<SenderLog> logs = new ProcessMap<>();
    final ProcessMap<RemoteProcess> remotes = new ProcessMap<>();

    /** The number of the last message of each departed process. All processes have handled that message. */
    private final Map<ProcessId, Long> departed = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ProcessId, Long> eldest) {
            return size() > MAX_DEPARTED;
        }
    };

    private final Map<ProcessId, Long> restoredAhead = new TreeMap<>();
    private final Map<ProcessId, Long> deliveredAtLastSkip = new TreeMap<>();
    private int nameBytes;

    // Cached, because the sender of a message is looked up many times
    private @Nullable ProcessId lastSender;
    private @Nullable SenderLog lastLog;

    private boolean allRemotesBehind;
    private long linkChangeCount;

    KnownProcesses(ProcessId self) {
        this.self = self;
        this.ownLog = new SenderLog(self);
        addLog(ownLog);
    }

    private void addLog(SenderLog log) {
        logs.put(log.sender, log);
        lastSender = null;
    }

    /** Returns null if the sender is unknown. */
    // An equal but distinct id only causes another lookup
    @Nullable
    SenderLog log(ProcessId sender) {
        if (sender != lastSender) {
            lastSender = sender;
            lastLog = logs.get(sender);
        }
        return lastLog;
    }

    /**
     * Returns the sender's log, adding it if the sender is unknown. Returns null if there are too many senders. A
     * departed sender resumes after its last message.
     */
    @Nullable
    SenderLog getOrCreateLog(ProcessId sender) {
        SenderLog known = log(sender);
        if (known != null) {
            return known;
        }
        int bytes = 3 * sender.nodeId().length();
        if (logs.size() >= SyncMessage.MAX_PROCESSES || nameBytes + bytes > MAX_NAME_BYTES) {
            return null;
        }
        nameBytes += bytes;
        SenderLog log = new SenderLog(sender);
        Long last = departed.remove(sender);
        if (last != null) {
            log.skipThrough(last);
        }
        addLog(log);
        return log;
    }

    // ---- departed processes

    /**
     * Returns the number of a departed process's last message, or null if the process is not known to have departed.
     */
    @Nullable
    Long lastMessageOfDeparted(ProcessId sender) {
        return log(sender) != null ? null : departed.get(sender);
    }

    Map<ProcessId, Long> departed() {
        return new TreeMap<>(departed);
    }

    /**
     * Records a departure reported by other processes. Returns false if this process still has messages from that
     * sender to handle.
     */
    boolean recordDeparture(ProcessId sender, long last) {
        boolean isDeparted = !logs.containsKey(sender);
        if (isDeparted) {
            departed.merge(sender, last, Math::max);
        }
        return isDeparted;
    }

    /** Removes a sender that has left and whose messages all processes have handled. */
    void markDeparted(SenderLog log) {
        logs.remove(log.sender);
        lastSender = null;
        nameBytes -= 3 * log.sender.nodeId().length();
        departed.put(log.sender, log.delivered());
        logs.values().forEach(other -> other.removeFromClock(log.name));
        remotes.values().forEach(remote -> {
            remote.departed.add(log.sender);
            remote.forgotten.remove(log.sender);
        });
    }

    // ---- progress of this process

    /** Returns the number up to which all of the sender's messages were delivered locally. */
    long delivered(ProcessId sender) {
        SenderLog log = log(sender);
        return log != null ? log.delivered() : departed.getOrDefault(sender, 0L);
    }

    /**
     * Returns the number of the sender's last known message. The digests of other processes are consulted only if the
     * sender is not linked, because a linked sender reports its messages itself.
     */
    long known(SenderLog log) {
        long known = log.known();
        if (log != ownLog && !isLinked(log.sender)) {
            for (RemoteProcess remote : remotes.values()) {
                known = Math.max(known, remote.progress(log.sender).delivered());
            }
        }
        return known;
    }

    boolean isLinked(ProcessId process) {
        RemoteProcess remote = remotes.get(process);
        return remote != null && remote.linked;
    }

    /** Returns the payload bytes that were received from other processes and not yet handled. */
    long bufferedBytes() {
        long bytes = 0;
        for (SenderLog log : logs.values()) {
            bytes += log == ownLog ? 0 : log.unhandledBytes();
        }
        return bytes;
    }

    /**
     * Returns, for each sender, the last message that a process joining now does not need. The result is causally
     * closed: it covers every causal predecessor of those messages.
     */
    Map<ProcessId, Long> startingPoint() {
        boolean isAllRetained = logs.values().stream().allMatch(log -> log.discarded() == log.forgotten());
        Map<ProcessId, Long> startingPoint = collectNumbers(isAllRetained ? SenderLog::forgotten : SenderLog::handled);
        deliveredAtLastSkip.keySet().removeIf(sender -> !logs.containsKey(sender));
        deliveredAtLastSkip.forEach((sender, last) -> startingPoint.merge(sender, last, Math::max));
        return startingPoint;
    }

    /**
     * Records that this process has skipped messages. Processes that join later also skip the causal predecessors of
     * those messages.
     */
    void recordSkip() {
        deliveredAtLastSkip.putAll(collectNumbers(SenderLog::delivered));
    }

    /**
     * Records messages that the sender's skipped messages may have depended on, so that the clocks of its later
     * messages include them.
     */
    void includeDependencies(ProcessId sender, Map<ProcessId, Long> messages) {
        SenderLog log = log(sender);
        if (log != null) {
            messages.forEach((other, last) -> log.includeInClock(other.toString(), last));
        }
    }

    /** Records that subscribers have restored state that includes these messages. */
    void recordRestoredState(Map<ProcessId, Long> reached) {
        reached.forEach((sender, last) -> {
            if (getOrCreateLog(sender) != null) {
                restoredAhead.merge(sender, last, Math::max);
            }
        });
    }

    /**
     * Returns, for each sender, the last message that is included in restored subscriber state but has not been
     * delivered yet.
     */
    Map<ProcessId, Long> restoredAhead() {
        if (!restoredAhead.isEmpty()) {
            restoredAhead.entrySet().removeIf(entry -> {
                SenderLog log = log(entry.getKey());
                return log == null || log.delivered() >= entry.getValue();
            });
        }
        return restoredAhead;
    }

    /**
     * Returns, for each sender, the last message known to subscribers, either through delivery or through restored
     * state.
     */
    Map<ProcessId, Long> reached() {
        Map<ProcessId, Long> reached = collectNumbers(SenderLog::delivered);
        restoredAhead().forEach((sender, last) -> reached.merge(sender, last, Math::max));
        return reached;
    }

    long reached(ProcessId sender) {
        return Math.max(delivered(sender), restoredAhead.getOrDefault(sender, 0L));
    }

    private Map<ProcessId, Long> collectNumbers(ToLongFunction<SenderLog> number) {
        Map<ProcessId, Long> numbers = new TreeMap<>();
        logs.values().forEach(log -> numbers.put(log.sender, number.applyAsLong(log)));
        numbers.values().removeIf(entry -> entry == 0);
        return numbers;
    }

    // ---- progress of all processes

    /** Records that there is a new message for all processes to handle. */
    void onNewMessage(long now) {
        if (!allRemotesBehind) {
            allRemotesBehind = true;
            remotes.values().forEach(remote -> remote.behindSince = Math.min(remote.behindSince, now));
        }
    }

    /** Called when a process has linked or sent a digest. */
    void onRemoteChanged() {
        allRemotesBehind = false;
    }

    /** Called when a process has linked or joined, or has lost its link to another process. */
    void onLinksChanged() {
        linkChangeCount++;
    }

    /**
     * Whether every participating process has a link to this sender, so that its messages do not need to be relayed.
     */
    boolean isLinkedToAll(SenderLog log) {
        if (log.linkedToAllAt != linkChangeCount) {
            for (RemoteProcess receiver : remotes.values()) {
                if (receiver.lacksLinkTo(log.sender)) {
                    return false;
                }
            }
            log.linkedToAllAt = linkChangeCount;
        }
        return true;
    }

    /**
     * Whether the digest of every tracked process contains all senders. If a process does not know a sender, its later
     * messages would be discarded before that sender's causally earlier messages.
     */
    boolean isCoveredByAllDigests() {
        for (RemoteProcess remote : remotes.values()) {
            if (!isCoveredByDigest(remote)) {
                return false;
            }
        }
        return true;
    }

    boolean isCoveredByDigest(RemoteProcess remote) {
        if (!remote.isTracked()) {
            return true;
        }
        for (SenderLog log : logs.values()) {
            if (log.delivered() > 0 && !remote.digestContains(log.sender)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the processes without a link to {@code other}. This process reports their progress to {@code other}. */
    List<RemoteProcess> findNotLinkedTo(RemoteProcess other) {
        List<RemoteProcess> unlinked = new ArrayList<>();
        for (RemoteProcess remote : remotes.values()) {
            if (remote != other && remote.isTracked() && !remote.isLinkedTo(other.process)) {
                unlinked.add(remote);
            }
        }
        return unlinked;
    }

    /** Whether messages are retained for a process that has stopped. */
    boolean isRetainingForStoppedProcess() {
        for (RemoteProcess remote : remotes.values()) {
            if (remote.isStopped && remote.isTracked()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number up to which messages were delivered by every tracked process that has not stopped. */
    long deliveredByAll(SenderLog log) {
        long min = log.delivered();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.isConfirmationRequired()) {
                min = Math.min(min, remote.progress(log.sender).minDelivered());
            }
        }
        return min;
    }

    /** Returns the number up to which messages were handled by every tracked process. */
    long handledByAll(SenderLog log) {
        if (log.handled() == 0) {
            // Most processes of a cluster that is starting have published nothing
            return 0;
        }
        RemoteProcess slowest = log.slowest;
        if (log != ownLog
                && slowest != null
                && slowest.isTracked()
                && slowest.progress(log.sender).minHandled() <= log.forgotten()) {
            // Avoids scanning all processes for each message
            return log.forgotten();
        }
        long min = log.handled();
        for (RemoteProcess remote : remotes.values()) {
            long remoteProgress = remote.progress(log.sender).minHandled();
            if (remote.isTracked() && remoteProgress <= min) {
                min = remoteProgress;
                log.slowest = remote;
            }
        }
        return min;
    }

    /**
     * Returns the number up to which this process's messages were handled by every tracked process that has not
     * stopped.
     */
    long handledByRunning() {
        long min = ownLog.handled();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.isConfirmationRequired()) {
                min = Math.min(min, remote.lastConfirmed());
            }
        }
        return min;
    }

    /** Returns the number up to which this process's messages were handled locally and by all responsive processes. */
    long handledByResponsive(long now) {
        long min = ownLog.handled();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.isTracked() && remote.isResponsive(now)) {
                min = Math.min(min, remote.ownProgress().handled());
            }
        }
        return min;
    }

    /** Whether the guarantee is satisfied for this process's messages up to the given number. */
    boolean isSatisfied(Guarantee guarantee, long number) {
        return switch (guarantee) {
            case ACCEPTED -> true;
            case DELIVERED -> deliveredByAll(ownLog) >= number;
            case HANDLED -> handledByRunning() >= number;
        };
    }

    /** Returns the processes that have not confirmed handling this process's messages up to the given number. */
    List<ProcessId> unconfirmedProcesses(long number) {
        return remotes.values().stream()
                .filter(remote -> remote.isConfirmationRequired() && remote.lastConfirmed() < number)
                .map(remote -> remote.process)
                .toList();
    }

    /**
     * Returns the progress for one sender's messages, for the digest sent to a process.
     *
     * @param unlinked see {@link #findNotLinkedTo}
     * @param isCoveredByAllDigests if false, the digest confirms only the messages that all processes have handled
     */
    Progress progress(
            SenderLog log, RemoteProcess receiver, List<RemoteProcess> unlinked, boolean isCoveredByAllDigests) {
        long minDelivered = log.delivered();
        long minHandled = isCoveredByAllDigests ? log.handled() : log.forgotten();
        for (RemoteProcess remote : log.delivered() == 0 ? List.<RemoteProcess>of() : unlinked) {
            Progress remoteProgress = remote.progress(log.sender);
            minDelivered = remote.isStopped ? minDelivered : Math.min(minDelivered, remoteProgress.delivered());
            minHandled = isCoveredByAllDigests ? Math.min(minHandled, remoteProgress.handled()) : minHandled;
        }
        // The messages of departed senders count as handled, so causally earlier messages must count as handled too
        minHandled = Math.max(minHandled, log.forgotten());
        // Omit local messages that have not been pushed yet, or the receiver would request them
        long known = log == ownLog ? Math.max(receiver.lastPushed, ownLog.forgotten()) : log.known();
        Presence presence = isLinked(log.sender) ? Presence.LINKED : Presence.NOT_LINKED;
        return new Progress(log.sender, presence, known, log.delivered(), log.handled(), minDelivered, minHandled);
    }
}
