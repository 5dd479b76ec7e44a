package io.coordination.spring.internal.monitoring;

import io.coordination.causal.DeadLetter;
import io.coordination.spring.actuate.Diagnosis.Finding;
import io.coordination.spring.actuate.Diagnosis.Status;
import io.coordination.spring.actuate.DurableReport;
import io.coordination.spring.actuate.DurableReport.ListenerRow;
import io.coordination.spring.actuate.DurableReport.StoredDeadLetterRow;
import io.coordination.spring.actuate.JobsReport.JobRow;
import io.coordination.spring.actuate.JobsReport.RunRow;
import io.coordination.spring.actuate.JournalReport;
import io.coordination.spring.actuate.JournalReport.StuckRow;
import io.coordination.spring.actuate.PauseRow;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which listeners, operations and jobs have a problem, and describes it. The dashboard adds details and actions. The health status stays {@code UP}, because all instances see these problems, and a restart does not cure them.
 */
public final class WorkProblems {

    private static final Duration BACKLOG_AGE_THRESHOLD = Duration.ofMinutes(5);
    private static final String RESUME_REMEDY = "Resume it when it may run again.";

    /** A problem, with the row that it is about. */
    public record Found<T>(Finding finding, T row) {}

    private WorkProblems() {}

    public static Stream<Found<ListenerRow>> backlogs(DurableReport report) {
        return report.listeners().stream()
                .filter(row -> row.pause() != null || isBehind(row))
                .sorted(Comparator.comparing(ListenerRow::oldest).reversed())
                .map(WorkProblems::backlog);
    }

    private static boolean isBehind(ListenerRow row) {
        return row.messages() > 0 && (row.instances().isEmpty() || row.oldest().compareTo(BACKLOG_AGE_THRESHOLD) >= 0);
    }

    private static String describe(PauseRow pause) {
        return "was paused by " + pause.by() + " at " + pause.since().truncatedTo(ChronoUnit.SECONDS);
    }

    private static Found<ListenerRow> backlog(ListenerRow row) {
        String cause;
        String remedy;
        if (row.listener().isEmpty()) {
            cause = row.topic() + " has no registered listener";
            remedy =
                    "Start an instance with a listener of this topic. These messages are kept only for a limited time.";
        } else if (row.pause() != null) {
            cause = "The listener " + row.listener() + " of " + row.topic() + " " + describe(row.pause());
            remedy = RESUME_REMEDY;
        } else if (row.instances().isEmpty()) {
            cause = "No running instance has the listener " + row.listener() + " of " + row.topic();
            remedy = "Start an instance that has the listener. If it was removed or renamed, retire it.";
        } else {
            cause = "The listener " + row.listener() + " of " + row.topic() + " is behind";
            remedy = "Look for its failures in the log of " + String.join(", ", row.instances())
                    + ". If there are none, it hangs or is too slow.";
        }
        return found(
                row,
                "backlog " + row.topic() + " " + row.listener(),
                cause + "; " + row.messages() + (row.messages() == 1 ? " message is waiting" : " messages are waiting")
                        + (row.messages() == 0
                                ? ""
                                : ", the oldest for "
                                        + Phrases.duration(row.oldest().toMillis())) + ".",
                remedy,
                null);
    }

    public static Stream<Found<ListenerRow>> storedDeadLetters(DurableReport report) {
        return report.listeners().stream()
                .filter(row -> row.deadLetters() > 0)
                .map(row -> found(
                        row,
                        "stored " + row.topic() + " " + row.listener(),
                        row.listener() + " has " + row.deadLetters()
                                + (row.deadLetters() == 1 ? " stored dead letter of " : " stored dead letters of ")
                                + row.topic()
                                + ".",
                        "Fix the cause, then redeliver or discard the messages.",
                        oldestDeadLetter(report, row)
                                .map(StoredDeadLetterRow::failure)
                                .orElse(null)));
    }

    public static Optional<StoredDeadLetterRow> oldestDeadLetter(DurableReport report, ListenerRow row) {
        return report.deadLetters().stream()
                .filter(letter -> belongsTo(letter, row))
                .findFirst();
    }

