package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.election.ElectionMessage.Standing;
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

    private static final long LEADER_BEAT = Duration.ofSeconds(1).toNanos();
    private static final long FOLLOWER_BEAT = Duration.ofSeconds(10).toNanos();

    /**
     * Leadership is handed over to a process with a higher priority only after this delay, because that process may
     * leave again soon.
     */
    private static final long SETTLES = Duration.ofSeconds(5).toNanos();

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long OLDEST_MILLIS = Duration.ofDays(1).toMillis();

    private final String group;
    private final ProcessId self;
    private final GroupSettings settings;
    private final ElectionOutlet outlet;

    private @Nullable ProcessId leader;
    private long term;
    private long heardAt;

    /** Reports from before this time do not prove that the leader is still alive. */
    private long lostAt = Long.MIN_VALUE;

    /** The leader that this process last reported to observers. */
    private @Nullable Leader shown;

    private long shownSince;
    private long beatAt = Alarm.NEVER;
    private boolean mayBeAlone;
    private @Nullable ElectionResult last;
    private final SortedMap<ProcessId, Linked> linked = new TreeMap<>();

    /**
     * A linked process. A null priority means that it is not a candidate. {@code since} is the time at which it first
     * announced its current priority.
     */
    private record Linked(@Nullable Integer priority, boolean seesLeader, long since) {}

    GroupView(String group, ProcessId self, GroupSettings settings, ElectionOutlet outlet) {
        this.group = group;
        this.self = self;
        this.settings = settings;
        this.outlet = outlet;
    }

    // ---- Leader

    void start(boolean knowsAll, long now) {
        mayBeAlone = knowsAll;
        shownSince = now;
        beatAt = now;
    }

    /** Returns the current leader, or null if there is none. */
    @Nullable
    ProcessId leader() {
        return leader != null && (leader.equals(self) || heardAt > lostAt) ? leader : null;
    }

    /** Returns the term of the latest leader, or 0 if there has been none. */
    long term() {
        return term;
    }

    GroupStatus status(Phase phase, long now) {
        return new GroupStatus(group, phase, settings, shown, Duration.ofNanos(now - shownSince), last);
    }

    void decided(ElectionResult result) {
        last = result;
        outlet.tell(observer -> observer.decided(group, result));
    }

    /**
     * Records that a process was the leader at the given time. Returns whether this is new information about a leader
     * that is still alive.
     */
    boolean hear(ProcessId leads, long leaderTerm, long at, long now) {
        if (leaderTerm < term || leaderTerm == term && (leader == null || at <= Math.max(heardAt, lostAt))) {
            return false;
        }
        leader = leads;
        term = leaderTerm;
        heardAt = at;
        show(now);
        return leader() != null;
    }

    /** Records that this process is the leader until {@link #ended} is called. */
    void lead(long leaderTerm, long now) {
        leader = self;
        term = leaderTerm;
        heardAt = now;
        beatAt = now;
        show(now);
    }

    /** Records that the given term and all earlier terms have ended. */
    void ended(long leaderTerm, long now) {
        if (leaderTerm >= term) {
            term = leaderTerm;
            leader = null;
        }
        show(now);
    }

    long due() {
        return Math.min(beatAt, goneAt());
    }

    /** Returns the time at which the leader is considered gone unless a newer report arrives. */
    private long goneAt() {
        return leader == null || leader.equals(self) || heardAt <= lostAt
                ? Alarm.NEVER
                : heardAt + Math.max(settings.lease().toNanos(), 3 * LEADER_BEAT);
    }

    void tick(long now) {
        lostAt = goneAt() <= now ? now : lostAt;
        show(now);
    }

    private void show(long now) {
        ProcessId present = leader();
        Leader leads = present == null ? null : new Leader(present, new FencingToken(term));
        if (!Objects.equals(shown, leads)) {
            shown = leads;
            shownSince = now;
            outlet.tell(observer -> observer.leader(group, leads));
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

    void link(ProcessId process, @Nullable Integer willing, long now) {
        linked.put(process, new Linked(null, true, now));
        if (process.equals(leader())) {
            tellAll(willing, now);
        } else {
            tell(process, willing, now);
        }
    }

    /**
     * Removes a linked process and returns whether it was the leader. The leader is then considered gone, unless
     * another process has a newer report of it.
     */
    boolean unlink(ProcessId process, @Nullable Integer willing, long now) {
        linked.remove(process);
        if (!process.equals(leader())) {
            return false;
        }
        lostAt = now;
        show(now);
        tellAll(willing, now);
        return true;
    }

    /**
     * Processes another process's report of the current leader and of its own candidacy. Returns whether this is new
     * information about a leader that is still alive.
     */
    boolean hear(ProcessId from, Standing standing, @Nullable Integer willing, long now) {
        linked.computeIfPresent(from, (same, before) -> {
            long since = Objects.equals(before.priority, standing.priority()) ? before.since : now;
            return new Linked(standing.priority(), standing.seesLeader(), since);
        });
        ProcessId leads = standing.leader();
        long at = now - Math.min(standing.age(), OLDEST_MILLIS) * NANOS_PER_MILLI;
        if (leads == null || leads.equals(self) || self.equals(leader()) || !hear(leads, standing.term(), at, now)) {
            return false;
        }
        if (from.equals(leads)) {
            // Relay the report to processes that have no link to the leader
            linked.forEach((other, known) -> {
                if (!known.seesLeader && !other.equals(from)) {
                    tell(other, willing, now);
                }
            });
        }
        return true;
    }

    /**
     * Returns the number of candidates that sort before this process, which is used to stagger the start of elections.
     */
    long wantingBeforeSelf() {
        return linked.headMap(self).values().stream()
                .filter(each -> each.priority != null)
                .count();
    }

    /**
     * Returns the higher-priority process to which this leader should hand over, or null if this process remains the
     * leader.
     */
    @Nullable
    ProcessId better(long now) {
        if (settings.preference() != Preference.PRIORITY || now - shownSince < SETTLES) {
            return null;
        }
        ProcessId best = null;
        int highest = settings.priority();
        for (var each : linked.entrySet()) {
            Integer candidatePriority = each.getValue().priority;
            if (candidatePriority != null && candidatePriority > highest && each.getValue().since <= now - SETTLES) {
                highest = candidatePriority;
                best = each.getKey();
            }
        }
        return best;
    }

    /** Returns the process with the given node id, or null if it is not linked or is not a candidate. */
    @Nullable
    ProcessId wanting(String node) {
        return linked.entrySet().stream()
                .filter(each -> each.getKey().nodeId().equals(node) && each.getValue().priority != null)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    void sendAll(ElectionMessage message) {
        linked.keySet().forEach(process -> outlet.send(process, message));
    }

    /** @param localPriority the priority of this process, or null if it is not a candidate */
    void tell(ProcessId to, @Nullable Integer willing, long now) {
        ProcessId leads = leader();
        boolean seesLeader = leads != null && (leads.equals(self) || linked.containsKey(leads));
        long age = self.equals(leader) ? 0 : (now - heardAt) / NANOS_PER_MILLI;
        outlet.send(to, new Standing(willing, seesLeader, leads, term, age));
    }

    void tellAll(@Nullable Integer willing, long now) {
        linked.keySet().forEach(process -> tell(process, willing, now));
    }

    void beat(@Nullable Integer willing, long now) {
        if (beatAt <= now) {
            tellAll(willing, now);
            beatAt = now + (self.equals(leader) ? LEADER_BEAT : FOLLOWER_BEAT);
        }
    }
}
