package io.coordination.runtime.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

class IncidentLogsTests {

    private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
    private final Logger log = new EventRecordingLogger(new SubstituteLogger("test", events, false), events);
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private long now;
    private final FailureLog failures = new FailureLog(log, () -> now, timers::add);
    private final OutageLog outage = new OutageLog(() -> now, timers::add);

    @Test
    void repetitionsAreCountedForEachSubjectAndCause() {
        assertThat(IntStream.range(0, 500).filter(order -> isFirst("mail", "order " + order)))
                .containsExactly(0);
        assertThat(isFirst("sms", "down")).isTrue();
        assertThat(failures.isFirst(Level.WARN, "mail", new IllegalStateException("another place")))
                .isTrue();
        pass(10);
        assertThat(isFirst("mail", "again")).isFalse();
        pass(3_600);

        assertThat(isFirst("mail", "much later")).isTrue();
        assertThat(lines())
                .containsExactly(
                        "mail: 499 more with the same cause. The last one: java.lang.IllegalStateException: order 499",
                        "mail: 1 more with the same cause. The last one: java.lang.IllegalStateException: again");
    }

    @Test
    void oldestOfTooManySubjectsIsForgotten() {
        assertThat(IntStream.rangeClosed(0, 1_000)).allMatch(subject -> isFirst("job " + subject, ""));

        assertThat(isFirst("job 1", "")).isFalse();
        assertThat(isFirst("job 0", "")).isTrue();
    }

    @Test
    void outageEndsWhenItsLastWorkHasRecovered() {
        outage.onFailure(log, "Locking", "store", 0, "refused");
        outage.onRecovery(log);
        now++;
        for (int i = 0; i < 5; i++) {
            outage.onFailure(log, "Timers", "database", 0, "timeout");
            pass(40);
        }
        outage.onRecovery(log);
        outage.onRecovery(log);
        pass(3);

        assertThat(lines())
                .containsExactly(
                        "An outage has begun. Locking is waiting for the store, and will retry: refused",
                        "The outage continues. Affected: Locking; Timers. The last failure: timeout",
                        "The outage has ended after 200 s. Affected: Locking; Timers.");
    }

    @Test
    void outageWithoutAnEndDoesNotHideTheNext() {
        outage.onFailure(log, "Locking", "store", 0, "refused");
        pass(61);
        outage.onFailure(log, "Locking", "store", 0, "refused");

        assertThat(lines()).hasSize(2).allMatch(line -> line.startsWith("An outage has begun."));
    }

    private boolean isFirst(String subject, String message) {
        return failures.isFirst(Level.WARN, subject, new IllegalStateException(message));
    }

    private void pass(int seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
        timers.forEach(Runnable::run);
        timers.clear();
    }

    private List<String> lines() {
        return events.stream()
                .map(event -> MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()))
                .toList();
    }
}
