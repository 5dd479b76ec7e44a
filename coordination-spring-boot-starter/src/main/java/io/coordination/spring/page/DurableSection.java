package io.coordination.spring.page;

import io.coordination.spring.actuate.DurableReport;
import io.coordination.spring.actuate.DurableReport.ListenerRow;
import io.coordination.spring.actuate.DurableReport.StoredDeadLetterRow;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Problem;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's rows and problems for durable listeners. They are the same on all instances, so only the instance
 * that serves the page reads them.
 *
 * @param node the node id of this instance, which also runs the actions
 * @param token the action token; null if actions are disabled
 */
record DurableSection(
        DurableReport report, String node, @Nullable String token) {

    /** The section for an application that has no durable topic. */
    static final DurableSection EMPTY =
            new DurableSection(new DurableReport(List.of(), List.of(), null, null), "", null);

    private static final int MAX_PROBLEMS_PER_KIND = 16;
    private static final String ENDPOINT_HINT = "For that, " + PageText.endpointHint("deadletters");
    private static final Duration BACKLOG_AGE_THRESHOLD = Duration.ofMinutes(5);

    /**
     * @param listener the name of the listener; empty for the messages of a topic that has no listener
     * @param millis the age of the oldest message
     */
    record Listener(
            String topic,
            String listener,
            boolean oncePerApplication,
            long messages,
            long millis,
            long deadLetters,
            List<String> instances,
            List<Action> actions) {}

    /** @param node the instance on which the last attempt failed */
    record DeadLetterEntry(
            String node,
            String subscriber,
            String topic,
            String message,
            String failure,
            String at,
            List<Action> actions) {}

    /** Returns the listeners, starting with those that have dead letters, followed by those with the oldest backlog. */
    Stream<Listener> listeners() {
        return report.listeners().stream()
                .sorted(Comparator.comparing((ListenerRow row) -> row.deadLetters() > 0)
                        .thenComparing(ListenerRow::oldest)
                        .reversed())
                .map(row -> new Listener(
                        row.topic(),
                        row.listener(),
                        row.oncePerApplication(),
                        row.messages(),
                        row.oldest().toMillis(),
                        row.deadLetters(),
                        row.instances(),
                        Action.offered(
                                row.deadLetters() == 0 ? null : action(Action.REDELIVER_ALL, row.listener()),
                                row.deadLetters() == 0 ? null : action(Action.DISCARD_ALL, row.listener()),
                                retireAction(row))));
    }

    Stream<DeadLetterEntry> letters() {
        return report.deadLetters().stream()
                .map(letter -> new DeadLetterEntry(
                        letter.node(),
                        letter.subscriber(),
                        letter.topic(),
                        letter.message(),
                        letter.failure(),
                        letter.at().toString(),
                        Action.offered(
                                isRetired(letter) ? null : action(Action.REDELIVER, letter.id(), letter.subscriber()),
                                action(Action.DISCARD, letter.id(), letter.subscriber()))));
    }

    Stream<Problem> problems() {
        return Stream.of(databaseProblems(), backlogProblems(), deadLetterProblems(), retiredListenerProblems())
                .flatMap(problems -> problems.limit(MAX_PROBLEMS_PER_KIND));
    }

    private Stream<Problem> databaseProblems() {
        return Stream.ofNullable(report.problem())
                .map(failure -> Problem.unreadable(
                        "durable",
                        node,
                        "the backlogs and dead letters of durable listeners",
                        "database",
                        failure,
                        report.readAt()));
    }

    private Stream<Problem> backlogProblems() {
        return report.listeners().stream()
                .filter(row -> row.messages() > 0)
                .filter(row -> row.instances().isEmpty() || row.oldest().compareTo(BACKLOG_AGE_THRESHOLD) >= 0)
                .sorted(Comparator.comparing(ListenerRow::oldest).reversed())
                .map(this::backlogProblem);
    }

    private Problem backlogProblem(ListenerRow row) {
        String cause;
        String remedy;
        if (row.listener().isEmpty()) {
            cause = row.topic() + " has no registered listener";
            remedy =
                    "Start an instance with a listener of this topic. These messages are kept only for a limited time.";
        } else if (row.instances().isEmpty()) {
            cause = "No running instance has the listener " + row.listener() + " of " + row.topic();
            remedy = "Start an instance that has the listener. If it was removed or renamed, retire it.";
        } else {
            cause = "The listener " + row.listener() + " of " + row.topic() + " is behind";
            remedy = "Check whether it fails, hangs or is too slow on " + String.join(", ", row.instances()) + ".";
        }
        return new Problem(
                "backlog " + row.topic() + " " + row.listener(),
                cause + "; " + row.messages() + (row.messages() == 1 ? " message is waiting" : " messages are waiting")
                        + ", the oldest for " + PageText.duration(row.oldest().toMillis()) + ".",
                remedy,
                Map.of(),
                retireAction(row),
                canRetire(row) ? "To retire it, " + PageText.endpointHint("retirelistener") : null);
    }

    private Stream<Problem> deadLetterProblems() {
        return report.listeners().stream().filter(row -> row.deadLetters() > 0).map(row -> {
            Optional<StoredDeadLetterRow> oldest = report.deadLetters().stream()
                    .filter(letter -> belongsTo(letter, row))
                    .findFirst();
            return new Problem(
                    "stored " + row.topic() + " " + row.listener(),
                    row.listener() + " has " + row.deadLetters()
                            + (row.deadLetters() == 1 ? " stored dead letter of " : " stored dead letters of ")
                            + row.topic()
                            + oldest.map(letter -> ": " + letter.failure()).orElse("."),
                    "Fix the cause, then redeliver or discard the messages.",
                    oldest.map(DurableSection::details).orElse(Map.of()),
                    action(Action.REDELIVER_ALL, row.listener()),
                    ENDPOINT_HINT);
        });
    }

    private Stream<Problem> retiredListenerProblems() {
        Map<String, StoredDeadLetterRow> oldest = new LinkedHashMap<>();
        report.deadLetters().stream()
                .filter(this::isRetired)
                .forEach(letter -> oldest.putIfAbsent(letter.topic() + " " + letter.subscriber(), letter));
        return oldest.entrySet().stream().map(entry -> {
            StoredDeadLetterRow letter = entry.getValue();
            return new Problem(
                    "stored " + entry.getKey(),
                    "The retired listener " + letter.subscriber() + " has stored dead letters of " + letter.topic()
                            + ": " + letter.failure(),
                    "Discard them. To redeliver them, first start an instance that has the listener.",
                    details(letter),
                    action(Action.DISCARD_ALL, letter.subscriber()),
                    ENDPOINT_HINT);
        });
    }

    private static Map<String, String> details(StoredDeadLetterRow letter) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("Oldest message", letter.message() + ", after " + letter.attempts() + " attempts");
        details.put("Failed", letter.at() + " on " + letter.node());
        details.put("Payload", Objects.requireNonNullElse(letter.payload(), PageSettings.HIDDEN));
        if (letter.headers() != null) {
            details.put("Headers", letter.headers());
        }
        return details;
    }

    private boolean isRetired(StoredDeadLetterRow letter) {
        return report.listeners().stream().noneMatch(row -> belongsTo(letter, row));
    }

    private static boolean belongsTo(StoredDeadLetterRow letter, ListenerRow row) {
        return letter.topic().equals(row.topic()) && letter.subscriber().equals(row.listener());
    }

    private @Nullable Action retireAction(ListenerRow row) {
        return canRetire(row) ? action(Action.RETIRE, row.topic(), row.listener()) : null;
    }

    private static boolean canRetire(ListenerRow row) {
        return !row.listener().isEmpty() && row.instances().isEmpty();
    }

    private @Nullable Action action(String action, String... target) {
        return Action.of(action, node, String.join(Action.SEPARATOR, target), token);
    }
}
