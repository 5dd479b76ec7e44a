package io.coordination.spring.page;

import io.coordination.spring.actuate.DurableReport;
import io.coordination.spring.actuate.DurableReport.ListenerRow;
import io.coordination.spring.actuate.DurableReport.StoredDeadLetterRow;
import io.coordination.spring.actuate.PauseRow;
import io.coordination.spring.internal.monitoring.MessageContent;
import io.coordination.spring.internal.monitoring.ReportText;
import io.coordination.spring.internal.monitoring.WorkProblems;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's rows and problems for durable listeners. They are the same on all instances, so only the instance
 * that serves the dashboard reads them.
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
            @Nullable PauseRow pause,
            List<Action> actions) {}

    /** @param node the instance on which the last attempt failed */
    record DeadLetterEntry(
            String node,
            String subscriber,
            String topic,
            String message,
            String failure,
            String at,
            MessageContent content,
            List<Action> actions) {

        boolean matches(Search search) {
            return search.isForFailures()
                    || search.isIn(subscriber, topic, failure)
                    || search.isInContent(content)
                    || search.isMessageId(message);
        }
    }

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
                        row.pause(),
                        Action.offered(
                                row.deadLetters() == 0 ? null : action(Action.REDELIVER_ALL, row.listener()),
                                row.deadLetters() == 0 ? null : action(Action.DISCARD_ALL, row.listener()),
                                retireAction(row),
                                pauseAction(row))));
    }

    Stream<DeadLetterEntry> letters() {
        return report.deadLetters().stream().map(letter -> toEntry(letter, Search.ALL));
    }

    DeadLetterEntry toEntry(StoredDeadLetterRow letter, Search search) {
        return new DeadLetterEntry(
                letter.node(),
                letter.subscriber(),
                letter.topic(),
                letter.message(),
                ReportText.shortened(letter.failure()),
                letter.at().toString(),
                contentOf(letter).excerpt(search.text()),
                Action.offered(
                        WorkProblems.isRetired(report, letter)
                                ? null
                                : action(Action.REDELIVER, letter.id(), letter.subscriber()),
                        action(Action.DISCARD, letter.id(), letter.subscriber())));
    }

    private static MessageContent contentOf(StoredDeadLetterRow letter) {
        return new MessageContent(letter.key(), letter.type(), letter.payload(), letter.headers());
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
        return WorkProblems.backlogs(report).map(found -> {
            ListenerRow row = found.row();
            if (row.pause() != null) {
                String hint = "To resume it, " + PageText.endpointHint("pauselistener");
                return Problem.of(found.finding(), Map.of(), pauseAction(row), hint);
            }
            String hint = canRetire(row) ? "To retire it, " + PageText.endpointHint("retirelistener") : null;
            return Problem.of(found.finding(), Map.of(), retireAction(row), hint);
        });
    }

    private @Nullable Action pauseAction(ListenerRow row) {
        return row.listener().isEmpty()
                ? null
                : action(row.pause() == null ? Action.PAUSE_LISTENER : Action.RESUME_LISTENER, row.listener());
    }

    private Stream<Problem> deadLetterProblems() {
        return WorkProblems.storedDeadLetters(report)
                .map(found -> Problem.of(
                        found.finding(),
                        WorkProblems.oldestDeadLetter(report, found.row())
                                .map(DurableSection::details)
                                .orElse(Map.of()),
                        action(Action.REDELIVER_ALL, found.row().listener()),
                        ENDPOINT_HINT));
    }

    private Stream<Problem> retiredListenerProblems() {
        return WorkProblems.retiredListeners(report)
                .map(found -> Problem.of(
                        found.finding(),
                        details(found.row()),
                        action(Action.DISCARD_ALL, found.row().subscriber()),
                        ENDPOINT_HINT));
    }

    private static Map<String, String> details(StoredDeadLetterRow letter) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("Oldest message", letter.message() + ", after " + letter.attempts() + " attempts");
        details.put("Failed", letter.at() + " on " + letter.node());
        details.putAll(PageText.details(contentOf(letter)));
        return details;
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
