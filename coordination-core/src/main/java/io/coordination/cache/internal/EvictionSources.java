package io.coordination.cache.internal;

import io.coordination.ProcessId;
import io.coordination.cache.internal.CacheMessage.Notice;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the other processes, and decides when this one may have missed an eviction. A pure state machine. Times are in
 * nanoseconds.
 */
final class EvictionSources {

    /** How long a process may be silent. Also the time between two clears while a problem lasts. */
    static final long TIMEOUT = Duration.ofSeconds(5).toNanos();

    /** Below the timeout, so that a process notices its pause whenever the others have stopped waiting for it. */
    private static final long MAX_PAUSE = Duration.ofSeconds(4).toNanos();

    private static final int BACKOFF_FACTOR = 4;
    private static final int MAX_LOST_NODES = 1_024;

    private static final class Source {
        long sequence;
        long confirmed;
        long heardAt;
        boolean hasLeft;
        boolean hasOtherSettings;
        Evictions blocked = new Evictions();
    }

    private final long settings;
    private final Consumer<ClearReason> clear;
    private final Map<ProcessId, Source> sources = new LinkedHashMap<>();

    /** The registered, listed or linked instances that send no notices, and since when. */
    private final Map<String, Long> silentSince = new TreeMap<>();

    /** The instances that have disappeared without a shutdown. They may only be cut off, and still change data. */
    private final Set<String> lostNodes = new HashSet<>();

    private long discoveryFailsSince = Alarm.NEVER;
    private @Nullable Moment checkedAt;
    private @Nullable String problem;
    private boolean isInDoubt;
    private long doubtClearAt;
    private long lostClearAt;
    private long lostClearDelay;

    /** @param clear receives the decisions to clear all caches */
    EvictionSources(long settings, Consumer<ClearReason> clear) {
        this.settings = settings;
        this.clear = clear;
    }

    boolean knows(ProcessId process) {
        return sources.containsKey(process);
    }

    /** Returns whether the evictions of the notice are new. */
    boolean onNotice(Notice notice, long now) {
        Source source = sources.computeIfAbsent(notice.origin(), process -> new Source());
        if (notice.sequence() < source.sequence) {
            return false;
        }
        if (notice.previousSequence() > source.sequence) {
            clear.accept(ClearReason.MISSED_EVICTIONS);
        }
        boolean isNew = notice.sequence() > source.sequence;
        source.sequence = notice.sequence();
        source.heardAt = now;
        source.hasLeft = notice.isLast();
        source.blocked = notice.blocked();
        source.hasOtherSettings = notice.settings() != settings;
        silentSince.remove(notice.origin().nodeId());
        lostNodes.remove(notice.origin().nodeId());
        return isNew;
    }

    /** Returns the entries that the other processes are removing. */
    Evictions blocked() {
        Evictions all = new Evictions();
        sources.values().forEach(source -> all.addAll(source.blocked));
        return all;
    }

    void onConfirmation(ProcessId from, long sequence) {
        Source source = sources.get(from);
        if (source != null) {
            source.confirmed = Math.max(source.confirmed, sequence);
        }
    }

    /** Whether all processes have confirmed the notice, except those whose silence already causes clears. */
    boolean haveConfirmed(long sequence, long now) {
        return sources.values().stream().allMatch(source -> source.hasLeft || source.confirmed >= sequence)
                && silentSince.entrySet().stream()
                        .allMatch(silent -> now - silent.getValue() >= TIMEOUT || lostNodes.contains(silent.getKey()));
    }

    /** Whether an instance may be running whose confirmations are not awaited. */
    boolean mayOverlookInstance() {
        return isInDoubt
                || discoveryFailsSince != Alarm.NEVER
                || !Collections.disjoint(lostNodes, silentSince.keySet());
    }

    boolean areAllHeard() {
        return silentSince.isEmpty();
    }

    boolean isEmpty() {
        return sources.values().stream().allMatch(source -> source.hasLeft);
    }

    /** @param isComplete false if there may be further instances, because the store does not answer */
    void onMembers(Collection<String> nodes, boolean isComplete, long now) {
        discoveryFailsSince = isComplete ? Alarm.NEVER : Math.min(discoveryFailsSince, now);
        Set<String> silent = new HashSet<>(nodes);
        sources.keySet().forEach(process -> silent.remove(process.nodeId()));
        for (String node : List.copyOf(silentSince.keySet())) {
            if (!silent.contains(node)) {
                silentSince.remove(node);
                onLost(node, now);
            }
        }
        silent.forEach(node -> silentSince.putIfAbsent(node, now));
    }

    /** Must be called once a second. */
    void check(Moment moment) {
        long now = moment.nanos();
        if (checkedAt != null && moment.nanosSince(checkedAt) >= MAX_PAUSE) {
            clear.accept(ClearReason.PAUSED);
            sources.values().forEach(source -> source.heardAt = now);
        }
        checkedAt = moment;
        sources.forEach((process, source) -> {
            if (now - source.heardAt >= TIMEOUT && !source.hasLeft) {
                onLost(process.nodeId(), now);
            }
        });
        sources.values().removeIf(source -> now - source.heardAt >= TIMEOUT);
        if (!lostNodes.isEmpty() && now >= lostClearAt) {
            clear.accept(ClearReason.UNREACHABLE);
            scheduleLostClear(lostClearDelay, now);
        }
        problem = findProblem(now);
        isInDoubt |= problem != null;
        if (isInDoubt && now >= doubtClearAt) {
            clear.accept(ClearReason.UNREACHABLE);
            doubtClearAt = now + TIMEOUT;
            // One more clear follows the end of the problem
            isInDoubt = problem != null;
        }
    }

    /** Returns the time from which the next check will find a pause. */
    long pauseDeadline() {
        return checkedAt == null ? 0 : checkedAt.nanos() + MAX_PAUSE;
    }

    private void onLost(String node, long now) {
        if (!lostNodes.contains(node)) {
            clear.accept(ClearReason.INSTANCE_LOST);
        }
        if (lostNodes.size() < MAX_LOST_NODES) {
            lostNodes.add(node);
        }
        scheduleLostClear(TIMEOUT, now);
    }

    private void scheduleLostClear(long previousDelay, long now) {
        lostClearDelay = BACKOFF_FACTOR * previousDelay;
        lostClearAt = now + lostClearDelay;
    }

    /** Returns why the caches are cleared again and again, and what to do. Null if they are not. */
    @Nullable
    String problem() {
        return problem;
    }

    private @Nullable String findProblem(long now) {
        for (Map.Entry<String, Long> silent : silentSince.entrySet()) {
            if (now - silent.getValue() >= TIMEOUT) {
                return silent.getKey()
                        + " sends no evictions. Check that it runs, is reachable, and has the same coordination.caches.names.";
            }
        }
        for (Map.Entry<ProcessId, Source> source : sources.entrySet()) {
            if (source.getValue().hasOtherSettings) {
                return source.getKey().nodeId()
                        + " coordinates other caches. Give all instances the same coordination.caches.names.";
            }
        }
        return now - discoveryFailsSince >= TIMEOUT ? "New instances cannot be discovered. Check the store." : null;
    }
}
