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

/** The processes that this one knows of: their messages, how far each one is, and which have left for good. */
final class KnownProcesses {

    /** So many that have left are remembered, to recognize their late messages. */
    private static final int MOST_OVER = 4_096;

    /** Bytes of all names: a digest with all of them fits into one message. */
    private static final int LONGEST_NAMES = 24 << 10;

    final ProcessId self;
    final SenderLog own;
    final SortedMap<ProcessId, SenderLog> logs = new TreeMap<>();
    final SortedMap<ProcessId, RemoteProcess> remotes = new TreeMap<>();

    /** The same as {@link #logs}, for the look-ups of each message. */
    private final Map<ProcessId, SenderLog> logsByHash = new HashMap<>();

    /** The last message of each process that has left for good; everybody has handled it. */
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

    // One message has its sender looked up many times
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

    /** Null if the sender is unknown. */
    @SuppressWarnings("ReferenceEquality") // An equal id is only looked up again
    @Nullable
    SenderLog log(ProcessId sender) {
        if (sender != lastSender) {
            lastSender = sender;
            lastLog = logsByHash.get(sender);
        }
        return lastLog;
    }

    /** Adds an unknown sender. Null if there are too many. A sender that was over goes on after its last message. */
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

    // ---- processes that have left for good

    /** The last message of a process that has left for good; null if it is not known to have. */
    @Nullable
    Long lastOf(ProcessId sender) {
        return log(sender) != null ? null : over.get(sender);
    }

    Map<ProcessId, Long> over() {
        return new TreeMap<>(over);
    }

    /** Others say that a process is over. Returns false if this process still has messages of it to handle. */
    boolean isOver(ProcessId sender, long last) {
        boolean isOver = !logs.containsKey(sender);
        if (isOver) {
            over.merge(sender, last, Math::max);
        }
        return isOver;
    }

    /** The sender has left, and everybody has handled all its messages. */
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

    // ---- how far this process is

    /** All messages of this sender up to this one were delivered here. */
    long delivered(ProcessId sender) {
        SenderLog log = log(sender);
        return log != null ? log.delivered() : over.getOrDefault(sender, 0L);
    }

    /** The last message of a sender that exists. The digests of a linked sender say what it has sent here. */
    long known(SenderLog log) {
        long known = log.known();
        if (log != own && !isLinked(log)) {
            for (RemoteProcess remote : remotes.values()) {
                known = Math.max(known, remote.progress(log.sender).delivered());
            }
        }
        return known;
    }

    /** As for the sender, mostly without a look-up. */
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

    /** Bytes of the payloads of other processes that have come, and were not handled. */
    long bufferedBytes() {
        long bytes = 0;
        for (SenderLog log : logs.values()) {
            bytes += log == own ? 0 : log.unhandledBytes();
        }
        return bytes;
    }

    /** The last messages that a process need not be given that begins now. Closed: all that happened before them is included. */
    Map<ProcessId, Long> beginning() {
        boolean isAllKept = logs.values().stream().allMatch(log -> log.gone() == log.forgotten());
        Map<ProcessId, Long> beginning = numbers(isAllKept ? SenderLog::forgotten : SenderLog::handled);
        beforeSkipped.keySet().retainAll(logs.keySet());
        beforeSkipped.forEach((sender, last) -> beginning.merge(sender, last, Math::max));
        return beginning;
    }

    /** This process has skipped messages. Processes that begin later are not given those that happened before them either. */
    void hasSkipped() {
        beforeSkipped.putAll(numbers(SenderLog::delivered));
    }

    /** Skipped messages of the sender may have depended on these. The clocks of its later messages count them. */
    void mayKnow(ProcessId sender, Map<ProcessId, Long> messages) {
        SenderLog log = log(sender);
        if (log != null) {
            messages.forEach((other, last) -> log.include(other.toString(), last));
        }
    }

    /** Subscribers have taken over state that contains these messages. */
    void takeOver(Map<ProcessId, Long> reached) {
        reached.forEach((sender, last) -> {
            if (logOf(sender) != null) {
                ahead.merge(sender, last, Math::max);
            }
        });
    }

    /** The last messages that are part of the state of subscribers, and were not delivered yet. */
    Map<ProcessId, Long> ahead() {
        if (!ahead.isEmpty()) {
            ahead.entrySet().removeIf(each -> {
                SenderLog log = log(each.getKey());
                return log == null || log.delivered() >= each.getValue();
            });
        }
        return ahead;
    }

