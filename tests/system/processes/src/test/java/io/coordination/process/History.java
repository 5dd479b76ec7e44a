package io.coordination.process;

import io.coordination.lock.FencingToken;
import io.coordination.process.Line.Kind;
import io.coordination.test.FencedMutexHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The events that all instances have reported, and the violations found in them. All events since the last check are
 * kept; older events are kept only if they can still affect a check. Thread-safe.
 */
final class History {

    private final Map<String, TreeMap<Long, ReportedLease>> leasesBySeat = new TreeMap<>();
    private final Map<String, Long> lastHeldAtByNode = new HashMap<>();
    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private final Map<String, Long> accepted = new HashMap<>();
    private final Map<String, Line> refusals = new HashMap<>();
    private final Map<String, Run> lastHolders = new HashMap<>();
    private final Set<String> violations = new LinkedHashSet<>();
    private final MessageHistory messages = new MessageHistory();
    private final Progress progress = new Progress();
    private final Set<String> stateVersions = new HashSet<>();
    private long handovers;
    private long leaderCount;
    private long maxTimeWithoutLeader;

    synchronized void record(Run run, Line line) {
        counts.merge(line.kind(), 1L, Long::sum);
        progress.add(run, line);
        boolean concernsLease = line.token() != 0;
        if (concernsLease && line.isHeld() && line.kind() != Kind.RELEASED) {
            lastHeldAtByNode.merge(run.node, line.at(), Math::max);
        }
        if (line.kind() == Kind.REFUSED) {
            refusals.put(run.node, line);
        }
        if (line.kind() == Kind.PUBLISHING || line.kind() == Kind.PUBLISH_REFUSED || line.kind() == Kind.RECEIVED) {
            messages.add(run, line);
        } else if (line.kind() == Kind.CHANGED && !stateVersions.add(line.detail())) {
            violations.add("Shared state: " + run + " wrote version " + line.detail() + ", which already existed.");
        } else if (line.kind() == Kind.BROKEN) {
            violations.add(run + " is broken: " + line.detail());
        } else if (line.kind() == Kind.GRANTED) {
            recordGrant(run, line);
        } else if (concernsLease) {
            recordLeaseEvent(run, line);
        }
    }

    private void recordGrant(Run run, Line line) {
        if (line.seat().equals(LeaderWorkload.GROUP)) {
            leaderCount++;
            latestLease(line.seat())
                    .ifPresent(previous ->
                            maxTimeWithoutLeader = Math.max(maxTimeWithoutLeader, line.at() - previous.lastHeldAt()));
        }
        ReportedLease lease = new ReportedLease(run, line);
        ReportedLease duplicate = leasesBySeat
                .computeIfAbsent(line.seat(), seat -> new TreeMap<>())
                .putIfAbsent(line.token(), lease);
        if (duplicate != null) {
            violations.add("Seat " + line.seat() + ": duplicate token: " + duplicate + "; and " + lease);
        }
        Run previous = lastHolders.put(line.seat(), run);
        if (previous != null && previous != run) {
            handovers++;
        }
    }

    private void recordLeaseEvent(Run run, Line line) {
        if (line.kind() == Kind.ACCEPTED) {
            accepted.merge(run.toString(), 1L, Long::sum);
        }
        ReportedLease lease = lease(line.seat(), line.token());
        if (lease == null || lease.run != run) {
            // A loss may be reported after all other events of the lease
            if (line.kind() != Kind.LOST) {
                violations.add(run + " reported a lease that it was not granted: " + line);
            }
        } else if (lease.record(line)) {
            violations.add("Seat " + line.seat() + ": refused by the guard while still held: " + lease);
        }
    }

    /**
     * Checks the events reported since the last check, together with the earlier events that can still affect the
     * result.
     */
    void check(Journal journal) {
        long now = System.nanoTime();
        journal.check(this, accepted());
        checkLeases(now);
        checkMessages();
    }

    private synchronized void checkMessages() {
        violations.addAll(messages.violations());
    }

    private synchronized Map<String, Long> accepted() {
        return Map.copyOf(accepted);
    }

    synchronized void checkLeases(long journalCheckedAt) {
        leasesBySeat.forEach((seat, leases) -> {
            checkTokens(seat, leases);
            checkHolders(seat, leases);
            prune(leases, journalCheckedAt);
        });
    }

