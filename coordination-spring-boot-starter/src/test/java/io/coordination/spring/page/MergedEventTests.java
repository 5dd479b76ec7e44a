package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.operation.RollbackReport;
import io.coordination.spring.page.Snapshot.Event;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MergedEventTests {

    @Test
    void equalReportsFromDifferentInstancesAreMerged() {
        assertThat(merged(new Event("b", 100, "up"), new Event("c", 200, "down"), new Event("a", 3_000, "up")))
                .containsExactly("up [a, b] 1", "down [c] 1");
    }

    @Test
    void repeatedOrMuchOlderReportCountsAsRepetition() {
        assertThat(merged(new Event("a", 100, "up"), new Event("a", 200, "up"), new Event("b", 60_000, "up")))
                .containsExactly("up [a, b] 3");
    }

    @Test
    void repeatedRollbackFailureIsNamedAndDisplacesNoOtherEvent() {
        Timeline timeline = new Timeline(PageSettings.DEFAULTS, new VirtualTime());
        timeline.add("up");
        for (int i = 0; i < 20; i++) {
            timeline.rolledBack(new RollbackReport(
                    "charge:7", "charge", 1, Duration.ZERO, false, new IllegalStateException(), null, false, null));
        }

        assertThat(merged(timeline.latest("a", Search.ALL, 2).toArray(Event[]::new)))
                .containsExactly("The rollback of charge:7 failed. [a] 20", "up [a] 1");
    }

    private static List<String> merged(Event... events) {
        return MergedEvent.merge(List.of(events), 50).stream()
                .map(event -> event.text() + " " + event.nodes() + " " + event.times())
                .toList();
    }
}