    /** The last messages that subscribers know of: delivered, or part of the state that they took over. */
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

    // ---- how far all are

    /** There is one more message for everybody to handle. */
    void hasNewMessage(long now) {
        if (!areAllBehind) {
            areAllBehind = true;
            remotes.values().forEach(remote -> remote.behindSince = Math.min(remote.behindSince, now));
        }
    }

    /** A process has linked, or sent a digest. */
    void hasChanged() {
        areAllBehind = false;
    }

    /** A process has linked or begun, or has lost a link to another one. */
    void mayLackLinks() {
        changes++;
    }

    /** Whether each process that takes part has a link to this sender, so that its messages need no relay. */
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
     * Whether the digest of each process that counts contains all senders. If one has not heard of a sender, its later messages
     * would be forgotten before those of that sender which happened before.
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

    /** Processes without a link to {@code other}: this process tells it how far they are. */
    List<RemoteProcess> unheardBy(RemoteProcess other) {
        List<RemoteProcess> unheard = new ArrayList<>();
        for (RemoteProcess remote : remotes.values()) {
            if (remote != other && remote.counts() && !remote.isLinkedTo(other.process)) {
                unheard.add(remote);
            }
        }
        return unheard;
    }

    /** Whether messages are kept for a process that has stopped. */
    boolean keepsForStopped() {
        for (RemoteProcess remote : remotes.values()) {
            if (remote.isStopped && remote.counts()) {
                return true;
            }
        }
        return false;
    }

    /** The messages up to this one were delivered by each process that counts and has not stopped. */
    long deliveredByAll(SenderLog log) {
        long least = log.delivered();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.confirms()) {
                least = Math.min(least, remote.progress(log.sender).deliveredAround());
            }
        }
        return least;
    }

    /** The messages up to this one were handled by everybody who counts. */
    long handledByAll(SenderLog log) {
        RemoteProcess slowest = log.slowest;
        if (log != own
                && slowest != null
                && slowest.counts()
                && slowest.progress(log.sender).handledAround() <= log.forgotten()) {
            // Saves a look at every process for each message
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

    /** Own messages up to this one were handled by each process that counts and has not stopped. */
    long handledByRunning() {
        long least = own.handled();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.confirms()) {
                least = Math.min(least, remote.confirmed(self));
            }
        }
        return least;
    }

    /** Own messages up to this one were handled here and by the processes that are awake. */
    long handledByAwake(long now) {
        long least = own.handled();
        for (RemoteProcess remote : remotes.values()) {
            if (remote.counts() && remote.isAwake(now)) {
                least = Math.min(least, remote.progress(self).handled());
            }
        }
        return least;
    }

    /** Whether the guarantee is true of own messages up to this one. */
    boolean isTrue(Guarantee guarantee, long number) {
        return switch (guarantee) {
            case ACCEPTED -> true;
            case DELIVERED -> deliveredByAll(own) >= number;
            case HANDLED -> handledByRunning() >= number;
        };
    }

    /** Processes that have not confirmed that they have handled own messages up to this one. */
    List<ProcessId> behind(long number) {
        return remotes.values().stream()
                .filter(remote -> remote.confirms() && remote.confirmed(self) < number)
                .map(remote -> remote.process)
                .toList();
    }

    /**
     * The progress with the messages of one sender, for the digest to a process.
     *
     * @param unheard see {@link #unheardBy}
     * @param allSpeakOfAll if false, the digest confirms only what everybody has handled
     */
    Progress progress(SenderLog log, RemoteProcess to, List<RemoteProcess> unheard, boolean allSpeakOfAll) {
        long deliveredAround = log.delivered();
        long handledAround = allSpeakOfAll ? log.handled() : log.forgotten();
        for (RemoteProcess remote : unheard) {
            Progress its = remote.progress(log.sender);
            deliveredAround = remote.isStopped ? deliveredAround : Math.min(deliveredAround, its.delivered());
            handledAround = allSpeakOfAll ? Math.min(handledAround, its.handled()) : handledAround;
        }
        // Senders that are over count as handled, so the messages before theirs have to as well
        handledAround = Math.max(handledAround, log.forgotten());
        // The receiver would ask for own messages that are still to be sent to it
        long known = log == own ? Math.max(to.pushed, own.forgotten()) : log.known();
        Presence presence = isLinked(log) ? Presence.LINKED : Presence.NOT_LINKED;
        return new Progress(
                log.sender, presence, known, log.delivered(), log.handled(), deliveredAround, handledAround);
    }
}
