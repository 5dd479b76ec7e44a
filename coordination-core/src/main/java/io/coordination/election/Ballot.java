package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.election.ElectionMessage.Call;
import io.coordination.election.ElectionMessage.CallResponse;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tracks the election that this process is currently running: the election lock, the responses and the outcome. */
final class Ballot {

    /**
     * Orders candidates by highest priority, then by most messages seen, then by lowest process id. A process whose
     * vector clock is strictly ahead of another's has the larger message count, so the order is total and respects
     * causality.
     */
    private static final Comparator<Candidate> CANDIDATE_ORDER = Comparator.comparingInt(Candidate::priority)
            .reversed()
            .thenComparing(Comparator.comparingLong(Candidate::knowledge).reversed())
            .thenComparing(Candidate::process);

    private final String group;
    private final GroupView view;
    private final ElectionEffects effects;
    private final Map<ProcessId, CallResponse> responses = new TreeMap<>();
    private long number;

    /** The deadline for responses, or {@link Alarm#NEVER} if no election is open. */
    private long deadline = Alarm.NEVER;

    /** When this process acquired the lock, or {@link Alarm#NEVER} if it does not hold it. */
    private long lockedAt = Alarm.NEVER;

    Ballot(String group, GroupView view, ElectionEffects effects) {
        this.group = group;
        this.view = view;
        this.effects = effects;
    }

    void markLocked(long now) {
        lockedAt = now;
    }

    boolean isLocked() {
        return lockedAt != Alarm.NEVER;
    }

    void open(long electionNumber, ProcessId self, @Nullable Integer localPriority, long closesAt) {
        number = electionNumber;
        deadline = closesAt;
        responses.clear();
        responses.put(self, effects.createResponse(electionNumber, localPriority));
        view.broadcast(new Call(electionNumber));
    }

    void add(ProcessId from, CallResponse response) {
        if (response.number() == number) {
            responses.put(from, response);
        }
    }

    long deadline() {
        return deadline;
    }

    boolean isOpen() {
        return deadline != Alarm.NEVER;
    }

    boolean isComplete(long now) {
        return isOpen() && (deadline <= now || responses.keySet().containsAll(view.linked()));
    }

    /** Ends the election. Returns the processes that are willing to lead, best first. */
    List<Candidate> close() {
        deadline = Alarm.NEVER;
        List<SortedMap<String, Long>> clocks = responses.values().stream()
                .filter(response -> response.priority() != null)
                .map(response -> response.clock().entries())
                .toList();
        List<Candidate> candidates = new ArrayList<>();
        responses.forEach((process, response) -> {
            Integer priority = response.priority();
            if (priority != null) {
                Instant startedAt = Instant.ofEpochMilli(response.startedAt());
                long seenMessageCount = seenMessageCount(response.clock(), clocks);
                candidates.add(new Candidate(process, priority, seenMessageCount, startedAt, response.load()));
            }
        });
        candidates.sort(CANDIDATE_ORDER);
        return List.copyOf(candidates.subList(0, Math.min(candidates.size(), ElectionResult.MOST_CANDIDATES)));
    }

    /** Stops collecting responses, and releases the lock or cancels the wait for it. */
    void abandon() {
        deadline = Alarm.NEVER;
        lockedAt = Alarm.NEVER;
        effects.abandonLock();
    }

    void reportOutcome(ElectionOutcome outcome, long now) {
        if (isLocked()) {
            Duration duration = Duration.ofNanos(now - lockedAt);
            effects.notifyObservers(observer -> observer.ended(group, outcome, duration));
        }
    }

    /**
     * Returns the number of messages that a candidate has seen. Counts only processes that appear in all clocks,
     * because some candidates may have removed a departed process from their clock.
     */
    private static long seenMessageCount(VectorClock clock, List<SortedMap<String, Long>> allClocks) {
        return clock.entries().entrySet().stream()
                .filter(entry -> allClocks.stream().allMatch(other -> other.containsKey(entry.getKey())))
                .mapToLong(Map.Entry::getValue)
                .reduce(0, (sum, value) -> Math.min(Long.MAX_VALUE - value, sum) + value);
    }
}
