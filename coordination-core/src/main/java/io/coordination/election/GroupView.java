package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.election.ElectionMessage.LeaderReport;
import io.coordination.election.GroupSettings.Preference;
import io.coordination.lock.FencingToken;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * This process's view of a group's leader and of the linked processes, which it also sends to the other processes. An
 * earlier term never replaces a later one.
 */
final class GroupView {

    private static final long LEADER_HEARTBEAT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long FOLLOWER_HEARTBEAT_NANOS = Duration.ofSeconds(10).toNanos();

    /**
     * Leadership is handed over to a process with a higher priority only after this delay, because that process may
     * leave again soon.
     */
    private static final long SETTLE_TIME_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long MAX_AGE_MILLIS = Duration.ofDays(1).toMillis();

    private final String group;
    private final ProcessId self;
    private final GroupSettings settings;
    private final ElectionEffects effects;

    private @Nullable ProcessId leader;
    private long term;
    private long lastSeenAt;
    private long termFromStore;

    /** Reports from before this time do not prove that the leader is still alive. */
    private long lostAt = Long.MIN_VALUE;

    /** The leader that this process last reported to observers. */
    private @Nullable Leader reportedLeader;

    private long reportedSince;
    private long nextHeartbeatAt = Alarm.NEVER;
    private boolean mayBeAlone;
    private @Nullable ElectionResult lastResult;
    private final SortedMap<ProcessId, LinkedProcess> linked = new TreeMap<>();

    /**
     * A linked process. A null priority means that it is not a candidate. {@code since} is the time at which it first
     * announced its current priority.
     */
    private record LinkedProcess(@Nullable Integer priority, boolean canReachLeader, long since) {}

    GroupView(String group, ProcessId self, GroupSettings settings, ElectionEffects effects) {
        this.group = group;
        this.self = self;
        this.settings = settings;
        this.effects = effects;
    }

    // ---- Leader

    void start(boolean knowsAllMembers, long now) {
        mayBeAlone = knowsAllMembers;
        reportedSince = now;
        lastSeenAt = now;
        nextHeartbeatAt = now;
    }

    /** Returns the current leader, or null if there is none. */
    @Nullable
    ProcessId leader() {
        return leader != null && (leader.equals(self) || lastSeenAt > lostAt) ? leader : null;
    }

    /** Returns the term of the latest leader, or 0 if there has been none. */
    long term() {
        return term;
    }

    /**
     * Estimates when the lease of the latest leader ends. A process that knows of no leader assumes one at its start.
     */
    long previousLeaseEnd() {
        boolean hasResigned = leader == null && term > 0;
        return hasResigned ? Long.MIN_VALUE : lastSeenAt + settings.lease().toNanos();
    }

    GroupStatus status(Phase phase, long now) {
        return new GroupStatus(
                group, phase, settings, reportedLeader, Duration.ofNanos(now - reportedSince), lastResult);
    }

    void recordResult(ElectionResult result) {
        lastResult = result;
        effects.notifyObservers(observer -> observer.decided(group, result));
    }

    /**
     * Records that a process was the leader at the given time. Returns whether this is new information about a leader
     * that is still alive.
     */
    boolean update(ProcessId currentLeader, long leaderTerm, long seenAt, long now) {
        if (leaderTerm < term || leaderTerm == term && (leader == null || seenAt <= Math.max(lastSeenAt, lostAt))) {
            return false;
        }
        leader = currentLeader;
        term = leaderTerm;
        lastSeenAt = seenAt;
        reportLeader(now);
        return leader() != null;
    }

    /** A leader whose link was lost may be dead, so it counts only once it must have renewed its lease since. */
    boolean updateFromStore(ProcessId holder, long holderTerm, long now) {
        if (holderTerm <= term && holderTerm != termFromStore && now < previousLeaseEnd() + LEADER_HEARTBEAT_NANOS) {
            return false;
        }
        termFromStore = holderTerm;
        return update(holder, holderTerm, now, now);
    }

    boolean isLeaderOnlyInStore() {
        return leader != null && term == termFromStore && !linked.containsKey(leader);
    }

    /** Records that this process is the leader until {@link #recordTermEnd} is called. */
    void becomeLeader(long leaderTerm, long now) {
        leader = self;
        term = leaderTerm;
        lastSeenAt = now;
        nextHeartbeatAt = now;
        reportLeader(now);
    }

    /** Records that the given term and all earlier terms have ended. */
    void recordTermEnd(long leaderTerm, long now) {
        if (leaderTerm >= term) {
            term = leaderTerm;
            leader = null;
        }
        reportLeader(now);
    }

    long nextDeadline() {
        return Math.min(nextHeartbeatAt, leaderExpiresAt());
    }

    /** Returns the time at which the leader is considered gone unless a newer report arrives. */
    private long leaderExpiresAt() {
        return leader == null || leader.equals(self) || lastSeenAt <= lostAt
                ? Alarm.NEVER
                : lastSeenAt + Math.max(settings.lease().toNanos(), 3 * LEADER_HEARTBEAT_NANOS);
    }

