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

    private final Map<String, TreeMap<Long, Hold>> seats = new TreeMap<>();
    private final Map<String, Long> latestHeld = new HashMap<>();
    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private final Map<String, Long> accepted = new HashMap<>();
    private final Map<String, Line> refusals = new HashMap<>();
    private final Map<String, Run> lastHolders = new HashMap<>();
    private final Set<String> violations = new LinkedHashSet<>();
    private final MessageHistory messages = new MessageHistory();
    private final Progress progress = new Progress();
    private final Set<String> stateVersions = new HashSet<>();
    private long handovers;
    private long leaders;
    private long maxTimeWithoutLeader;

    synchronized void record(Run run, Line line) {
        counts.merge(line.kind(), 1L, Long::sum);
        progress.add(run, line);
        boolean concernsLease = line.token() != 0;
        if (concernsLease && line.isHeld() && line.kind() != Kind.RELEASED) {
            latestHeld.merge(run.node, line.at(), Math::max);
        }
        if (line.kind() == Kind.REFUSED) {
            refusals.put(run.node, line);
        }
        if (line.kind() == Kind.SAID || line.kind() == Kind.UNSAID || line.kind() == Kind.HEARD) {
            messages.add(run, line);
        } else if (line.kind() == Kind.CHANGED && !stateVersions.add(line.detail())) {
            violations.add("Shared state: " + run + " wrote version " + line.detail() + ", which already existed.");
        } else if (line.kind() == Kind.BROKEN) {
            violations.add(run + " is broken: " + line.detail());
        } else if (line.kind() == Kind.GRANTED) {
            granted(run, line);
        } else if (concernsLease) {
            recordLeaseEvent(run, line);
        }
    }

    private void granted(Run run, Line line) {
        if (line.seat().equals(LeaderWorkload.GROUP)) {
            leaders++;
            newest(line.seat())
                    .ifPresent(previous ->
                            maxTimeWithoutLeader = Math.max(maxTimeWithoutLeader, line.at() - previous.lastHeld()));
        }
        Hold hold = new Hold(run, line);
        Hold duplicate =
                seats.computeIfAbsent(line.seat(), seat -> new TreeMap<>()).putIfAbsent(line.token(), hold);
        if (duplicate != null) {
            violations.add("Seat " + line.seat() + ": duplicate token: " + duplicate + "; and " + hold);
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
        Hold hold = hold(line.seat(), line.token());
        if (hold == null || hold.run != run) {
            // A loss may be reported after all other events of the lease
            if (line.kind() != Kind.LOST) {
                violations.add(run + " reported a lease that it was not granted: " + line);
            }
        } else if (hold.record(line)) {
            violations.add("Seat " + line.seat() + ": refused by the guard while still held: " + hold);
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

    synchronized void checkLeases(long journalChecked) {
        seats.forEach((seat, holds) -> {
            checkTokens(seat, holds);
            checkHolders(seat, holds);
            prune(holds, journalChecked);
        });
    }

    private void checkTokens(String seat, TreeMap<Long, Hold> holds) {
        FencedMutexHistory mutex = new FencedMutexHistory();
        for (Hold hold : holds.values()) {
            FencingToken token = new FencingToken(hold.token);
            mutex.granted(token, hold.requestedAt, hold.granted);
            Line released = hold.released();
            if (released != null) {
                mutex.released(token, released.began(), released.at());
            }
        }
        String problem = mutex.objection();
        if (problem != null) {
            violations.add("Seat " + seat + ": not valid for a mutex with increasing tokens: " + problem);
        }
    }

    private void checkHolders(String seat, TreeMap<Long, Hold> holds) {
        List<Hold> byGrantTime = new ArrayList<>(holds.values());
        byGrantTime.removeIf(hold -> !hold.wasEverHeld());
        byGrantTime.sort(Comparator.comparingLong(hold -> hold.granted));
        Hold latestEnding = null;
        for (Hold hold : byGrantTime) {
            if (latestEnding != null && latestEnding.end() > hold.granted) {
                violations.add(
                        "Seat " + seat + ": two holders with overlapping leases: " + latestEnding + "; and " + hold);
            }
            if (latestEnding == null || hold.end() > latestEnding.end()) {
                latestEnding = hold;
            }
        }
    }

    /**
     * Discards all leases except the latest and those that may overlap with a lease whose events are still incomplete.
     */
    private static void prune(TreeMap<Long, Hold> holds, long journalChecked) {
        long oldestOpen = Long.MAX_VALUE;
        for (Hold hold : holds.values()) {
            if (!hold.wasFinished(journalChecked)) {
                oldestOpen = Math.min(oldestOpen, hold.requestedAt);
            }
        }
        long from = oldestOpen;
        long last = holds.isEmpty() ? 0 : holds.lastKey();
        holds.values()
                .removeIf(hold -> hold.token != last
                        && hold.wasFinished(journalChecked)
                        && hold.granted < from
                        && hold.end() < from);
    }

    // ---- queries

    synchronized @Nullable Hold hold(String seat, long token) {
        TreeMap<Long, Hold> holds = seats.get(seat);
        return holds == null ? null : holds.get(token);
    }

    /** Returns the seat's lease with the highest token. */
    synchronized Optional<Hold> newest(String seat) {
        TreeMap<Long, Hold> holds = seats.getOrDefault(seat, new TreeMap<>());
        return Optional.ofNullable(holds.lastEntry()).map(Map.Entry::getValue);
    }

    Progress progress() {
        return progress;
    }

    /** Returns the messages that all instances should receive. */
    synchronized Set<String> published() {
        return messages.published();
    }

    /** See {@link MessageHistory#published(long, long)}. */
    synchronized Set<String> published(long from, long until) {
        return messages.published(from, until);
    }

    /** See {@link MessageHistory#missed}. */
    synchronized Set<String> missed(Run run, long from, long until) {
        return messages.missed(run, from, until);
    }

    /** Returns the last refused request of an instance, if that request started after the given time. */
    synchronized Optional<Line> refusal(String node, long since) {
        return Optional.ofNullable(refusals.get(node)).filter(line -> line.began() > since);
    }

    /** Returns the last time at which an instance observed that it held a lease. */
    synchronized long lastHeld(String node) {
        return latestHeld.getOrDefault(node, Long.MIN_VALUE);
    }

    /** Returns the number of retained leases. */
    synchronized int size() {
        return seats.values().stream().mapToInt(TreeMap::size).sum();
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
                + count(Kind.FAILED) + " failed; " + leaders + " leaders, at most "
                + TimeUnit.NANOSECONDS.toMillis(maxTimeWithoutLeader) + " ms apart; " + count(Kind.LOST)
                + " leases lost, " + count(Kind.REFUSED) + " acquisitions refused; " + count(Kind.SAID) + " messages, "
                + count(Kind.HEARD) + " deliveries";
    }
}
