package io.coordination.durable;

import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.KeyTransaction.Snapshot;
import io.coordination.durable.KeyTransaction.StoredKeys;
import io.coordination.durable.Poll.Claim;
import io.coordination.durable.Poll.Release;
import io.coordination.durable.internal.Scan;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes one {@link Poll}: releases keys, groups new messages by key, and leases the keys that are due. The outcome
 * depends only on the data that the transaction reads.
 */
final class KeyAssignment {

    /**
     * Returned in place of the key of a message if that key is not known yet. Any later message may have the same key,
     * so the poll assigns none of them.
     */
    static final String UNKNOWN_KEY = "?";

    private static final long LEASE_MICROS = TimeUnit.MICROSECONDS.convert(Poll.LEASE);

    /** A poll returns about this many stored messages, but at least one per key. */
    private static final int MAX_MESSAGES_PER_POLL = 256;

    private static final int MAX_MESSAGES_PER_KEY = 32;

    private final Poll poll;
    private final Snapshot snapshot;
    private final List<LogEntry> newMessages;
    private final long now;

    /** All known rows, with the changes applied. */
    private final Map<String, KeyRow> rows = new LinkedHashMap<>();

    private final Map<String, KeyRow> changedRows = new LinkedHashMap<>();
    private final Set<String> deletedKeys = new LinkedHashSet<>();
    private final List<Claim> claims = new ArrayList<>();

    private KeyAssignment(Poll poll, Scan scan, Snapshot snapshot) {
        this.poll = poll;
        this.snapshot = snapshot;
        this.newMessages = snapshot.messages().stream().filter(scan::isForPoll).toList();
        this.now = snapshot.now();
        snapshot.earliest().forEach(row -> rows.put(row.key(), row));
        snapshot.requested().forEach(row -> rows.put(row.key(), row));
    }

    /**
     * Executes the poll within the given transaction.
     *
     * @param keyExtractor returns the storage key of a message, {@link #UNKNOWN_KEY}, or null if the message is not for
     *     this listener
     */
    static Poll.Result execute(
            Poll poll, Scan scan, KeyTransaction transaction, Function<LogEntry, @Nullable String> keyExtractor) {
        List<String> requestedKeys = Stream.concat(
                        poll.releases().stream().map(Release::key), poll.keysToRenew().stream())
                .toList();
        Snapshot snapshot = transaction.begin(requestedKeys, poll.maxKeys() + 1, poll.pageSize(), scan);
        return new KeyAssignment(poll, scan, snapshot).assign(transaction, keyExtractor);
    }

    private Poll.Result assign(KeyTransaction transaction, Function<LogEntry, @Nullable String> keyExtractor) {
        poll.releases().forEach(this::release);
        poll.keysToRenew().forEach(this::renew);
        List<KeyRow> dueRows = dueRows();
        List<KeyRow> suspects = dueRows.stream()
                .filter(row -> poll.crashLimit().mustRunAlone(row.attempts(), row.crashes()))
                .limit(1)
                .toList();
        return poll.isAlone() || !suspects.isEmpty()
                ? assignSuspect(transaction, suspects)
                : assignKeys(transaction, dueRows, keyExtractor);
    }

    private Poll.Result assignSuspect(KeyTransaction transaction, List<KeyRow> suspects) {
        List<KeyRow> claimed = poll.isAlone() ? suspects : List.of();
        StoredKeys stored =
                transaction.read(List.of(), claimed.stream().map(KeyRow::key).toList(), 1);
        claimed.forEach(row -> claim(row, stored.deliveries().getOrDefault(row.key(), List.of())));
        transaction.write(0, Map.of(), List.copyOf(changedRows.values()), List.copyOf(deletedKeys));
        return new Poll.Result(claims, Duration.ZERO, false, !poll.isAlone());
    }

