package io.coordination.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.coordination.TransactionAbortedException;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Database.Explainer;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.spring.internal.transaction.DatabaseRelay.Loss;
import io.coordination.spring.internal.transaction.FeatureCalls.Call;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.timer.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedRuntimeException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A lost request or reply changes no result, even if the driver reconnects or replays. */
@Tag("system")
@ExtendWith(OutputCaptureExtension.class)
class LostConnectionTests {

    /** The words by which a request is known, whatever its values are. */
    private static final Pattern WORD = Pattern.compile(
            "(?i)\\b(select|insert|update|delete|begin|commit|rollback|savepoint|show|set|account|card|coordination_[a-z_]+)\\b");

    /** A request that polls would otherwise have ever more occurrences. */
    private static final int MAX_OCCURRENCES = 3;

    private static final int MAX_RUNS = 200;

    /** The bytes before the text of a query to MariaDB. */
    private static final int HEADER_LENGTH = 5;

    /** @param cut null if the run has sent only requests that earlier runs have lost */
    private record Run(
            Call call,
            long id,
            @Nullable String cut,
            @Nullable Throwable failure) {
        boolean isRight() {
            Set<Integer> counts = Set.copyOf(call.countEffects(id));
            boolean isRefused =
                    failure instanceof TransactionAbortedException || failure instanceof LockNotAcquiredException;
            return !isRefused && Set.of(1).containsAll(counts)
                    || failure != null && Set.of(0).containsAll(counts);
        }

        @Override
        public String toString() {
            return call.name() + ", cut at " + cut + ", failed with " + failure + ", effects " + call.countEffects(id);
        }
    }

