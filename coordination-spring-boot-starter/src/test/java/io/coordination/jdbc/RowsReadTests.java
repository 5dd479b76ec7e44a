package io.coordination.jdbc;

import static io.coordination.jdbc.DurableInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.durable.Cursor;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.DeadLetterStore;
import io.coordination.durable.DurableStore;
import io.coordination.durable.KeyTransaction;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.Scan;
import io.coordination.durable.internal.UnsavedGap;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.job.JobStore;
import io.coordination.journal.Change;
import io.coordination.journal.End;
import io.coordination.journal.Intent;
import io.coordination.journal.Progress;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.state.StoredState;
import io.coordination.timer.internal.DueTime;
import io.coordination.timer.internal.TimerName;
import io.coordination.timer.internal.TimerStore;
import io.coordination.work.internal.Headers;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.DigestUtils;

/**
 * Runs the recurring statements of each feature, first on small tables, so that their plans are cached, and then on
 * large ones. A single scan of a large table reads more rows than all of them together may.
 *
 * <p>Left out are the statements that count a backlog, the hourly sweeps, and those of the outbox and the mailbox,
 * which hold only messages in transit.
 */
@Timeout(120)
@Tag("integration")
class RowsReadTests {

    private static final int TEN_THOUSANDS = 2;
    private static final int MAX_ROWS = 10_000;

    /** PostgreSQL caches a plan after the driver and the server have each run the statement five times. */
    private static final int RUNS_ON_SMALL_TABLES = 12;

    private static final Duration HOUR = Duration.ofHours(1);
    private static final String UNUSED_LOCK = "concat(id, id), 'seat', id, '', 0, '', 0, 0, '', 0, 0, ''";
    private static final String TOPIC = "sales";
    private static final ListenerName SHIPPING = new ListenerName(TOPIC, "shipping");
    private static final ProcessId WEB = new ProcessId("web", 1);
    private static final OutboxTable OUTBOX = new OutboxTable(OutboxTable.DEFAULT_NAME, "shop");

    private interface Round {
        void run(int number) throws Exception;
    }