    void tick(long now) {
        lostAt = leaderExpiresAt() <= now ? now : lostAt;
        reportLeader(now);
    }

    private void reportLeader(long now) {
        ProcessId leaderProcess = leader();
        Leader currentLeader = leaderProcess == null ? null : new Leader(leaderProcess, new FencingToken(term));
        if (!Objects.equals(reportedLeader, currentLeader)) {
            reportedLeader = currentLeader;
            reportedSince = now;
            effects.notifyObservers(observer -> observer.leader(group, currentLeader));
        }
    }

    // ---- Linked processes

    Set<ProcessId> linked() {
        return linked.keySet();
    }

    /**
     * Whether there are no links and none are expected. In that case, the first process to acquire the lease becomes
     * the leader.
     */
    boolean isAlone() {
        return mayBeAlone && linked.isEmpty();
    }

    void link(ProcessId process, @Nullable Integer localPriority, long now) {
        linked.put(process, new LinkedProcess(null, true, now));
        if (process.equals(leader())) {
            broadcastReport(localPriority, now);
        } else {
            sendReport(process, localPriority, now);
        }
    }

    /**
     * Removes a linked process and returns whether it was the leader. The leader is then considered gone, unless
     * another process has a newer report of it.
     */
    boolean unlink(ProcessId process, @Nullable Integer localPriority, long now) {
        linked.remove(process);
        if (!process.equals(leader())) {
            return false;
        }
        lostAt = now;
        reportLeader(now);
        broadcastReport(localPriority, now);
        return true;
    }

    /**
     * Processes another process's report of the current leader and of its own candidacy. Returns whether this is new
     * information about a leader that is still alive.
     */
    boolean update(ProcessId from, LeaderReport report, @Nullable Integer localPriority, long now) {
        linked.computeIfPresent(from, (key, previous) -> {
            long since = Objects.equals(previous.priority, report.priority()) ? previous.since : now;
            return new LinkedProcess(report.priority(), report.canReachLeader(), since);
        });
        ProcessId currentLeader = report.leader();
        long seenAt = now - Math.min(report.ageMillis(), MAX_AGE_MILLIS) * NANOS_PER_MILLI;
        if (currentLeader == null
                || currentLeader.equals(self)
                || self.equals(leader())
                || !update(currentLeader, report.term(), seenAt, now)) {
            return false;
        }
        if (from.equals(currentLeader)) {
            // Relay the report to processes that have no link to the leader
            linked.forEach((other, linkedProcess) -> {
                if (!linkedProcess.canReachLeader && !other.equals(from)) {
                    sendReport(other, localPriority, now);
                }
            });
        }
        return true;
    }

    /**
     * Returns the number of candidates that sort before this process, which is used to stagger the start of elections.
     */
    long countCandidatesBeforeSelf() {
        return linked.headMap(self).values().stream()
                .filter(entry -> entry.priority != null)
                .count();
    }

    /**
     * Returns the higher-priority process to which this leader should hand over, or null if this process remains the
     * leader.
     */
    @Nullable
    ProcessId preferredSuccessor(long now) {
        if (settings.preference() != Preference.PRIORITY || now - reportedSince < SETTLE_TIME_NANOS) {
            return null;
        }
        ProcessId best = null;
        int highest = settings.priority();
        for (var entry : linked.entrySet()) {
            Integer candidatePriority = entry.getValue().priority;
            if (candidatePriority != null
                    && candidatePriority > highest
                    && entry.getValue().since <= now - SETTLE_TIME_NANOS) {
                highest = candidatePriority;
                best = entry.getKey();
            }
        }
        return best;
    }

    /** Returns the process with the given node id, or null if it is not linked or is not a candidate. */
    @Nullable
    ProcessId findCandidate(String node) {
        return linked.entrySet().stream()
                .filter(entry -> entry.getKey().nodeId().equals(node) && entry.getValue().priority != null)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    void broadcast(ElectionMessage message) {
        linked.keySet().forEach(process -> effects.send(process, message));
    }

    /**
     * Sends a {@link LeaderReport} to a process.
     *
     * @param localPriority the priority of this process, or null if it is not a candidate
     */
    void sendReport(ProcessId to, @Nullable Integer localPriority, long now) {
        ProcessId currentLeader = leader();
        boolean canReachLeader =
                currentLeader != null && (currentLeader.equals(self) || linked.containsKey(currentLeader));
        long age = self.equals(leader) ? 0 : (now - lastSeenAt) / NANOS_PER_MILLI;
        effects.send(to, new LeaderReport(localPriority, canReachLeader, currentLeader, term, age));
    }

    void broadcastReport(@Nullable Integer localPriority, long now) {
        linked.keySet().forEach(process -> sendReport(process, localPriority, now));
    }

    void sendHeartbeatIfDue(@Nullable Integer localPriority, long now) {
        if (nextHeartbeatAt <= now) {
            broadcastReport(localPriority, now);
            nextHeartbeatAt = now + (self.equals(leader) ? LEADER_HEARTBEAT_NANOS : FOLLOWER_HEARTBEAT_NANOS);
        }
    }
}
