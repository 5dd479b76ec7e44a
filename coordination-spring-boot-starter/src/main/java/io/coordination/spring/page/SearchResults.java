package io.coordination.spring.page;

import io.coordination.spring.page.Snapshot.Event;
import io.coordination.spring.page.Snapshot.Matches;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rows that a search has found, apart from the current locks and permits, which are in the overview itself.
 *
 * @param gaps the reasons why rows may be missing
 */
record SearchResults(
        List<Snapshot.EndedLock> endedLocks,
        List<Snapshot.Operation> operations,
        List<JournalSection.Stuck> stuckOperations,
        List<StoredSearch.Message> messages,
        List<DurableSection.DeadLetterEntry> storedDeadLetters,
        List<Snapshot.DeadLetterRow> deadLetters,
        List<TimerSection.Row> timers,
        List<MergedEvent> events,
        List<String> gaps) {

    /** Compares the rows of the instances again, because an instance may hide less than this one. */
    static SearchResults of(Search search, Collection<Snapshot> snapshots, StoredSearch stored) {
        List<Matches> all = snapshots.stream()
                .flatMap(snapshot -> Stream.ofNullable(snapshot.matches()))
                .toList();
        List<Event> events = all.stream()
                .flatMap(matches -> matches.events().stream())
                .filter(event -> search.isIn(event.text()))
                .sorted(Comparator.comparingLong(Event::millis))
                .toList();
        return new SearchResults(
                select(all, Matches::endedLocks, row -> row.matches(search)),
                select(all, Matches::operations, row -> row.matches(search)),
                List.copyOf(stored.stuckOperations),
                List.copyOf(stored.messages),
                List.copyOf(stored.deadLetters),
                select(all, Matches::deadLetters, row -> row.matches(search)),
                List.copyOf(stored.timers),
                MergedEvent.merge(events, StoredSearch.MAX_RESULTS),
                List.copyOf(stored.gaps));
    }

    private static <T> List<T> select(List<Matches> all, Function<Matches, List<T>> part, Predicate<T> isMatch) {
        return all.stream()
                .flatMap(matches -> part.apply(matches).stream())
                .filter(isMatch)
                .limit(StoredSearch.MAX_RESULTS)
                .toList();
    }
}
