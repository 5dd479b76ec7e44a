package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.page.Snapshot.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

class MergedEventTests {

    @Test
    void equalReportsFromDifferentInstancesAreMerged() {
        assertThat(merged(new Event("b", 100, "up"), new Event("c", 200, "down"), new Event("a", 3_000, "up")))
                .containsExactly("up [a, b]", "down [c]");
    }

    @Test
    void repeatedOrMuchOlderReportIsSeparateEvent() {
        assertThat(merged(new Event("a", 100, "up"), new Event("a", 200, "up"), new Event("b", 60_000, "up")))
                .containsExactly("up [a]", "up [a]", "up [b]");
    }

    private static List<String> merged(Event... events) {
        return MergedEvent.merge(List.of(events), 50).stream()
                .map(event -> event.text() + " " + event.nodes())
                .toList();
    }
}