    private void checkTokens(String seat, TreeMap<Long, ReportedLease> leases) {
        FencedMutexHistory mutex = new FencedMutexHistory();
        for (ReportedLease lease : leases.values()) {
            FencingToken token = new FencingToken(lease.token);
            mutex.granted(token, lease.requestedAt, lease.grantedAt);
            Line released = lease.released();
            if (released != null) {
                mutex.released(token, released.startedAt(), released.at());
            }
        }
        String problem = mutex.objection();
        if (problem != null) {
            violations.add("Seat " + seat + ": not valid for a mutex with increasing tokens: " + problem);
        }
    }

    private void checkHolders(String seat, TreeMap<Long, ReportedLease> leases) {
        List<ReportedLease> byGrantTime = new ArrayList<>(leases.values());
        byGrantTime.removeIf(lease -> !lease.wasEverHeld());
        byGrantTime.sort(Comparator.comparingLong(lease -> lease.grantedAt));
        ReportedLease latestEnding = null;
        for (ReportedLease lease : byGrantTime) {
            if (latestEnding != null && latestEnding.ownedUntil() > lease.grantedAt) {
                violations.add(
                        "Seat " + seat + ": two holders with overlapping leases: " + latestEnding + "; and " + lease);
            }
            if (latestEnding == null || lease.ownedUntil() > latestEnding.ownedUntil()) {
                latestEnding = lease;
            }
        }
    }

    /**
     * Discards all leases except the latest and those that may overlap with a lease whose events are still incomplete.
     */
    private static void prune(TreeMap<Long, ReportedLease> leases, long journalCheckedAt) {
        long oldestOpen = Long.MAX_VALUE;
        for (ReportedLease lease : leases.values()) {
            if (!lease.wasFinishedAt(journalCheckedAt)) {
                oldestOpen = Math.min(oldestOpen, lease.requestedAt);
            }
        }
        long cutoff = oldestOpen;
        long lastToken = leases.isEmpty() ? 0 : leases.lastKey();
        leases.values()
                .removeIf(lease -> lease.token != lastToken
                        && lease.wasFinishedAt(journalCheckedAt)
                        && lease.grantedAt < cutoff
                        && lease.ownedUntil() < cutoff);
    }

    // ---- queries

    synchronized @Nullable ReportedLease lease(String seat, long token) {
        TreeMap<Long, ReportedLease> leases = leasesBySeat.get(seat);
        return leases == null ? null : leases.get(token);
    }

    /** Returns the seat's lease with the highest token. */
    synchronized Optional<ReportedLease> latestLease(String seat) {
        TreeMap<Long, ReportedLease> leases = leasesBySeat.getOrDefault(seat, new TreeMap<>());
        return Optional.ofNullable(leases.lastEntry()).map(Map.Entry::getValue);
    }

    Progress progress() {
        return progress;
    }

    /** Returns the messages that all instances should receive. */
    synchronized Set<String> published() {
        return messages.publishedMessages();
    }

    /** See {@link MessageHistory#publishedMessages(long, long)}. */
    synchronized Set<String> published(long cutoff, long until) {
        return messages.publishedMessages(cutoff, until);
    }

    /** See {@link MessageHistory#findMissed}. */
    synchronized Set<String> missed(Run run, long cutoff, long until) {
        return messages.findMissed(run, cutoff, until);
    }

    /** Returns the last refused request of an instance, if that request started after the given time. */
    synchronized Optional<Line> lastRefusal(String node, long since) {
        return Optional.ofNullable(refusals.get(node)).filter(line -> line.startedAt() > since);
    }

    /** Returns the last time at which an instance observed that it held a lease. */
    synchronized long lastHeldAt(String node) {
        return lastHeldAtByNode.getOrDefault(node, Long.MIN_VALUE);
    }

    /** Returns the number of retained leases. */
    synchronized int size() {
        return leasesBySeat.values().stream().mapToInt(TreeMap::size).sum();
    }

    synchronized long count(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    synchronized void addViolation(String violation) {
        violations.add(violation);
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    synchronized String summary() {
        return count(Kind.GRANTED) + " grants, " + handovers + " of them to a different process; "
                + count(Kind.ACCEPTED) + " writes accepted, " + count(Kind.REJECTED) + " rejected, "
                + count(Kind.FAILED) + " failed; " + leaderCount + " leaders, at most "
                + TimeUnit.NANOSECONDS.toMillis(maxTimeWithoutLeader) + " ms apart; " + count(Kind.LOST)
                + " leases lost, " + count(Kind.REFUSED) + " acquisitions refused; " + count(Kind.PUBLISHING)
                + " messages, "
                + count(Kind.RECEIVED) + " deliveries";
    }
}
