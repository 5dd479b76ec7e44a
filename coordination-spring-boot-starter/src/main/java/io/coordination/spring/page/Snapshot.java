package io.coordination.spring.page;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.ClearReason;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.Diagnosis;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.spring.internal.monitoring.MessageContent;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one instance, as sent to the instance that serves the dashboard. Times are ages in milliseconds, because
 * clocks may differ. The previous release reads and writes the same JSON, so fields must never be renamed.
 *
 * @param actionToken the token that must be sent with each action; null if actions are disabled
 * @param links only the links that are down or routed through the store
 * @param problems the problems that the instance detects locally
 * @param recovered the number of operations that the instance has rolled back from the journal; null if it has no
 *     durable operations
 * @param jobGroup the same for instances with the same jobs; null if the instance has no jobs
 * @param matches null without a search
 */
record Snapshot(
        String node,
        String version,
        @Nullable String actionToken,
        int held,
        int waiting,
        List<Link> links,
        List<Lock> locks,
        List<Permits> permits,
        List<Leader> leaders,
        List<Operation> operations,
        List<State> states,
        List<DeadLetterRow> deadLetters,
        List<Event> timeline,
        List<Problem> problems,
        @Nullable Long recovered,
        @Nullable String jobGroup,
        Activity activity,
        List<CacheRow> caches,
        @Nullable Matches matches) {

    /**
     * Returns a copy with only the accepted locks and permits.
     *
     * @param dashboardToken null if the dashboard's actions are disabled. It must then not expose the tokens of other
     *     instances.
     */
    Snapshot forDashboard(Predicate<Resource> isAccepted, @Nullable String dashboardToken) {
        boolean hasActions = dashboardToken != null;
        return new Snapshot(
                node,
                version,
                hasActions ? actionToken : null,
                held,
                waiting,
                links,
                locks.stream()
                        .filter(lock -> isAccepted.test(Resource.of(lock.name, lock.key)))
                        .toList(),
                permits.stream()
                        .filter(lock -> isAccepted.test(Resource.of(lock.name, lock.key)))
                        .toList(),
                hasActions
                        ? leaders
                        : leaders.stream().map(Leader::withoutAction).toList(),
                operations,
                states,
                deadLetters,
                timeline,
                hasActions
                        ? problems
                        : problems.stream().map(Problem::withoutAction).toList(),
                recovered,
                jobGroup,
                activity,
                caches,
                matches);
    }

    /** The rows that a search has found in the memory of an instance, apart from its current locks. */
    record Matches(
            List<EndedLock> endedLocks,
            List<Operation> operations,
            List<DeadLetterRow> deadLetters,
            List<Event> events) {}

    /** @param millis how long the lock was held */
    record EndedLock(
            String node, String name, @ApplicationData String key, String since, long millis, String end) {

        boolean matches(Search search) {
            return search.isForFailures() ? !end.equals("released") : search.isIn(name + " " + key);
        }
    }

    record Link(
            String node,
            boolean up,
            @Nullable String problem,
            @Nullable String detour) {}

    /** @param heldBy the node id of the holder if known, otherwise the holder as reported by the store */
    record Lock(
            String name,
            String key,
            @Nullable Caller holder,
            @Nullable String token,
            @Nullable String heldBy,
            int waiting,
            List<Caller> waiters,
            List<String> history) {
        String id() {
            return name + "\n" + key;
        }
    }

    /**
     * A holder or a waiter.
     *
     * @param threadId 0 if no thread is blocked on its behalf
     * @param method the innermost application method on the stack
     */
    record Caller(
            String node,
            String thread,
            long threadId,
            long millis,
            @JsonProperty("standsIn") @Nullable String method,
            @Nullable String transaction,
            List<String> stack) {
        String id() {
            return threadId + " " + node;
        }
    }

    /** A lock with several permits. */
    record Permits(String name, String key, int permits, int held, int waiting) {

        static final Comparator<Permits> BUSIEST_FIRST = Comparator.comparingInt(Permits::waiting)
                .thenComparingInt(Permits::held)
                .reversed();

        Permits plus(Permits other) {
            return new Permits(name, key, Math.max(permits, other.permits), held + other.held, waiting + other.waiting);
        }
    }

    record Leader(
            String node,
            String group,
            String term,
            long millis,
            @Nullable Action action) {

        Leader withoutAction() {
            return new Leader(node, group, term, millis, null);
        }
    }

    /**
     * @param state the outcome, if the operation has ended
     * @param priority null if the operation has ended, or comes from the previous release
     */
    record Operation(
            String node,
            String name,
            @ApplicationData String key,
            String state,
            @Nullable String priority,
            long millis,
            @Nullable String thread,
            @ApplicationData String id,
            @ApplicationData(Kind.FAILURE) @Nullable String failure) {

        boolean matches(Search search) {
            return search.isForFailures()
                    ? Set.of("failed", "timed-out", "expired", "evicted").contains(state)
                    : search.isIn(name, key, id, failure);
        }
    }

    record State(String node, String name, String state, long version) {}

    /** @param clears the number of clears by their reason */
    record CacheRow(String node, String name, long sent, long received, long discardedLoads, Map<String, Long> clears) {

        static CacheRow of(String node, String name, CacheCounts counts) {
            Map<String, Long> clears = new LinkedHashMap<>();
            for (ClearReason reason : ClearReason.values()) {
                clears.put(reason.label(), counts.clears(reason).sum());
            }
            clears.values().removeIf(count -> count == 0);
            return new CacheRow(
                    node, name, counts.sent.sum(), counts.received.sum(), counts.discardedLoads.sum(), clears);
        }
    }

    record DeadLetterRow(
            String node,
            String subscriber,
            String topic,
            String message,
            @ApplicationData(Kind.FAILURE) String failure,
            MessageContent content) {

        boolean matches(Search search) {
            return search.isForFailures()
                    || search.isIn(subscriber, topic, failure)
                    || search.isInContent(content)
                    || search.isMessageId(message);
        }
    }

    record Event(String node, long millis, String text) {}

    /**
     * @param id an id that stays the same while the problem lasts
     * @param remedy the advice for the operator, which must make sense without the action
     * @param alternative how to perform the action without the dashboard; shown if the dashboard does not offer the action
     */
    record Problem(
            String id,
            String sentence,
            String remedy,
            Map<String, String> details,
            @Nullable Action action,
            @Nullable String alternative) {

        static final String CAUSE = "Cause";

        static Problem of(
                Diagnosis.Finding finding,
                Map<String, String> details,
                @Nullable Action action,
                @Nullable String hint) {
            Map<String, String> all = new LinkedHashMap<>(details);
            if (finding.cause() != null) {
                all.put(CAUSE, finding.cause());
            }
            return new Problem(finding.id(), finding.sentence(), finding.remedy(), all, action, hint);
        }

        static Problem of(String id, String sentence, String remedy, Map<String, String> details) {
            return new Problem(id, sentence, remedy, details, null, null);
        }

        Problem withoutAction() {
            return new Problem(id, sentence, remedy, details, null, alternative);
        }

        /** Creates a problem reporting that an instance cannot read a section from the database or the store. */
        static Problem unreadable(
                String section, String node, String subject, String source, String failure, @Nullable Instant readAt) {
            return of(
                    section + " " + node,
                    node + " cannot read " + subject + ".",
                    "Check the " + source + ". Until it responds, the dashboard shows the last values read by " + node
                            + ".",
                    Map.of(CAUSE, failure, "Last read", Objects.toString(readAt, "never")));
        }
    }

    /** The arguments of {@link CoordinationPageEndpoint#act}. */
    record Action(String action, String node, String target, String token) {
        static final String RELEASE = "release";
        static final String STEP_DOWN = "step-down";
        static final String REDELIVER_IN_MEMORY = "give-again";
        static final String RETRY_IN_MEMORY_ROLLBACK = "undo-again";
        static final String REDELIVER = "redeliver";
        static final String REDELIVER_ALL = "redeliver-all";
        static final String DISCARD = "discard";
        static final String DISCARD_ALL = "discard-all";
        static final String RETIRE = "retire";
        static final String RETRY_ROLLBACK = "retry-rollback";
        static final String RESOLVE = "resolve";
        static final String RUN_JOB = "run-job";
        static final String PAUSE_JOB = "pause-job";
        static final String RESUME_JOB = "resume-job";
        static final String PAUSE_LISTENER = "pause-listener";
        static final String RESUME_LISTENER = "resume-listener";
        static final String FIRE_TIMER = "fire-timer";
        static final String CANCEL_TIMER = "cancel-timer";

        /** Separates the dead letter id or the topic from the listener in a target. */
        static final String SEPARATOR = "\n";

        static @Nullable Action of(String action, String node, String target, @Nullable String token) {
            return token == null ? null : new Action(action, node, target, token);
        }

        static List<Action> offered(@Nullable Action... actions) {
            return Stream.of(actions).flatMap(Stream::ofNullable).toList();
        }
    }
}
