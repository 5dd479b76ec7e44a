package io.coordination.spring.actuate;

import io.coordination.durable.DurableListeners;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.runtime.Workers;
import io.coordination.spring.actuate.DurableReport.ListenerRow;
import io.coordination.spring.actuate.DurableReport.StoredLetterRow;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the listeners of durable topics. One query runs at a time, and concurrent callers share it. If it fails or takes more than 2 s,
 * they get the previous result with a problem. Safe for any thread.
 */
public final class DurableView {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.durable");

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_LISTENERS_WITH_LETTERS = 16;
    private static final int LETTERS_PER_LISTENER = 16;
    private static final int LETTERS_SEARCHED_FOR_RETIRED = 100;

    private final DurableListeners listeners;
    private final TimeSource time;
    private final boolean hideData;
    private final Executor thread = Workers.onDemand("coordination-backlog");
    private volatile DurableReport latest = new DurableReport(List.of(), List.of(), null, null);

    /** Belongs to the query that runs, and tells whether it has ended in time. Null while none runs. */
    private @Nullable CompletableFuture<Boolean> running;

    /** @param hideData whether payloads and the messages of exceptions are left out */
    public DurableView(DurableListeners listeners, TimeSource time, boolean hideData) {
        this.listeners = listeners;
        this.time = time;
        this.hideData = hideData;
    }

    /** {@return all listeners, and their oldest dead letters} Blocks for 2 s at most. */
    public DurableReport report() {
        return runningQuery().join() ? latest : latest.withProblem(Words.noAnswerWithin(TIMEOUT));
    }

    /** @param name of a topic or listener; null for all */
    DurableReport report(@Nullable String name, int maximum) {
        DurableReport all = report();
        return new DurableReport(
                all.listeners().stream()
                        .filter(row -> MessagesView.isNamed(name, row.listener(), row.topic()))
                        .limit(maximum)
                        .toList(),
                all.deadLetters().stream()
                        .filter(row -> MessagesView.isNamed(name, row.subscriber(), row.topic()))
                        .limit(maximum)
                        .map(StoredLetterRow::withoutPayload)
                        .toList(),
                all.readAt(),
                all.problem());
    }

    private CompletableFuture<Boolean> runningQuery() {
        CompletableFuture<Boolean> inTime = new CompletableFuture<>();
        synchronized (this) {
            if (running != null) {
                return running;
            }
            running = inTime;
        }
        thread.execute(() -> {
            try {
                latest = query();
            } catch (RuntimeException failure) {
                log.debug("The backlogs of durable listeners could not be read.", failure);
                latest = latest.withProblem(Words.databaseFailure(failure, hideData));
            } finally {
                synchronized (this) {
                    running = null;
                }
                inTime.complete(true);
            }
        });
        return inTime.completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Reads the dead letters by listener, so that many of one listener do not hide those of another. */
    private DurableReport query() {
        List<ListenerRow> rows =
                listeners.backlogs().stream().map(ListenerRow::of).toList();
        Stream<String> registered =
                rows.stream().filter(row -> row.deadLetters() > 0).map(ListenerRow::listener);
        // A retired listener has no backlog, so only its dead letters name it
        Stream<String> ofOldestLetters = listeners.deadLetters(null, LETTERS_SEARCHED_FOR_RETIRED).stream()
                .map(StoredDeadLetter::listener);
        List<StoredLetterRow> letters = Stream.concat(ofOldestLetters, registered)
                .distinct()
                .limit(MAX_LISTENERS_WITH_LETTERS)
                .flatMap(listener -> listeners.deadLetters(listener, LETTERS_PER_LISTENER).stream())
                .map(letter -> StoredLetterRow.of(letter, hideData).shortened())
                .sorted(Comparator.comparing(StoredLetterRow::at))
                .toList();
        return new DurableReport(rows, letters, Instant.EPOCH.plus(time.micros(), ChronoUnit.MICROS), null);
    }
}
