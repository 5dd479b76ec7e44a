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

/** The leader of a group and the linked processes, as this process knows them. It sends this view to the others. An earlier term never replaces a later one. */
final class GroupView {

    private static final long LEADER_BEAT = Duration.ofSeconds(1).toNanos();
    private static final long FOLLOWER_BEAT = Duration.ofSeconds(10).toNanos();

    /** A process with a higher priority gets the leadership after this time: it may leave again soon. */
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

    /** News from before this moment does not prove that the leader is still there. */
    private long lostAt = Long.MIN_VALUE;

    /** The leader that this process last reported to observers. */
    private @Nullable Leader shown;

    private long shownSince;
    private long beatAt = Alarm.NEVER;
    private boolean mayBeAlone;
    private @Nullable ElectionResult last;
    private final SortedMap<ProcessId, Linked> linked = new TreeMap<>();

    /** A linked process. Without a priority it does not want to lead. It has said this priority for the first time at {@code since}. */
    private record Linked(@Nullable Integer priority, boolean seesLeader, long since) {}

    GroupView(String group, ProcessId self, GroupSettings settings, ElectionOutlet outlet) {
        this.group = group;
        this.self = self;
        this.settings = settings;
        this.outlet = outlet;
    }

    // ---- the leader

    void start(boolean knowsAll, long now) {
        mayBeAlone = knowsAll;
        shownSince = now;
        beatAt = now;
    }

    /** Null if there is no leader. */
    @Nullable
    ProcessId leader() {
        return leader != null && (leader.equals(self) || heardAt > lostAt) ? leader : null;
    }

    /** The term of the latest leader; 0 if there was none. */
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

    /** A process led at this moment. Returns whether that is news of a leader that is still there. */
    boolean hear(ProcessId leads, long its, long at, long now) {
        if (its < term || its == term && (leader == null || at <= Math.max(heardAt, lostAt))) {
            return false;
        }
        leader = leads;
        term = its;
        heardAt = at;
        show(now);
        return leader() != null;
    }

    /** This process leads, until {@link #ended}. */
    void lead(long its, long now) {
        leader = self;
        term = its;
        heardAt = now;
        beatAt = now;
        show(now);
    }

    /** The leader of this term has ended, and so have all before it. */
    void ended(long its, long now) {
        if (its >= term) {
            term = its;
            leader = null;
        }
        show(now);
    }

    long due() {
        return Math.min(beatAt, goneAt());
    }

    /** When the leader counts as gone if there is no news. */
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

    // ---- the linked processes

    Set<ProcessId> linked() {
        return linked.keySet();
    }

    /** Whether there is no link, and none is expected. Then the first process that gets the lease leads. */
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

    /** Returns whether it was the leader, which counts as gone now, unless another process has later news. */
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

    /** Another process says who leads, and whether it wants to. Returns whether this is news of a leader that is still there. */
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
            // Processes without a link to the leader hear of it from this one.
            linked.forEach((other, known) -> {
                if (!known.seesLeader && !other.equals(from)) {
                    tell(other, willing, now);
                }
            });
        }
        return true;
    }

    /** How many processes before this one want to lead. They do not all begin an election at once. */
    long wantingBeforeSelf() {
        return linked.headMap(self).values().stream()
                .filter(each -> each.priority != null)
                .count();
    }

    /** The process that this leader hands over to, because the group prefers its priority; null if this one stays. */
    @Nullable
    ProcessId better(long now) {
        if (settings.preference() != Preference.PRIORITY || now - shownSince < SETTLES) {
            return null;
        }
        ProcessId best = null;
        int highest = settings.priority();
        for (var each : linked.entrySet()) {
            Integer its = each.getValue().priority;
            if (its != null && its > highest && each.getValue().since <= now - SETTLES) {
                highest = its;
                best = each.getKey();
            }
        }
        return best;
    }

    /** The process of this node if it wants to lead; null if it does not, or is not linked. */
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

    /** @param willing the priority of this process; null if it does not want to lead */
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
