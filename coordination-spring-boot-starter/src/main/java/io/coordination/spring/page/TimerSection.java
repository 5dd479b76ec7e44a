package io.coordination.spring.page;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.internal.monitoring.DatabaseCalls;
import io.coordination.spring.internal.monitoring.MessageContent;
import io.coordination.spring.internal.monitoring.SharedQuery;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Problem;
import io.coordination.time.TimeSource;
import io.coordination.timer.internal.StoredTimer;
import io.coordination.timer.internal.TimerService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The dashboard's timers and their actions. All instances share them, so only the one that serves the dashboard reads them. */
final class TimerSection {

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");
    private static final int MAX_ROWS = 20;
    private static final Duration LATE_AFTER = Duration.ofSeconds(5);

    /**
     * @param pending null until the timers have been counted
     * @param rows the timers that are due first
     */
    record Rows(@Nullable Long pending, List<Row> rows) {}

    /** @param millis the time until the timer is due, which is negative afterwards */
    record Row(
            String topic,
            String id,
            String dueAt,
            long millis,
            boolean late,
            MessageContent content,
            List<Action> actions) {

        boolean matches(Search search) {
            return search.isIn(topic, id) || search.isInContent(content);
        }
    }

    /** @param rows null if the application uses no timers */
    record Report(@Nullable Rows rows, List<Problem> problems) {
        static final Report NONE = new Report(null, List.of());
    }

    private final TimerService timers;
    private final String node;
    private final @Nullable String token;
    private final PageSettings settings;
    private final SharedQuery<List<StoredTimer>> first;
    private final DatabaseCalls calls;

    TimerSection(TimerService timers, String node, @Nullable String token, PageSettings settings, TimeSource time) {
        this.timers = timers;
        this.node = node;
        this.token = token;
        this.settings = settings;
        this.first = new SharedQuery<>(
                "database", () -> timers.store.list(MAX_ROWS), List.of(), time, settings.filter(), log);
        this.calls = new DatabaseCalls(settings.filter(), log);
    }

    Report report() {
        if (!timers.isActive()) {
            return Report.NONE;
        }
        Long count = timers.count.get();
        SharedQuery.Reading<List<StoredTimer>> reading = first.read();
        List<StoredTimer> due = reading.value();
        Long pending = due.size() < MAX_ROWS ? Long.valueOf(due.size()) : count;
        Rows rows = new Rows(
                pending, due.stream().map(timer -> toRow(timer, Search.ALL)).toList());
        String failure = reading.problem();
        if (failure != null) {
            Problem unreadable =
                    Problem.unreadable("timers", node, "the timers", "database", failure, reading.readAt());
            return new Report(rows, List.of(unreadable));
        }
        return new Report(rows, !due.isEmpty() && isLate(due.get(0)) ? List.of(toProblem(due.get(0))) : List.of());
    }

    private static boolean isLate(StoredTimer timer) {
        return timer.dueIn().plus(LATE_AFTER).isNegative();
    }

    private Problem toProblem(StoredTimer timer) {
        return Problem.of(
                "late timers",
                "A timer of the topic \"" + timer.topic() + "\" is due, but has not fired.",
                "Look for an open transaction that has set or cancelled it. If many timers are late, check the database and the logs.",
                Map.of("Id", settings.display(timer.id()), "Due", timer.dueAt().toString()));
    }

    /** Returns the timers with exactly this id, however many timers there are. Blocks. */
    List<StoredTimer> findById(String id) {
        return timers.isActive() ? timers.search(id) : List.of();
    }

    /** Returns a page of all timers, beginning with those that are due first. Blocks. */
    List<StoredTimer> listAfter(@Nullable StoredTimer last, int maximum) {
        if (!timers.isActive()) {
            return List.of();
        }
        return last == null ? timers.store.list(maximum) : timers.store.listAfter(last, maximum);
    }

    Row toRow(StoredTimer timer, Search search) {
        String id = settings.display(timer.id());
        // The topic and the id are there for the audit log
        String target = String.join(Action.SEPARATOR, timer.topic(), id, timer.handle());
        return new Row(
                timer.topic(),
                id,
                timer.dueAt().toString(),
                timer.dueIn().toMillis(),
                isLate(timer),
                settings.filter()
                        .apply(MessageContent.of(timer.payload(), timer.headers()))
                        .excerpt(search.text()),
                Action.offered(
                        Action.of(Action.FIRE_TIMER, node, target, token),
                        Action.of(Action.CANCEL_TIMER, node, target, token)));
    }

    String fire(String target) {
        return change(target, timers::fireNow, "The timer fires now.");
    }

    String cancel(String target) {
        return change(target, timers.store::delete, "The timer is cancelled.");
    }

    private String change(String target, Predicate<String> change, String success) {
        String handle = target.substring(target.lastIndexOf(Action.SEPARATOR) + 1);
        return calls.change(
                () -> {
                    String outcome =
                            change.test(handle) ? success : "That timer has fired, or was cancelled or replaced.";
                    log.info("{}: {}", target.replace(Action.SEPARATOR, " "), outcome);
                    return outcome;
                },
                failure -> failure);
    }
}