    /** PostgreSQL's driver does not reconnect. Without prepared statements on the server, the relay sees each text. */
    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, JDBC, //HOST, &prepareThreshold=0",
        "POSTGRESQL, JPA, //HOST, &prepareThreshold=0",
        "MARIADB, JDBC, sequential://HOST, &tcpKeepAlive=true",
        "MARIADB, JPA, sequential://HOST, &tcpKeepAlive=true",
        "MARIADB, JDBC, sequential://HOST, &transactionReplay=true",
        "MYSQL, JDBC, //HOST+HOST, &failOverReadOnly=false"
    })
    void everyRoundTripMayBeLost(Server server, Access access, String hosts, String settings, CapturedOutput output) {
        // Both mostly wait, so they run side by side
        withShop(
                server,
                access,
                hosts,
                settings,
                (firstRelay, first) -> withShop(
                        server,
                        access,
                        hosts,
                        settings,
                        (secondRelay, second) -> CompletableFuture.allOf(
                                        CompletableFuture.runAsync(
                                                () -> loseEach(Loss.REQUEST, firstRelay, first),
                                                task -> new Thread(task).start()),
                                        CompletableFuture.runAsync(
                                                () -> loseEach(Loss.REPLY, secondRelay, second),
                                                task -> new Thread(task).start()))
                                .join()));
        assertThat(output.getAll()).doesNotContain("cannot open dedicated connections", "fall back to advisory locks");
    }

    private static void loseEach(Loss loss, DatabaseRelay relay, Shop shop) {
        FeatureCalls features = new FeatureCalls(shop);
        List<Run> runs = new ArrayList<>();
        for (Call call : features.list()) {
            Set<String> lost = ConcurrentHashMap.newKeySet();
            Run last;
            int count = 0;
            do {
                assertThat(count++).as("the runs of %s", call.name()).isLessThan(MAX_RUNS);
                last = loseNext(loss, relay, call, features.createAccounts(), lost);
                runs.add(last);
            } while (last.cut() != null || last.failure() != null);
            assertThat(lost).as("the cuts of %s", call.name()).hasSizeGreaterThan(1);
        }
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(Stream.of(
                                "operation where state <> 'CLOSED'",
                                "outbox_delivery",
                                "outbox_log where log_position = 0"))
                        .noneMatch(table -> shop.hasRow("coordination_" + table)));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(runs).filteredOn(run -> !run.isRight()).isEmpty());
        assertThat(features.hasExtraReport()).isFalse();
    }

    /** Cuts the first request, on any connection, that has not been cut yet. */
    private static Run loseNext(Loss loss, DatabaseRelay relay, Call call, long id, Set<String> lost) {
        Shop.await(() -> catchThrowable(() -> call.prepare().accept(id)) == null);
        Map<String, Integer> occurrences = new ConcurrentHashMap<>();
        AtomicReference<@Nullable String> cut = new AtomicReference<>();
        relay.cut(
                loss,
                text -> {
                    String name =
                            WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.joining(" "));
                    String request = name + " #" + Math.min(MAX_OCCURRENCES, occurrences.merge(name, 1, Integer::sum));
                    return !lost.contains(request) && cut.compareAndSet(null, request) && lost.add(request);
                },
                () -> {});
        Throwable failure = catchThrowable(() -> call.run().accept(id));
        // The effects of a successful call may need further round trips in the background
        Shop.await(() -> failure != null || cut.get() != null || new Run(call, id, null, null).isRight());
        relay.stopCutting();
        assertThat(failure instanceof Error)
                .as("%s after a cut at %s: %s", call.name(), cut, failure)
                .isFalse();
        return new Run(call, id, cut.get(), failure);
    }

    /** The row of a timer is free while the driver reconnects, and another instance deletes it. */
    @Test
    void replayDoesNotActOnWhatItHasReadBefore() {
        withShop(Server.MARIADB, Access.JDBC, "sequential://HOST", "&transactionReplay=true", (relay, shop) -> {
            Timers timers = shop.bean(Timers.class);
            AtomicInteger deleted = new AtomicInteger();
            Consumer<String> deleteTimerAt = statement -> {
                AtomicBoolean isFirst = new AtomicBoolean(true);
                relay.cut(
                        Loss.REQUEST,
                        text -> text.contains(statement) && isFirst.getAndSet(false),
                        () -> deleted.addAndGet(shop.outside.update("delete from coordination_outbox_timer")));
            };

            timers.publishAfter("sales", "cancelled", 1L, Duration.ofHours(1));
            deleteTimerAt.accept("set balance = 2");
            long id = shop.createAccount();
            assertThatThrownBy(() -> shop.inTransaction(() -> {
                        shop.deposit(id, () -> {});
                        assertThat(timers.cancel("sales", "cancelled")).isTrue();
                        shop.deposit(id, () -> {});
                    }))
                    .hasMessageContaining("replayed the transaction");
            assertThat(shop.committedBalance(id)).isZero();

            FeatureCalls features = new FeatureCalls(shop);
            long first = features.createAccounts();
            long second = features.createAccounts();
            deleteTimerAt.accept("into coordination_outbox_log");
            timers.publishAfter("sales", "first", first, Duration.ZERO);
            Shop.await(() -> deleted.get() == 2);
            timers.publishAfter("sales", "second", second, Duration.ZERO);
            Shop.await(() -> shop.hasRow("card where visits = 1 and id = ?", second)
                    && !shop.hasRow("coordination_outbox_delivery"));
            assertThat(shop.hasRow("card where visits > 0 and id = ?", first)).isFalse();
        });
    }

    /** After a replay, the driver has forgotten the statements before it. After the first loss here, also its mode. */
    @ParameterizedTest
    @EnumSource
    void severalLossesCommitNoPartOfATransaction(Access access) {
        withShop(Server.MARIADB, access, "sequential://HOST", "&transactionReplay=true", (relay, shop) -> {
            FeatureCalls features = new FeatureCalls(shop);
            BiConsumer<String, List<String>> check = (name, statements) -> {
                Call call = features.list().stream()
                        .filter(known -> known.name().equals(name))
                        .findFirst()
                        .orElseThrow();
                long id = features.createAccounts();
                Queue<String> remaining = loseInTurn(relay, statements);
                Run run = new Run(
                        call,
                        id,
                        statements.toString(),
                        catchThrowable(() -> call.run().accept(id)));
                Shop.await(() -> remaining.isEmpty() && !shop.hasRow("coordination_outbox_log"));
                assertThat(run).matches(Run::isRight);
            };

            check.accept("message to an exactlyOnce listener", List.of("update card", "rollback"));
            check.accept(
                    "message to an exactlyOnce listener",
                    List.of("set autocommit=0", "show session status", "update card"));
            check.accept("message", List.of("savepoint", "show session status"));
            check.accept("message", List.of("set autocommit=0", "update account", "savepoint"));
            check.accept("durable message", List.of("insert into `", "update account"));
        });
    }

    /** The second replay fails, because its savepoint is missing, and the driver then omits the rollback. */
    @Test
    void severalLossesCommitNoPartOfAnOwnTransaction() {
        withShop(Server.MARIADB, Access.JDBC, "sequential://HOST", "&transactionReplay=true", (relay, shop) -> {
            Database database = Database.of(shop.bean(DataSource.class), Duration.ofMinutes(1), Explainer.NONE);
            Function<Session, Boolean> work = jdbc -> {
                jdbc.execute("insert into account (id) values (1)");
                jdbc.execute("savepoint first");
                jdbc.execute("insert into card (id) values (1)");
                jdbc.execute("release savepoint first");
                return true;
            };
            List<Runnable> transactions = List.of(
                    () -> database.inOwnTransaction(work),
                    () -> database.inOwnTransaction(dialect -> List.of("begin"), batch -> work.apply(batch.flush())));

            for (Runnable transaction : transactions) {
                Queue<String> remaining = loseInTurn(relay, List.of("insert into card", "rollback"));
                assertThatThrownBy(transaction::run).isInstanceOf(NestedRuntimeException.class);
                assertThat(remaining).isEmpty();
                // Would wait for a transaction that is still open, and fail after one that has committed
                shop.jdbc.update("insert into card (id) values (1)");
                assertThat(shop.outside.update("delete from card")).isOne();
                assertThat(shop.hasRow("account")).isFalse();
            }
        });
    }

    /** Loses the next request that starts with each text. Returns the texts that have not occurred yet. */
    private static Queue<String> loseInTurn(DatabaseRelay relay, List<String> statements) {
        Queue<String> remaining = new ConcurrentLinkedQueue<>(statements);
        relay.cut(
                Loss.REQUEST,
                text -> {
                    String next = remaining.peek();
                    return next != null
                            && text.regionMatches(true, HEADER_LENGTH, next, 0, next.length())
                            && remaining.remove(next);
                },
                () -> {});
        return remaining;
    }

    private static void withShop(
            Server server, Access access, String hosts, String settings, BiConsumer<DatabaseRelay, Shop> test) {
        DataSource database = server.createDatabase();
        try (DatabaseRelay relay = new DatabaseRelay(database);
                Shop shop = new Shop(
                        Shop.pool(new DriverManagerDataSource(relay.url.replaceFirst(
                                        "//([^/]+)", hosts.replace("HOST", "$1").replace('+', ','))
                                + settings)),
                        database,
                        access,
                        FeatureCalls.BEANS,
                        FeatureCalls.PROPERTIES)) {
            test.accept(relay, shop);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
