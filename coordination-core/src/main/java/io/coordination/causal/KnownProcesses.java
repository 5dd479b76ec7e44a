package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Presence;
import io.coordination.causal.SyncMessage.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The processes known to this process: their messages, their progress, and which of them have left permanently. */
final class KnownProcesses {

    /** The number of departed processes that are remembered in order to recognize their late messages. */
    private static final int MOST_OVER = 4_096;

    /** The maximum total size of all names in bytes, so that a digest with all of them fits into one message. */
    private static final int LONGEST_NAMES = 24 << 10;

    final ProcessId self;
    final SenderLog own;
    final SortedMap<ProcessId, SenderLog> logs = new TreeMap<>();
    final SortedMap<ProcessId, RemoteProcess> remotes = new TreeMap<>();

    /** The same entries as {@link #logs}, for fast per-message lookups. */
    private final Map<ProcessId, SenderLog> logsByHash = new HashMap<>();

    /** The number of the last message of each departed process. All processes have handled it. */
    private final Map<ProcessId, Long> over = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ProcessId, Long> eldest) {
            return size() > MOST_OVER;
        }
    };

    private final Map<ProcessId, Long> ahead = new TreeMap<>();
    private final Map<ProcessId, Long> beforeSkipped = new TreeMap<>();
    private int nameBytes;

    // Cached, because the sender of a message is looked up many times
    private @Nullable ProcessId lastSender;
    private @Nullable SenderLog lastLog;

    private boolean areAllBehind;
    private long changes;

    KnownProcesses(ProcessId self) {
        this.self = self;
        this.own = new SenderLog(self);
        put(own);
    }

    private void put(SenderLog log) {
        logs.put(log.sender, log);
        logsByHash.put(log.sender, log);
        lastSender = null;
    }

    /** Returns null if the sender is unknown. */
    @SuppressWarnings("ReferenceEquality") // An equal but distinct id only causes another lookup
    @Nullable
    SenderLog log(ProcessId sender) {
        if (sender != lastSender) {
            lastSender = sender;
            lastLog = logsByHash.get(sender);
        }
        return lastLog;
    }

    /**
     * Returns the sender's log, adding it if the sender is unknown. Returns null if there are too many senders. A
     * departed sender resumes after its last message.
     */
    @Nullable
    SenderLog logOf(ProcessId sender) {
        SenderLog known = log(sender);
        if (known != null) {
            return known;
        }
        int bytes = 3 * sender.nodeId().length();
        if (logs.size() >= SyncMessage.MOST_PROCESSES || nameBytes + bytes > LONGEST_NAMES) {
            return null;
        }
        nameBytes += bytes;
        SenderLog log = new SenderLog(sender);
        Long last = over.remove(sender);
        if (last != null) {
            log.beginAfter(last);
        }
        put(log);
        return log;
    }

    // ---- departed processes

    /**
     * Returns the number of a departed process's last message, or null if the process is not known to have departed.
     */
    @Nullable
    Long lastOf(ProcessId sender) {
        return log(sender) != null ? null : over.get(sender);
    }

    Map<ProcessId, Long> over() {
        return new TreeMap<>(over);
    }

    /**
     * Records a departure reported by other processes. Returns false if this process still has messages from that
     * sender to handle.
     */
    boolean isOver(ProcessId sender, long last) {
        boolean isDeparted = !logs.containsKey(sender);
        if (isDeparted) {
            over.merge(sender, last, Math::max);
        }
        return isDeparted;
    }

    /** Removes a sender that has left and whose messages all processes have handled. */
    void end(SenderLog log) {
        logs.remove(log.sender);
        logsByHash.remove(log.sender);
        lastSender = null;
        nameBytes -= 3 * log.sender.nodeId().length();
        over.put(log.sender, log.delivered());
        logs.values().forEach(other -> other.without(log.name));
        remotes.values().forEach(remote -> {
            remote.over.add(log.sender);
            remote.forgotten.remove(log.sender);
        });
    }

    // ---- progress of this process

    /** Returns the number up to which all of the sender's messages were delivered locally. */
    long delivered(ProcessId sender) {
        SenderLog log = log(sender);
        return log != null ? log.delivered() : over.getOrDefault(sender, 0L);
    }

    /**
     * Returns the number of the sender's last known message. For a linked sender, its own digests report what it has
     * sent to this process.
     */
    long known(SenderLog log) {
        long known = log.known();
        if (log != own && !isLinked(log)) {
            for (RemoteProcess remote : remotes.values()) {
                known = Math.max(known, remote.progress(log.sender).delivered());
            }
        }
        return known;
    }

    /** Same as {@link #isLinked(ProcessId)} for the log's sender, but usually without a lookup. */
    private boolean isLinked(SenderLog log) {
        RemoteProcess remote = log.remote;
        if (remote == null || !remote.linked || !remote.waitedFor) {
            remote = remotes.get(log.sender);
            log.remote = remote;
        }
        return remote != null && remote.linked;
    }

    boolean isLinked(ProcessId process) {
        RemoteProcess remote = remotes.get(process);
        return remote != null && remote.linked;
    }

    /** Returns the payload bytes that were received from other processes and not yet handled. */
    long bufferedBytes() {
        long bytes = 0;
        for (SenderLog log : logs.values()) {
            bytes += log == own ? 0 : log.unhandledBytes();
        }
        return bytes;
    }

    /**
     * Returns, for each sender, the last message that a process joining now does not need. The result is causally
     * closed: it includes every message that happened before those messages.
     */
    Map<ProcessId, Long> beginning() {
        boolean isAllKept = logs.values().stream().allMatch(log -> log.gone() == log.forgotten());
        Map<ProcessId, Long> beginning = numbers(isAllKept ? SenderLog::forgotten : SenderLog::handled);
        beforeSkipped.keySet().retainAll(logs.keySet());
        beforeSkipped.forEach((sender, last) -> beginning.merge(sender, last, Math::max));
        return beginning;
    }

    /**
     * Records that this process has skipped messages. Processes that join later do not receive the messages that
     * happened before them either.
     */
    void hasSkipped() {
        beforeSkipped.putAll(numbers(SenderLog::delivered));
    }

    /**
     * Records messages that the sender's skipped messages may have depended on, so that the clocks of its later
     * messages include them.
     */
    void mayKnow(ProcessId sender, Map<ProcessId, Long> messages) {
        SenderLog log = log(sender);
        if (log != null) {
            messages.forEach((other, last) -> log.include(other.toString(), last));
        }
    }

    /** Records that subscribers have restored state that includes these messages. */
    void takeOver(Map<ProcessId, Long> reached) {
        reached.forEach((sender, last) -> {
            if (logOf(sender) != null) {
                ahead.merge(sender, last, Math::max);
            }
        });
    }

    /** Returns the last messages that are included in subscriber state but have not been delivered yet. */
    Map<ProcessId, Long> ahead() {
        if (!ahead.isEmpty()) {
            ahead.entrySet().removeIf(each -> {
                SenderLog log = log(each.getKey());
                return log == null || log.delivered() >= each.getValue();
            });
        }
        return ahead;
    }

    /** Returns the last messages known to subscribers, either through delivery or through restored state. */
    Map<ProcessId, Long> reached() {
        Map<ProcessId, Long> reached = numbers(SenderLog::delivered);
        ahead().forEach((sender, last) -> reached.merge(sender, last, Math::max));
        return reached;
    }

    long reached(ProcessId sender) {
        return Math.max(delivered(sender), ahead.getOrDefault(sender, 0L));
    }

    private Map<ProcessId, Long> numbers(ToLongFunction<SenderLog> number) {
        Map<ProcessId, Long> numbers = new TreeMap<>();
        logs.forEach((sender, log) -> numbers.put(sender, number.applyAsLong(log)));
        numbers.values().removeIf(each -> each == 0);
        return numbers;
    }

    // ---- progress of all processes

    /** Records that there is a new message for all processes to handle. */
    void hasNewMessage(long now) {
        if (!areAllBehind) {
            areAllBehind = true;
            remotes.values().forEach(remote -> remote.behindSince = Math.min(remote.behindSince, now));
        }
    }

    /** Called when a process has linked or sent a digest. */
    void hasChanged() {
        areAllBehind = false;
    }

    /** Called when a process has linked or joined, or has lost its link to another process. */
    void mayLackLinks() {
        changes++;
    }

    /**
     * Whether every participating process has a link to this sender, so that its messages do not need to be relayed.
     */
    boolean reachesAll(SenderLog log) {
        if (log.reachedAllAt != changes) {
            for (RemoteProcess to : remotes.values()) {
                if (to.lacksLinkTo(log.sender)) {
                    return false;
                }
            }
            log.reachedAllAt = changes;
        }
        return true;
    }

    /**
     * Whether the digest of every tracked process contains all senders. If a process does not know a sender, its later
     * messages would be discarded before that sender's causally earlier messages.
     */
    boolean allSpeakOfAll() {
        for (RemoteProcess remote : remotes.values()) {
            if (!speaksOfAll(remote)) {
                return false;
            }
        }
        return true;
    }

    boolean speaksOfAll(RemoteProcess remote) {
        if (!remote.counts()) {
            return true;
        }
        for (SenderLog log : logs.values()) {
            if (log.delivered() > 0 && !remote.speaksOf(log.sender)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the processes without a link to {@code other}. This process reports their progress to {@code other}. */
    List<RemoteProcess> unheardBy(RemoteProcess other) {
        List<RemoteProcess> unheard = new ArrayList<>();
        for (RemoteProcess remote : remotes.values()) {
            if (remote != other && remote.counts() && !remote.isLinkedTo(other.process)) {
                unheard.add(remote);
            }
        }
        return unheard;
    }

    /** Whether messages are retained for a process that has stopped. */
    boolean keepsForStopped() {
        for (RemoteProcess remote : remotes.values()) {
            if (remote.isStopped && remote.counts()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number up to which messages were delivered by every tracked process that has not stopped. */
    long deliveredByAll(SenderLog log) {
        long least = log.delivered();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.confirms()) {
                least = Math.min(least, remote.progress(log.sender).deliveredAround());
            }
        }
        return least;
    }

    /** Returns the number up to which messages were handled by every tracked process. */
    long handledByAll(SenderLog log) {
        RemoteProcess slowest = log.slowest;
        if (log != own
                && slowest != null
                && slowest.counts()
                && slowest.progress(log.sender).handledAround() <= log.forgotten()) {
            // Avoids scanning all processes for each message
            return log.forgotten();
        }
        long least = log.handled();
        for (RemoteProcess remote : remotes.values()) {
            long its = remote.progress(log.sender).handledAround();
            if (remote.counts() && its <= least) {
                least = its;
                log.slowest = remote;
            }
        }
        return least;
    }

    /**
     * Returns the number up to which this process's messages were handled by every tracked process that has not
     * stopped.
     */
    long handledByRunning() {
        long least = own.handled();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.confirms()) {
                least = Math.min(least, remote.confirmed(self));
            }
        }
        return least;
    }

    /** Returns the number up to which this process's messages were handled locally and by all responsive processes. */
    long handledByAwake(long now) {
        long least = own.handled();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.counts() && remote.isAwake(now)) {
                least = Math.min(least, remote.progress(self).handled());
            }
        }
        return least;
    }

    /** Whether the guarantee is satisfied for this process's messages up to the given number. */
    boolean isTrue(Guarantee guarantee, long number) {
        return switch (guarantee) {
            case ACCEPTED -> true;
            case DELIVERED -> deliveredByAll(own) >= number;
            case HANDLED -> handledByRunning() >= number;
        };
    }

    /** Returns the processes that have not confirmed handling this process's messages up to the given number. */
    List<ProcessId> behind(long number) {
        return remotes.values().stream()
                .filter(remote -> remote.confirms() && remote.confirmed(self) < number)
                .map(remote -> remote.process)
                .toList();
    }

    /**
     * Returns the progress for one sender's messages, for the digest sent to a process.
     *
     * @param unheard see {@link #unheardBy}
     * @param allSpeakOfAll if false, the digest confirms only the messages that all processes have handled
     */
    Progress progress(SenderLog log, RemoteProcess to, List<RemoteProcess> unheard, boolean allSpeakOfAll) {
        long deliveredAround = log.delivered();
        long handledAround = allSpeakOfAll ? log.handled() : log.forgotten();
        for (RemoteProcess remote : unheard) {
            Progress its = remote.progress(log.sender);
            deliveredAround = remote.isStopped ? deliveredAround : Math.min(deliveredAround, its.delivered());
            handledAround = allSpeakOfAll ? Math.min(handledAround, its.handled()) : handledAround;
        }
        // The messages of departed senders count as handled, so causally earlier messages must count as handled too
        handledAround = Math.max(handledAround, log.forgotten());
        // Omit local messages that have not been pushed yet, or the receiver would request them
        long known = log == own ? Math.max(to.pushed, own.forgotten()) : log.known();
        Presence presence = isLinked(log) ? Presence.LINKED : Presence.NOT_LINKED;
        return new Progress(
                log.sender, presence, known, log.delivered(), log.handled(), deliveredAround, handledAround);
    }
}
