package io.coordination.spring.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.StaleTokenException;
import io.coordination.spring.internal.fence.LockedProgram.Step;
import io.coordination.spring.internal.fence.ProgramRun.Locking;
import io.coordination.spring.internal.transaction.ObservedDataSource;
import io.coordination.spring.internal.transaction.ObservedDriver;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/**
 * Runs generated programs under a plain lock and under a fenced one, and then beside a second holder.
 *
 * <p>{@code -Dprograms=300} runs more.
 */
@Tag("system")
class DifferentialFencingTests {

    private static final int PROGRAMS = Integer.getInteger("programs", 30);

    enum Pool {
        DEFAULT,
        LAZY,
        /** The database refuses changes to rows that are newer than the snapshot. */
        STRICT_SNAPSHOTS,
        /** The starter has no connections of its own. */
        UNKNOWN
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, JDBC, LAZY, 0",
        "POSTGRESQL, JPA, STRICT_SNAPSHOTS, 16",
        "POSTGRESQL, JDBC, UNKNOWN, 16",
        "MARIADB, JDBC, STRICT_SNAPSHOTS, 0",
        "MARIADB, JPA, DEFAULT, 16",
        "MYSQL, JDBC, DEFAULT, 16",
        "MYSQL, JPA, DEFAULT, 0"
    })
    void fencingChangesNoResultAndLosesNoUpdate(Server server, Access access, Pool kind, int firstPausedSeed) {
        DataSource database = server.createDatabase();
        try (HikariDataSource pool = Shop.pool(new DriverManagerDataSource(Server.urlOf(database)))) {
            pool.setDriverClassName(ObservedDriver.class.getName());
            if (kind == Pool.STRICT_SNAPSHOTS) {
                pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
                pool.setConnectionInitSql(server == Server.MARIADB ? "set innodb_snapshot_isolation = 1" : null);
            }
            DataSource source = kind == Pool.LAZY
                    ? new LazyConnectionDataSourceProxy(pool)
                    : kind == Pool.UNKNOWN ? ObservedDataSource.hide(pool) : pool;
            // With a store each, both instances hold the lock, and the first does not notice
            try (Shop shop = new Shop(
                            source, database, access, List.of(ProgramRun.Annotated.class), "coordination.store=local");
                    Shop rival = Shop.start(
                            database,
                            Access.JDBC,
                            List.of(),
                            "coordination.store=local",
                            "coordination.locks.wait-at-most=0s")) {
                Trial trial =
                        new Trial(server, shop, rival, server != Server.POSTGRESQL || kind == Pool.STRICT_SNAPSHOTS);
                List<ProgramWriter> writers = ProgramWriter.all(shop);
                List<String> faults = new ArrayList<>();
                for (int seed = 0; seed < PROGRAMS && faults.size() < 5; seed++) {
                    List<Step> program = LockedProgram.generate(seed, access == Access.JDBC);
                    ProgramWriter writer = writers.get(seed % writers.size());
                    try {
                        trial.compare(program, writer);
                        if (seed % 32 == firstPausedSeed) {
                            trial.pauseAtEachStatement(program, writer);
                        }
                    } catch (AssertionError | RuntimeException fault) {
                        faults.add("\nseed " + seed + ": " + fault + " in " + program);
                    }
                }
                assertThat(faults).isEmpty();
                assertThat(trial.equalRuns).isGreaterThan(PROGRAMS / 2);
                assertThat(trial.fencedOffRuns).isPositive();
            }
        }
    }

    private static final class Trial {

        int equalRuns;
        int fencedOffRuns;

        private final Server server;
        private final Shop shop;
        private final Shop rival;
        private final boolean hasSnapshots;

        Trial(Server server, Shop shop, Shop rival, boolean hasSnapshots) {
            this.server = server;
            this.shop = shop;
            this.rival = rival;
            this.hasSnapshots = hasSnapshots;
        }

        void compare(List<Step> program, ProgramWriter writer) {
            List<Object> expected = new ProgramRun(shop, server, Locking.PLAIN, writer).run(program);
            ProgramRun run = new ProgramRun(shop, server, Locking.FENCED, writer);
            try {
                assertThat(run.run(program)).isEqualTo(expected);
                equalRuns++;
            } catch (ConcurrencyFailureException refusal) {
                // The only intended refusal
                assertThat(hasSnapshots && run.mayHaveOldSnapshot)
                        .as(refusal.toString())
                        .isTrue();
                assertThat(refusal).hasMessageContaining("took its snapshot");
            }
        }

        /** During the pause, the rival takes the lock and reads. It writes at once, or when the program has ended. */
        void pauseAtEachStatement(List<Step> program, ProgramWriter writer) {
            for (int round = 0; ; round++) {
                ProgramRun run = new ProgramRun(shop, server, Locking.FENCED, writer);
                AtomicInteger remaining = new AtomicInteger(round / 2);
                boolean writesAtOnce = round % 2 == 0;
                CompletableFuture<Boolean> mayWrite = new CompletableFuture<>();
                List<CompletableFuture<?>> deposits = new ArrayList<>();
                ObservedDriver.LISTENER.set(sql -> {
                    if (remaining.getAndDecrement() == 0) {
                        deposits.add(startDeposit(run, mayWrite));
                        if (writesAtOnce && shop.hasRow("account where id = ? for update skip locked", run.account)) {
                            mayWrite.complete(true);
                            deposits.get(0).join();
                        }
                    }
                });
                try {
                    fencedOffRuns += isRefused(() -> run.run(program)) ? 1 : 0;
                } finally {
                    ObservedDriver.LISTENER.remove();
                    mayWrite.complete(true);
                }
                if (deposits.isEmpty()) {
                    return;
                }
                deposits.get(0).join();
                assertThat(run.countLostUpdates())
                        .as("lost updates in round %d", round)
                        .isZero();
            }
        }

        /** Returns when the rival has read, or was refused. */
        private CompletableFuture<?> startDeposit(ProgramRun run, CompletableFuture<Boolean> mayWrite) {
            CompletableFuture<Boolean> hasRead = new CompletableFuture<>();
            CompletableFuture<Boolean> deposit = CompletableFuture.supplyAsync(
                    () -> isRefused(() -> rival.locked(
                            run.resource(LockedProgram.ACCOUNT),
                            () -> run.deposit(rival, () -> {
                                hasRead.complete(true);
                                mayWrite.join();
                            }))),
                    ProgramRun.NEW_THREAD);
            CompletableFuture.anyOf(hasRead, deposit)
                    .orTimeout(20, TimeUnit.SECONDS)
                    .join();
            return deposit;
        }

        private static boolean isRefused(Runnable work) {
            try {
                work.run();
                return false;
            } catch (RuntimeException failure) {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                if (!SqlErrors.isSnapshotConflict(failure)) {
                    assertThat(cause)
                            .isInstanceOfAny(
                                    StaleTokenException.class,
                                    ConcurrencyFailureException.class,
                                    LockNotAcquiredException.class);
                }
                return true;
            }
        }
    }
}