    private Poll.Result assignKeys(
            KeyTransaction transaction, List<KeyRow> dueRows, Function<LogEntry, @Nullable String> keyExtractor) {
        List<LogEntry> page = dueRows.size() < poll.maxKeys() ? newMessages : List.of();
        Map<Long, String> deliveries = new LinkedHashMap<>();
        Map<String, List<LogEntry>> messagesByKey = new LinkedHashMap<>();
        long cursor = 0;
        boolean isBlocked = false;
        for (LogEntry entry : page) {
            String key = keyExtractor.apply(entry);
            isBlocked = UNKNOWN_KEY.equals(key);
            if (isBlocked) {
                break;
            }
            cursor = entry.position();
            if (key != null) {
                deliveries.put(entry.position(), key);
                messagesByKey.computeIfAbsent(key, unused -> new ArrayList<>()).add(entry);
            }
        }
        boolean areAllRowsKnown = snapshot.earliest().size() <= poll.maxKeys();
        StoredKeys stored = transaction.read(
                areAllRowsKnown ? List.of() : List.copyOf(messagesByKey.keySet()),
                dueRows.stream().map(KeyRow::key).toList(),
                Math.clamp(MAX_MESSAGES_PER_POLL / Math.max(1, dueRows.size()), 1, MAX_MESSAGES_PER_KEY));
        dueRows.forEach(row -> claim(row, stored.deliveries().getOrDefault(row.key(), List.of())));
        // If a key already has a row, its new messages queue behind the earlier ones
        messagesByKey
                .keySet()
                .removeIf(key ->
                        rows.containsKey(key) || (stored.existing().contains(key) && !deletedKeys.contains(key)));
        addKeys(messagesByKey);

        transaction.write(cursor, deliveries, List.copyOf(changedRows.values()), List.copyOf(deletedKeys));
        boolean isPageFull = !isBlocked && !page.isEmpty() && page.size() == poll.pageSize();
        boolean hasMore = isPageFull || page.size() < newMessages.size() || poll.pageSize() == 0;
        boolean needsLargerPage = isPageFull && claims.size() < poll.maxKeys();
        return new Poll.Result(claims, hasMore ? Duration.ZERO : timeUntilNextPoll(), needsLargerPage, false);
    }

    private void release(Release release) {
        KeyRow row = findOwnedRow(release.key());
        if (row == null) {
            return;
        }
        if (row.first() == release.position()) {
            // A message that has failed with an exception does not crash its instance
            KeyRow previous = row.forFirstMessage();
            int crashes = release.attempts() > previous.attempts() ? 0 : previous.crashes();
            long dueAt = now + TimeUnit.MICROSECONDS.convert(release.backoff());
            put(new KeyRow(row.key(), "", dueAt, release.position(), release.attempts(), row.first(), crashes));
        } else {
            put(row.with("", now));
        }
    }

    private void renew(String key) {
        KeyRow row = findOwnedRow(key);
        if (row != null) {
            put(row.with(poll.owner(), now + LEASE_MICROS));
        }
    }

    /** Returns the row if this instance owns the key, or null if another instance has taken it over. */
    private @Nullable KeyRow findOwnedRow(String key) {
        KeyRow row = rows.get(key);
        return row != null && row.owner().equals(poll.owner()) ? row : null;
    }

    /**
     * Returns the keys to claim. Deletes the keys that have no deliveries and no lease. A lease that another process
     * has let expire counts as a crash.
     */
    private List<KeyRow> dueRows() {
        List<KeyRow> dueRows = rows.values().stream()
                .filter(row -> row.dueAt() <= now && !poll.heldKeys().contains(row.key()))
                .sorted(Comparator.comparingLong(KeyRow::dueAt))
                .toList();
        for (KeyRow row : dueRows) {
            if (row.first() == 0) {
                rows.remove(row.key());
                changedRows.remove(row.key());
                deletedKeys.add(row.key());
            }
        }
        return dueRows.stream()
                .filter(row -> row.first() != 0)
                .limit(poll.maxKeys())
                .map(KeyRow::forFirstMessage)
                .map(row -> row.owner().isEmpty() || row.owner().equals(poll.owner()) ? row : row.withCrash())
                .toList();
    }

    private void addKeys(Map<String, List<LogEntry>> messagesByKey) {
        // Earlier keys get earlier times, so that they are claimed first
        long dueAt = now - messagesByKey.size();
        for (Map.Entry<String, List<LogEntry>> keyMessages : messagesByKey.entrySet()) {
            List<LogEntry> messages = keyMessages.getValue();
            KeyRow row = new KeyRow(
                    keyMessages.getKey(), "", ++dueAt, 0, 0, messages.getFirst().position());
            deletedKeys.remove(row.key());
            put(row);
            if (claims.size() < poll.maxKeys() && !poll.heldKeys().contains(row.key())) {
                claim(row, messages);
            }
        }
    }

    private void claim(KeyRow row, List<LogEntry> messages) {
        put(row.with(poll.owner(), now + LEASE_MICROS));
        boolean hasFailed = !messages.isEmpty() && messages.getFirst().position() == row.failedPosition();
        claims.add(new Claim(row.key(), messages, hasFailed ? row.attempts() : 0, hasFailed ? row.crashes() : 0));
    }

    private void put(KeyRow row) {
        rows.put(row.key(), row);
        changedRows.put(row.key(), row);
    }

    private @Nullable Duration timeUntilNextPoll() {
        // Unread rows are due no earlier than the last row that was read
        List<KeyRow> earliest = snapshot.earliest();
        Stream<KeyRow> unread = earliest.size() > poll.maxKeys() && !deletedKeys.isEmpty()
                ? Stream.of(earliest.getLast())
                : Stream.empty();
        return Stream.concat(
                        rows.values().stream().filter(row -> !poll.heldKeys().contains(row.key())), unread)
                .map(row -> Duration.of(Math.max(0, row.dueAt() - now), ChronoUnit.MICROS))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
