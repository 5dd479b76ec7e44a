package io.coordination.spring.page;

import io.coordination.durable.LogEntry;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.durable.TopicProgress;
import io.coordination.durable.internal.TopicReader;
import io.coordination.spring.actuate.DurableReport.StoredDeadLetterRow;
import io.coordination.spring.actuate.JournalReport.StuckRow;
import io.coordination.spring.actuate.JournalView;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.MessageContent;
import io.coordination.timer.internal.StoredTimer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One search in the database. Payloads are stored encoded, so it reads a bounded number of rows and compares them here.
 * One thread searches, and another may read the results so far.
 */
final class StoredSearch {

    static final int MAX_RESULTS = 50;

    private static final int PAGE_SIZE = 200;
    private static final int MAX_SCANNED = 10_000;

    /** Each stuck operation takes a query of its own. */
    private static final int MAX_SCANNED_OPERATIONS = 1_000;

    /** @param pendingFor the listeners that have the message in their backlog */
    record Message(String message, String topic, MessageContent content, List<String> pendingFor) {}

    final List<JournalSection.Stuck> stuckOperations = new CopyOnWriteArrayList<>();
    final List<Message> messages = new CopyOnWriteArrayList<>();
    final List<DurableSection.DeadLetterEntry> deadLetters = new CopyOnWriteArrayList<>();
    final List<TimerSection.Row> timers = new CopyOnWriteArrayList<>();

    /** The reasons why the results may be incomplete. */
    final List<String> gaps = new CopyOnWriteArrayList<>();

    private final Search search;
    private final DataFilter filter;
    private volatile boolean isAbandoned;

    StoredSearch(Search search, DataFilter filter) {
        this.search = search;
        this.filter = filter;
    }

    /** Ends the search after the current query. */
    void abandon(String reason) {
        isAbandoned = true;
        gaps.add("The search is incomplete. " + reason);
    }

    void findTimers(TimerSection section) {
        Set<String> handles = new HashSet<>();
        Consumer<StoredTimer> compare = timer -> {
            TimerSection.Row row = section.toRow(timer, search);
            if (row.matches(search) && timers.size() < MAX_RESULTS && handles.add(timer.handle())) {
                timers.add(row);
            }
        };
        section.findById(filter.text(search.text())).forEach(compare);
        this.<StoredTimer>scan("timers", section::listAfter, timers, compare);
    }

    void findInTopics(TopicReader reader, DurableSection section) {
        List<TopicProgress> topics = reader.topics();
        if (topics.isEmpty()) {
            return;
        }
        this.<StoredDeadLetter>scan("stored dead letters", reader::deadLettersAfter, deadLetters, letter -> {
            DurableSection.DeadLetterEntry row = section.toEntry(filter.apply(StoredDeadLetterRow.of(letter)), search);
            if (row.matches(search)) {
                deadLetters.add(row);
            }
        });
        if (!search.isForFailures()) {
            topics.forEach(topic -> findMessages(reader, topic));
        }
    }

    private void findMessages(TopicReader reader, TopicProgress topic) {
        Pages<LogEntry> pages = (last, maximum) -> reader.messagesAfter(topic, last, maximum);
        scan("messages of " + topic.topic(), pages, messages, entry -> {
            String id = entry.id().toString();
            MessageContent content = filter.apply(MessageContent.of(entry.payload(), entry.headers()));
            if (search.isIn(topic.topic()) || search.isInContent(content) || search.isMessageId(id)) {
                messages.add(new Message(
                        id, topic.topic(), content.excerpt(search.text()), reader.pendingListeners(topic, entry)));
            }
        });
    }

    void findStuckOperations(JournalView journal, JournalSection section) {
        List<StuckRow> rows = isAbandoned ? List.of() : journal.queryStuck(MAX_SCANNED_OPERATIONS);
        rows.stream()
                .map(section::toRow)
                .filter(row -> search.isForFailures() || search.isIn(row.operation(), row.arguments(), row.problem()))
                .limit(MAX_RESULTS)
                .forEach(stuckOperations::add);
        if (rows.size() == MAX_SCANNED_OPERATIONS) {
            reportLimit(MAX_SCANNED_OPERATIONS, "stuck operations");
        }
    }

    interface Pages<T> {
        List<T> after(@Nullable T last, int maximum);
    }

    /** Passes rows to {@code compare} until there are no more, it has filled the results, or the limit is reached. */
    <T> void scan(String subject, Pages<T> pages, List<?> results, Consumer<T> compare) {
        T last = null;
        for (int scanned = 0; !isAbandoned && results.size() < MAX_RESULTS; scanned += PAGE_SIZE) {
            if (scanned >= MAX_SCANNED) {
                reportLimit(MAX_SCANNED, subject);
                return;
            }
            List<T> page = pages.after(last, PAGE_SIZE);
            for (int i = 0; i < page.size() && results.size() < MAX_RESULTS; i++) {
                compare.accept(page.get(i));
            }
            if (page.size() < PAGE_SIZE) {
                return;
            }
            last = page.get(PAGE_SIZE - 1);
        }
    }

    private void reportLimit(int limit, String subject) {
        gaps.add(String.format(Locale.ROOT, "Only the first %,d %s were searched.", limit, subject));
    }
}
