package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnansweredSearchesTests {

    @Test
    void oldestSearchIsForgottenAndCountedAtTheLimit() {
        UnansweredSearches searches = new UnansweredSearches();
        Permit first = new Permit(Resource.named("exports"), 0, 3);
        List<Ticket> tickets = IntStream.rangeClosed(1, 10_001)
                .mapToObj(micros -> new Ticket(micros, new ProcessId("a", 1)))
                .toList();

        tickets.forEach(ticket -> searches.add(first, ticket));

        assertThat(searches.forgotten()).isOne();
        assertThat(searches.otherPermits(first.resource(), tickets.get(0))).isEmpty();
        assertThat(searches.otherPermits(first.resource(), tickets.get(1))).hasSize(2);
    }
}