    /** @param connections those of the feature, which are closed at the end */
    private static void assertReadsFewRows(
            MeasuredDatabase database, Round round, Runnable fill, AutoCloseable connections) throws Exception {
        long before;
        try (connections) {
            for (int number = 0; number < RUNS_ON_SMALL_TABLES; number++) {
                round.run(number);
            }
            fill.run();
            // PostgreSQL counts only the rows of connections that have ended, and new ones would have no cached plans
            before = database.isPostgres ? 0 : database.rowsRead();
            round.run(RUNS_ON_SMALL_TABLES);
        }
        assertThat(database.rowsRead() - before).isBetween(1L, (long) MAX_ROWS);
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void topicsBesideABacklogOfOneKey(RealDatabase kind) throws Exception {
        try (MeasuredDatabase database = new MeasuredDatabase(kind, OutboxTable.SCRIPT, JdbcDurableStore.SCRIPT)) {
            Topic topic = new Topic(database);
            DurableTables tables = JdbcTopicTables.onPool(OUTBOX, "", database.pool);
            Map<String, String> ids = new HashMap<>();
            new JdbcTemplate(database.pool).query("select kind, id from " + tables.cursor, (RowCallbackHandler)
                    row -> ids.put(row.getString(1), "'" + row.getString(2) + "'"));

            assertReadsFewRows(
                    database,
                    number -> topic.deliver(2),
                    () -> {
                        database.fill(
                                tables.log,
                                TEN_THOUSANDS,
                                "id, " + ids.get("HEAD") + ", 1000000 + n, n, 'web/1', n, null, null, '', null");
                        database.fill(tables.delivery, TEN_THOUSANDS, ids.get("ONCE") + ", 1000000 + n, md5('1')");
                        // Keys that wait for their retry, the first of which has all the deliveries
                        database.fill(
                                tables.key,
                                TEN_THOUSANDS,
                                "id, " + ids.get("ONCE") + ", '', 9000000000000000 + n, 0, 1");
                        database.fill(
                                tables.cursor,
                                TEN_THOUSANDS,
                                "id, 'other cluster', 'READER', 'sales', 'mails', id, 0, 0");
                        database.fill(
                                tables.deadLetter,
                                TEN_THOUSANDS,
                                "id, '" + tables.scope + "', n, 'sales', 'mails', '', 'web/1', n, 1, '', '', null");
                    },
                    topic);
        }
    }

    @ParameterizedTest
    @StoreSource("POSTGRESQL")
    @SuppressWarnings("try") // The backup only has to stay open
    void topicsBesideABackup(RealDatabase kind) throws Exception {
        try (MeasuredDatabase database = new MeasuredDatabase(kind, OutboxTable.SCRIPT, JdbcDurableStore.SCRIPT);
                Connection backup = database.beginBackup()) {
            try (Topic topic = new Topic(database)) {
                topic.deliver(1_000);
            }
            // Floors stay a moment behind the present
            eventually(() -> {
                try (Topic topic = new Topic(database)) {
                    topic.store.cursors().queryProgress("web", List.of(SHIPPING));
                }
                long before = database.rowsRead();
                try (Topic topic = new Topic(database)) {
                    topic.deliver(1);
                }
                assertThat(database.rowsRead() - before).isLessThan(700);
            });
        }
    }

    @ParameterizedTest
    @StoreSource("POSTGRESQL")
    void floorStaysBelowAMessageWhoseCommitIsLate(RealDatabase kind) throws Exception {
        try (MeasuredDatabase database = new MeasuredDatabase(kind, OutboxTable.SCRIPT, JdbcDurableStore.SCRIPT);
                Topic topic = new Topic(database);
                Connection late = database.beginBackup()) {
            new JdbcTemplate(new SingleConnectionDataSource(late, true))
                    .update(
                            "insert into coordination_outbox_log select 'late', id, 0, 1, 'web/1', 1, null, null, '', null from coordination_outbox_cursor where kind = 'HEAD'");
            topic.deliver(300);

            late.commit();

            assertThat(topic.store.log().assignPositions(TOPIC, 9)).isOne();
        }
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void timersBesideDueAndPendingOnes(RealDatabase kind) throws Exception {
        try (MeasuredDatabase database = new MeasuredDatabase(
                kind, OutboxTable.SCRIPT, JdbcDurableStore.SCRIPT, "io/coordination/jdbc/timer.sql")) {
            Topic topic = new Topic(database);
            TimerStore timers = topic.tables.timers(() -> {});
            TimerName name = new TimerName(TOPIC, "1");
            Round round = number -> {
                timers.set(name, new DueTime.After(1), Body.of(new byte[1]), Headers.NONE);
                timers.set(name, new DueTime.At(0), Body.of(new byte[1]), Headers.NONE);
                assertThat(timers.makeDue(timers.find(List.of(name)).get(0).handle()))
                        .isTrue();
                assertThat(timers.list(9)).isNotEmpty();
                assertThat(timers.fire(WEB, timers.readDueTimes(0).first(), any -> false))
                        .isNotEmpty();
                assertThat(timers.cancel(name)).isFalse();
            };
            String values = "id, '" + DurableTables.scopeOf(OUTBOX, "")
                    + "', n + mod(n, 2) * 9000000000000000, id, 'sales', id, '', '', ''";

            assertReadsFewRows(
                    database, round, () -> database.fill(OUTBOX.name() + "_timer", TEN_THOUSANDS, values), topic);
        }
    }

    /** The statements of a publisher, a listener and the heartbeat. */
    private static final class Topic implements AutoCloseable {

        final DurableStore store;
        private final JdbcDurableStore tables;
        private final JdbcTemplate jdbc;
        private final TransactionTemplate transaction;

        Topic(MeasuredDatabase database) {
            jdbc = new JdbcTemplate(database.pool);
            JdbcTransactionManager manager = new JdbcTransactionManager(database.pool);
            TransactionTracker.attachTo(manager);
            transaction = new TransactionTemplate(manager);
            tables =
                    new JdbcDurableStore(new JdbcOutbox(database.pool, OUTBOX), "", transaction::getTransactionManager);
            store = tables.store();
            store.cursors()
                    .change(
                            TOPIC,
                            progress -> new Changes(
                                    List.of(new Cursor(Kind.ONCE, TOPIC, SHIPPING.name(), "", 0, 0)), List.of()));
        }

        void deliver(int count) throws Exception {
            List<String> keys = new ArrayList<>();
            transaction.executeWithoutResult(status -> {
                IntStream.range(0, count)
                        .forEach(number -> keys.add(store.log()
                                .append(WEB, TOPIC, Body.of(new byte[1]), Headers.NONE, () -> {})
                                .row()
                                .key()));
                // Has the messages written, so that they need new timestamps
                jdbc.execute("select 1");
            });
            List<LogEntry> entries = claim(count);
            pollWithScan();
            store.log().findPositions(keys);
            for (LogEntry entry : entries) {
                assertThat(store.deliveries().handle(SHIPPING, entry, HOUR, () -> {}))
                        .isTrue();
            }
            release(entries);

            long last = entries.get(count - 1).position();
            Gap gap = Gap.after(entries.getLast());
            store.cursors()
                    .pass(List.of(
                            new UnsavedGap(SHIPPING, "", gap),
                            new UnsavedGap(SHIPPING, "web", new Gap(0, last, gap.lastKey()))));
            store.cursors()
                    .change(
                            TOPIC,
                            progress ->
                                    new Changes(List.of(new Cursor(Kind.START, TOPIC, "", "", last, 0)), List.of()));
            store.log().findFirstPositionSince(TOPIC, 0);
            assertThat(store.log().deleteHandled(TOPIC, last, count)).isEqualTo(count);
            store.cursors().queryProgress("web", List.of(SHIPPING));
            store.types().read(TOPIC);
            store.deadLetters().find(new DeadLetterStore.Filter(null, null, null), 9);
        }

        private List<LogEntry> claim(int count) {
            return store.deliveries()
                    .assignPositionsAndRunExclusively(store.log(), SHIPPING, count, assigned -> {}, keys -> {
                        KeyTransaction.Snapshot snapshot = keys.begin(List.of(), 9, count);
                        List<LogEntry> entries = snapshot.messages();
                        keys.read(
                                keysOf(entries),
                                snapshot.earliest().stream().map(KeyRow::key).toList(),
                                4);
                        keys.write(
                                entries.get(count - 1).position(),
                                entries.stream().collect(Collectors.toMap(LogEntry::position, Topic::keyOf)),
                                entries.stream()
                                        .map(entry -> new KeyRow(keyOf(entry), "web/1", snapshot.now(), 0, 0, 0))
                                        .toList(),
                                List.of());
                        return entries;
                    });
        }

        /** Skips most of the backlog, once the log has one. */
        private void pollWithScan() {
            NavigableMap<Long, String> wanted = new TreeMap<>(Map.of(1_000_001L, idOf(1), 1_015_000L, idOf(15_000)));
            Scan scan = new Scan(0, wanted, new Gap(1_015_000, 1_019_000, idOf(19_000)));
            store.deliveries().runExclusively(SHIPPING, keys -> keys.begin(List.of(), 9, 9, scan));
        }

        private static String idOf(int row) {
            return DigestUtils.md5DigestAsHex(Integer.toString(row).getBytes(StandardCharsets.UTF_8));
        }

        private void release(List<LogEntry> entries) {
            store.deliveries().runExclusively(SHIPPING, keys -> {
                keys.begin(keysOf(entries), 9, 0);
                keys.write(0, Map.of(), List.of(), keysOf(entries));
                return true;
            });
        }

        private static List<String> keysOf(List<LogEntry> entries) {
            return entries.stream().map(Topic::keyOf).toList();
        }

        private static String keyOf(LogEntry entry) {
            return "key " + entry.position();
        }

        @Override
        public void close() {
            tables.close();
        }
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void operationsBesideRetainedResults(RealDatabase kind) throws Exception {
        try (MeasuredDatabase database = new MeasuredDatabase(kind, JournalTable.SCRIPT)) {
            JournalTable table = new JournalTable(JournalTable.DEFAULT_NAME, "shop");
            JdbcJournal journal = new JdbcJournal(database.pool, null, table, "web", JdbcJournalTables.SETTINGS);
            JdbcTemplate jdbc = new JdbcTemplate(database.pool);
            List<Resource> locks = List.of(Resource.of("seat", "1"));
            Round round = number -> {
                String attempt = "%032d".formatted(number);
                String id = Intent.stepIdOf(attempt, 0);
                Intent intent = new Intent(id, id, "charge", "order " + number, true, "", locks, "[]", "", true, HOUR);
                Progress open = new Progress(Progress.State.OPEN, "web", 0, 0, "", Duration.ZERO);
                journal.renew("web", HOUR);
                journal.begin(intent, "web");
                journal.findStepId("charge", intent.operationId());
                journal.attemptsHoldingLocks(locks);
                journal.isEnding(id);
                journal.end(new End(id, true, "", Set.of()));
                assertThat(journal.steps(attempt)).hasSize(1);
                journal.replace(id, open, open);
                journal.due(Progress.State.OPEN, "web", "", 9);
                journal.survey();
                journal.stuck(9);
                journal.write(List.of(new Change(intent, Change.Kind.KEEP)));
                if (number == RUNS_ON_SMALL_TABLES) {
                    journal.cleanUp();
                }
            };

            assertReadsFewRows(
                    database,
                    round,
                    () -> {
                        String scope = jdbc.queryForObject("select min(scope_id) from " + table.name(), String.class);
                        // A full batch of them has expired
                        database.fill(
                                table.name(),
                                TEN_THOUSANDS,
                                "concat(id, '000000'), id, '" + scope
                                        + "', 'CLOSED', case when n <= 1000 then n else 9000000000000000 end, '', 0, 0, '', id, 'charge', id, '', '', 0, 0, 0, '', '', ''");
                        database.fill(table.name() + "_end", TEN_THOUSANDS, "concat(id, '000000'), 'SUCCESS', '', ''");
                    },
                    journal);
        }
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void locksBesideUnusedLocks(RealDatabase kind) throws Exception {
        try (MeasuredDatabase database = new MeasuredDatabase(kind, LockTable.SCRIPT)) {
            LockTable table = new LockTable(LockTable.DEFAULT_NAME);
            DedicatedConnections connections = new DedicatedConnections(database.pool, table);
            JdbcLeaseStore store = new JdbcLeaseStore(connections, table, HOUR, new SharedWakeUps(WEB, wakeUp -> {}));

            Round round = number -> {
                Resource seat = Resource.of("seat", "" + number);
                List<LeaseRequest> requests = Stream.of("a", "b", "c")
                        .map(node -> LeaseStoreFixture.request(seat, node))
                        .toList();
                for (LeaseRequest request : requests) {
                    store.acquire(request);
                }
                store.renew(requests.get(0));
                store.free(List.of(seat));
                for (LeaseRequest request : requests) {
                    store.release(seat, request.ticket());
                }
                List<LeaseRequest> batch = Stream.of("1", "2")
                        .map(key -> LeaseStoreFixture.request(Resource.of("row", key), "a"))
                        .toList();
                store.batches().acquire(batch).forEach(CompletableFuture::join);
                store.batches().renew(batch).forEach(CompletableFuture::join);
                store.batches()
                        .release(
                                batch.stream().map(LeaseStoreFixture::releaseOf).toList())
                        .forEach(CompletableFuture::join);
            };

            assertReadsFewRows(
                    database, round, () -> database.fill(table.name(), TEN_THOUSANDS, UNUSED_LOCK), connections);
        }
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void statesFencesInboxesJobsAndRegistrationsBesideOthers(RealDatabase kind) throws Exception {
        try (MeasuredDatabase database = new MeasuredDatabase(
                kind, StateTable.SCRIPT, FenceTable.SCRIPT, InboxTable.SCRIPT, JobTable.SCRIPT, LockTable.SCRIPT)) {
            JdbcRegistry registry =
                    new JdbcRegistry(database.pool, new LockTable(LockTable.DEFAULT_NAME), "shop", HOUR);
            TransactionTemplate transaction = TransactionScenario.transaction(database.pool);
            JdbcStateStore states = new JdbcStateStore(database.pool);
            JdbcFencingGuard guard = new JdbcFencingGuard(database.pool);
            JdbcInbox inbox =
                    new JdbcInbox(database.pool, Objects.requireNonNull(transaction.getTransactionManager()), "web");
            JdbcJobStore jobs = new JdbcJobStore(database.pool, new JobTable(JobTable.DEFAULT_NAME, ""), HOUR);
            Round round = number -> {
                StoredState next = new StoredState(
                        "open", number + 1, 0, "transition", "stamp " + (number + 1), "definition", null);
                assertThat(states.replace("door", "1", number == 0 ? "" : "stamp " + number, next))
                        .isTrue();
                states.load("door", "1");
                transaction.executeWithoutResult(
                        status -> guard.check(Resource.of("seat", "1"), new FencingToken(number + 1)));
                assertThat(inbox.handleOnce("mails", new MessageId(WEB, number + 1), () -> {}))
                        .isTrue();
                assertThat(jobs.replace(List.of(
                                new JobStore.Change("report", number, new JobStore.Row(number + 1, ""), "run"))))
                        .hasSize(1);
                jobs.read(List.of("report"));
                jobs.histories(List.of("report"));
                registry.reserve("web", "claimant", HOUR);
                registry.put("0".repeat(32), WEB, "details", HOUR);
                assertThat(registry.list()).hasSize(1);
            };

            assertReadsFewRows(
                    database,
                    round,
                    () -> {
                        database.fill(
                                StateTable.DEFAULT_NAME,
                                TEN_THOUSANDS,
                                "id, 'door', id, 'open', 1, 0, '', '', '', null, 0, ''");
                        database.fill(
                                FenceTable.DEFAULT_NAME + " (id, lock_name, lock_key, token)",
                                TEN_THOUSANDS,
                                "id, 'seat', id, 1");
                        database.fill(InboxTable.DEFAULT_NAME, TEN_THOUSANDS, "id, 'other', 'mails', id, 1");
                        database.fill(
                                JobTable.DEFAULT_NAME + " (id, job_name, version, state, history)",
                                TEN_THOUSANDS,
                                "id, id, 1, '', ''");
                        database.fill(LockTable.DEFAULT_NAME, TEN_THOUSANDS, UNUSED_LOCK);
                        // These tables grow slowly, or are rarely read, so the statistics keep up
                        database.updateStatistics();
                    },
                    () -> {});
        }
    }
}
