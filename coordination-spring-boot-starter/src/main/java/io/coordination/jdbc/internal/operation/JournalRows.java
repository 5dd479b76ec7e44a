package io.coordination.jdbc.internal.operation;

import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.journal.End;
import io.coordination.journal.Intent;
import io.coordination.journal.Progress;
import io.coordination.journal.StoredStep;
import io.coordination.lock.Resource;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Maps the journal entries of durable operations to and from rows. All stored text is ASCII, so it round-trips
 * unchanged on every database.
 */
public final class JournalRows {

    static final String STEP_COLUMNS =
            "id, call_id, scope_id, state, due_at, owner, tries, crashes, problem, attempt_id, name, operation_id,"
                    + " operation_key, node, started_at, has_rollback, rollback_timeout, fingerprint, locks, arguments";

    static final String END_COLUMNS = "id, outcome, excluded, result";

    /** The stored outcome of a step that succeeded without excluding any nested step. */
    static final String SUCCESS = "SUCCESS";

    private static final String PARTIAL = "PARTIAL";
    private static final String ABORT = "ABORT";
    private static final int MAX_PROBLEM_LENGTH = 2_000;
    private static final Pattern TO_ESCAPE = Pattern.compile("[^ -\\[\\]-~]");
    private static final Pattern ESCAPED = Pattern.compile("\\\\u([0-9a-f]{4})");

    final String scope;

    private final String node;

    JournalRows(String application, String node) {
        this.scope = TableFormat.digest(List.of(application)).substring(0, 16);
        this.node = escape(node);
    }

    /** Returns the unique key for an operation id. A step without an operation id uses its step id instead. */
    public String callId(String name, String operationId) {
        return digest(name, operationId);
    }

    String callId(Intent step) {
        return step.hasId() ? callId(step.name(), step.operationId()) : step.id();
    }

    String lockId(Resource lock) {
        return digest(lock.name(), lock.key());
    }

    String lockRowId(Intent step, Resource lock) {
        return step.id() + lockId(lock);
    }

    private String digest(String first, String second) {
        return TableFormat.digest(List.of(scope, escape(first), escape(second))).substring(0, 32);
    }

    List<Object> stepValues(Intent step, String owner) {
        return List.of(
                step.id(),
                callId(step),
                scope,
                (step.isRoot() ? Progress.State.OPEN : Progress.State.NESTED).name(),
                0L,
                owner,
                0L,
                0L,
                "",
                step.attemptId(),
                escape(step.name()),
                escape(step.operationId()),
                escape(step.key()),
                node,
                ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()),
                step.hasRollback() ? 1L : 0L,
                Sql.toMicros(step.rollbackTimeout()),
                step.fingerprint(),
                step.locks().stream()
                        .map(lock -> escape(lock.name()) + "\t" + escape(lock.key()))
                        .collect(Collectors.joining("\n")),
                step.arguments());
    }

    List<Object> lockValues(Intent step, Resource lock) {
        return List.of(
                lockRowId(step, lock),
                scope,
                lockId(lock),
                Intent.stepIdOf(Intent.attemptIdOf(step.id()), 0),
                escape(lock.name()));
    }

    /** Returns the column values of an end record. Excluded steps are stored by their positions in the attempt. */
    static List<Object> endValues(End end) {
        int prefix = Intent.attemptIdOf(end.stepId()).length();
        return List.of(
                end.stepId(),
                !end.isSuccess() ? ABORT : end.excludedSteps().isEmpty() ? SUCCESS : PARTIAL,
                end.excludedSteps().stream().map(step -> step.substring(prefix)).collect(Collectors.joining(" ")),
                end.result());
    }

    /** Maps the columns of the end table, or returns null if the row has no end record. */
    static @Nullable End mapEnd(ResultSet row) throws SQLException {
        String id = row.getString("id");
        String outcome = row.getString("outcome");
        if (outcome == null) {
            return null;
        }
        Set<String> excluded = Arrays.stream(StringUtils.tokenizeToStringArray(row.getString("excluded"), " "))
                .map(Intent.attemptIdOf(id)::concat)
                .collect(Collectors.toSet());
        return new End(id, !outcome.equals(ABORT), row.getString("result"), excluded);
    }

    /** Maps a step together with its end record, the expiry of its owner's lease, and the database time. */
    static StoredStep mapStoredStep(ResultSet row, int index) throws SQLException {
        String id = row.getString("id");
        long now = row.getLong("read_at");
        List<Resource> locks = row.getString("locks")
                .lines()
                .map(line -> line.split("\t", -1))
                .map(parts -> Resource.of(unescape(parts[0]), unescape(parts[1])))
                .toList();
        Intent intent = new Intent(
                id,
                row.getString("attempt_id"),
                unescape(row.getString("name")),
                unescape(row.getString("operation_id")),
                !id.equals(row.getString("call_id")),
                unescape(row.getString("operation_key")),
                locks,
                row.getString("arguments"),
                row.getString("fingerprint"),
                row.getLong("has_rollback") != 0,
                Duration.of(row.getLong("rollback_timeout"), ChronoUnit.MICROS));
        Progress progress = new Progress(
                Progress.State.valueOf(row.getString("state")),
                row.getString("owner"),
                row.getInt("tries"),
                row.getInt("crashes"),
                unescape(row.getString("problem")),
                Duration.of(Math.max(0, row.getLong("due_at") - now), ChronoUnit.MICROS));
        return new StoredStep(
                intent,
                mapEnd(row),
                progress,
                row.getLong("expires_at") > now,
                unescape(row.getString("node")),
                Instant.EPOCH.plus(row.getLong("started_at"), ChronoUnit.MICROS));
    }

    static String encodeProblem(String text) {
        String escaped = escape(text.substring(0, Math.min(text.length(), MAX_PROBLEM_LENGTH)));
        return escaped.substring(0, Math.min(escaped.length(), MAX_PROBLEM_LENGTH));
    }

    /** Replaces backslashes and all characters outside printable ASCII with Java-style Unicode escapes. */
    private static String escape(String text) {
        return TO_ESCAPE
                .matcher(text)
                .replaceAll(match -> match.group()
                        .chars()
                        .mapToObj(unit -> "\\\\u" + HexFormat.of().toHexDigits((char) unit))
                        .collect(Collectors.joining()));
    }

    static String unescape(String text) {
        return ESCAPED.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(String.valueOf((char) HexFormat.fromHexDigits(match.group(1)))));
    }
}
