package io.coordination.spring.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.internal.monitoring.DataFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StoredSearchTests {

    private final StoredSearch search = new StoredSearch(Search.ALL, DataFilter.SHOW);
    private final List<Integer> compared = new ArrayList<>();

    @Test
    void endlessTableIsSearchedUpToTheLimit() {
        search.<Integer>scan("timers", StoredSearchTests::numbersAfter, List.of(), compared::add);

        assertThat(compared).isEqualTo(numbersAfter(null, 10_000));
        assertThat(search.gaps).containsExactly("Only the first 10,000 timers were searched.");
    }

    @Test
    void abandonedSearchReadsNothing() {
        search.abandon("Timed out.");

        search.<Integer>scan("timers", StoredSearchTests::numbersAfter, List.of(), compared::add);

        assertThat(compared).isEmpty();
    }

    private static List<Integer> numbersAfter(@Nullable Integer last, int maximum) {
        int first = last == null ? 0 : last + 1;
        return IntStream.range(first, first + maximum).boxed().toList();
    }
}
