package io.coordination.spring.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.spring.actuate.JournalReport;
import io.coordination.spring.actuate.JournalReport.StuckRow;
import io.coordination.spring.internal.monitoring.Phrases;
import io.coordination.spring.internal.monitoring.WorkProblems;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Problem;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows and problems of durable operations. They are the same on all instances, so only the instance that serves the
 * dashboard reads them.
 *
 * @param entries the stuck operations of the report, with their arguments
 * @param showsArguments whether the endpoint {@code stuckoperations} can be read over HTTP
 * @param node the node id of this instance, which also runs the actions
 * @param token the action token; null if actions are disabled
 */
record JournalSection(
        JournalReport report,
        List<StuckRow> entries,
        boolean showsArguments,
        String node,
        @Nullable String token) {

    private static final int MAX_PROBLEMS = 16;

    /** @param now null while this instance has no current counts */
    record Rows(JournalReport.@Nullable Now now, List<Stuck> stuck) {}

    /**
     * @param operation the name and id of the operation
     * @param node the instance that started the operation
     * @param nextTry the time of the next attempt, formatted for display
     */
    record Stuck(
            String id,
            String operation,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String arguments,

            String node,
            String startedAt,
            int tries,
            String nextTry,
            String problem,
            List<Action> actions) {}

    Rows rows() {
        return new Rows(report.now(), entries.stream().map(this::toRow).toList());
    }

    Stuck toRow(StuckRow row) {
        return new Stuck(
                row.id(),
                Phrases.operation(row.name(), row.operationId()),
                showsArguments ? row.arguments() : null,
                row.node(),
                row.startedAt().toString(),
                row.tries(),
                nextTry(row),
                row.problem(),
                Action.offered(retryAction(row), Action.of(Action.RESOLVE, node, row.id(), token)));
    }

    Stream<Problem> problems() {
        Stream<Problem> database = Stream.ofNullable(report.problem())
                .map(failure -> Problem.unreadable(
                        "journal", node, "the journal of durable operations", "database", failure, report.readAt()));
        return Stream.of(
                        database,
                        summaryProblem(),
                        WorkProblems.stuckOperations(report).limit(MAX_PROBLEMS).map(this::problem))
                .flatMap(problems -> problems);
    }

    /** Reports the total number of stuck operations when the list of problems is truncated. */
    private Stream<Problem> summaryProblem() {
        int listed = report.stuck().size();
        if (listed <= MAX_PROBLEMS) {
            return Stream.empty();
        }
        JournalReport.Now now = report.now();
        return Stream.of(Problem.of(
                "stuck operations",
                (now == null || now.stuck() < listed ? "At least " + listed : String.valueOf(now.stuck()))
                        + " durable operations are stuck. The oldest " + MAX_PROBLEMS + " follow.",
                "Look for a common cause, such as a service that their rollbacks call.",
                Map.of()));
    }

    private Problem problem(WorkProblems.Found<StuckRow> found) {
        StuckRow row = found.row();
        Map<String, String> details = new LinkedHashMap<>();
        entries.stream()
                .filter(entry -> showsArguments && entry.id().equals(row.id()))
                .flatMap(entry -> Stream.ofNullable(entry.arguments()))
                .forEach(arguments -> details.put("Arguments", arguments));
        details.put("Started", row.startedAt() + " on " + row.node());
        details.put("To undo", String.join(", ", row.steps()));
        details.put("Attempts", String.valueOf(row.tries()));
        details.put("Next attempt", nextTry(row));
        details.put("Id", row.id());
        return Problem.of(
                found.finding(), details, retryAction(row), "For that, " + PageText.endpointHint("stuckoperations"));
    }

    private static String nextTry(StuckRow row) {
        Duration delay = row.nextTryIn();
        if (row.unknown()) {
            return "when an instance can read it";
        } else if (delay == null) {
            return "only on request";
        }
        return delay.isZero() ? "now" : "in " + Phrases.duration(delay.toMillis());
    }

    /**
     * Returns the retry action, or null for an unknown operation. All instances already poll such an operation, so a
     * retry would have no effect.
     */
    private @Nullable Action retryAction(StuckRow row) {
        return row.unknown() ? null : Action.of(Action.RETRY_ROLLBACK, node, row.id(), token);
    }
}