    /** Returns one problem for each retired listener, with its oldest dead letter. */
    public static Stream<Found<StoredDeadLetterRow>> retiredListeners(DurableReport report) {
        Map<String, StoredDeadLetterRow> oldest = new LinkedHashMap<>();
        report.deadLetters().stream()
                .filter(letter -> isRetired(report, letter))
                .forEach(letter -> oldest.putIfAbsent(letter.topic() + " " + letter.subscriber(), letter));
        return oldest.values().stream()
                .map(letter -> found(
                        letter,
                        "stored " + letter.topic() + " " + letter.subscriber(),
                        "The retired listener " + letter.subscriber() + " has stored dead letters of " + letter.topic()
                                + ".",
                        "Discard them. To redeliver them, first start an instance that has the listener.",
                        letter.failure()));
    }

    public static boolean isRetired(DurableReport report, StoredDeadLetterRow letter) {
        return report.listeners().stream().noneMatch(row -> belongsTo(letter, row));
    }

    private static boolean belongsTo(StoredDeadLetterRow letter, ListenerRow row) {
        return letter.topic().equals(row.topic()) && letter.subscriber().equals(row.listener());
    }

    /**
     * Returns one problem for each subscriber, with its last dead letter.
     *
     * @param display formats a failure, or hides it
     */
    public static Stream<Found<DeadLetter>> deadLettersInMemory(
            String node, List<DeadLetter> letters, Function<Throwable, String> display) {
        return letters.stream()
                .collect(Collectors.groupingBy(DeadLetter::subscriber, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(own -> {
                    DeadLetter last = own.getLast();
                    return found(
                            last,
                            "letters " + node + last.subscriber(),
                            last.subscriber() + " on " + node + " has " + own.size()
                                    + (own.size() == 1 ? " dead letter" : " dead letters") + " of "
                                    + last.topic()
                                    + ".",
                            "Fix the cause, then redeliver the messages.",
                            display.apply(last.cause()));
                });
    }

    public static Stream<Found<StuckRow>> stuckOperations(JournalReport report) {
        return report.stuck().stream()
                .map(row -> found(
                        row,
                        "stuck " + row.id(),
                        Phrases.operation(row.name(), row.operationId()) + " is stuck.",
                        (row.unknown()
                                        ? "It is rolled back when an instance can read it, for example after a rolling update."
                                        : "Fix the cause, then retry the rollback.")
                                + " Or undo the work by hand, and mark the operation as resolved. The endpoint stuckoperations shows its arguments.",
                        row.problem()));
    }

    public static Optional<Finding> job(JobRow job) {
        List<String> findings = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        if (job.overdue()) {
            findings.add("is overdue");
            remedies.add(
                    job.running() == null
                            ? "A scheduled run did not start. Check the store, the lock of the job, and whether the scheduler has a free thread."
                            : "A run is taking too long. Take a thread dump of its instance, or restart it.");
        }
        if (job.longRun() != null) {
            findings.add("has been running for "
                    + Phrases.duration(job.longRun().duration().toMillis()) + ", which is unusually long");
            remedies.add("If it hangs, take a thread dump of " + job.longRun().instance() + ".");
        }
        RunRow skip = job.recentSkip();
        if (skip != null) {
            findings.add(
                    "has skipped " + skip.skippedTicks() + (Objects.equals(skip.skippedTicks(), 1) ? " tick" : " ticks")
                            + " from " + skip.tick() + " (" + skip.skipReason() + ")");
            remedies.add("Its history lists the skipped ticks. Set catchUp if such ticks must run later.");
        }
        if (job.pause() != null) {
            findings.add(describe(job.pause()));
            remedies.add(RESUME_REMEDY);
        }
        if (job.keepsFailing()) {
            findings.add("has failed " + job.failures() + " times in a row");
            remedies.add("The log of the instance that ran it has the exception. Fix the cause.");
        }
        return findings.isEmpty()
                ? Optional.empty()
                : Optional.of(finding(
                        "job " + job.name(),
                        "The job " + job.name() + " " + String.join(", and ", findings) + ".",
                        String.join(" ", remedies)));
    }

    /** @param warning the reason and the remedy */
    public static Finding unsharedJobs(Collection<String> nodes, String warning) {
        return finding(
                "jobs not shared", "The ticks of jobs are not shared by " + Phrases.instances(nodes) + ".", warning);
    }

    private static <T> Found<T> found(T row, String id, String sentence, String remedy, @Nullable String cause) {
        return new Found<>(new Finding(id, Status.UP, sentence, remedy, cause), row);
    }

    private static Finding finding(String id, String sentence, String remedy) {
        return new Finding(id, Status.UP, sentence, remedy, null);
    }
}
