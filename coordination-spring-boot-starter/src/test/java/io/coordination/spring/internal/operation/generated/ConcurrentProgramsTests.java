package io.coordination.spring.internal.operation.generated;

import static io.coordination.spring.internal.operation.generated.ConcurrentProgram.ACCOUNTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind;
import io.coordination.spring.internal.operation.generated.Ledger.Fact;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.support.server.Databases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Concurrent callers keep the rules of {@link ConcurrentRun}. The system properties {@code programs.first} and
 * {@code programs.count} choose the seeds, and {@code programs.kills} the number of kills.
 */
@Tag("integration")
class ConcurrentProgramsTests {

    private static final int COUNT = Integer.getInteger("programs.count", Databases.areReduced() ? 60 : 100);
    private static final String PROGRESS = "ran ";
    private static final String FAULT = "fault ";

    /** Log levels belong to the JVM, and later tests read their warnings. */
    @AfterEach
    void restoreLogLevels() {
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        logging.setLogLevel("io.coordination", null);
        logging.setLogLevel("org.springframework.transaction", null);
    }

    @ParameterizedTest
    @StoreSource(
            value = {"POSTGRESQL, JDBC", "MARIADB, JPA", "MYSQL, JDBC", "H2, JDBC"},
            embeddedOnly = "POSTGRESQL")
    void callersKeepTheRules(Server server, Access access) {
        DataSource database = server.createDatabase();
        try (Shop first = start(database, access);
                Shop second = start(database, access)) {
            Ledger.outside(first).create();
            List<Shop> instances = List.of(first, second);
            for (ConcurrentProgram program : RareCallers.programs()) {
                assertThat(check(program, instances).deadlocks)
                        .as("%s", program)
                        .hasSize(program.kind() == Kind.DISORDERED ? 1 : 0);
            }
            long firstSeed = Long.getLong(
                    "programs.first", (long) List.of(Server.values()).indexOf(server) * COUNT);
            List<ConcurrentRun> runs = LongStream.range(firstSeed, firstSeed + COUNT)
                    .mapToObj(seed -> check(ConcurrentProgram.of(seed, access == Access.JDBC), instances))
                    .toList();
            assertThat(runs).anyMatch(run -> run.hasLostLease);
            assertThat(runs.stream().flatMap(run -> run.operations.stream()))
                    .anyMatch(operation -> operation.hasFailed);
        }
    }

    private static ConcurrentRun check(ConcurrentProgram program, List<Shop> instances) {
        ConcurrentRun run = new ConcurrentRun(program, instances, createAccounts(instances.getFirst())).execute();
        assertNoRefusal(run, program);
        awaitNone(
                program,
                () -> Stream.concat(findLeftovers(instances), run.findFaults().stream())
                        .toList());
        Ledger.outside(instances.getFirst()).clear();
        Methods.forgetCalls();
        return run;
    }

    /** Both processes run ordered programs on the same accounts, and the second one is killed at some point. */
    @Tag("soak")
    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void callersKeepTheRulesWhileOthersAreKilled(Server server) throws Exception {
        DataSource database = server.createDatabase();
        Random random = new Random(Long.getLong("programs.first", 0));
        try (Shop survivor = start(database, Access.JDBC)) {
            Ledger ledger = Ledger.outside(survivor);
            ledger.create();
            List<Long> accounts = createAccounts(survivor);
            for (int kills = Integer.getInteger("programs.kills", 3); kills > 0; kills--) {
                Process victim = startVictim(database, random.nextLong(), accounts);
                int programs = random.nextInt(1, 20);
                CompletableFuture<List<String>> report = CompletableFuture.supplyAsync(() -> kill(victim, programs));
                try {
                    for (var seeds = orderedPrograms(random.nextLong()).iterator(); !report.isDone(); ) {
                        ConcurrentProgram program = seeds.next();
                        assertNoRefusal(
                                new ConcurrentRun(program, List.of(survivor, survivor), accounts).execute(), program);
                    }
                } finally {
                    victim.destroyForcibly();
                }
                assertThat(report.get()).hasSize(programs).allMatch(line -> line.startsWith(PROGRESS));
            }
            awaitNone(
                    "After the kills",
                    () -> Stream.concat(ledger.findFaults().stream(), findLeftovers(List.of(survivor)))
                            .toList());
            assertThat(ledger.find(Fact.BEGUN)).isNotEmpty();
        }
    }

    /** The process that is killed. Its arguments are the database's URL, the first seed, and the accounts. */
    public static void main(String[] arguments) {
        Shop shop = start(new DriverManagerDataSource(arguments[0]), Access.JDBC);
        List<Long> accounts = Stream.of(arguments).skip(2).map(Long::valueOf).toList();
        orderedPrograms(Long.parseLong(arguments[1])).forEach(program -> {
            var refusals = new ConcurrentRun(program, List.of(shop, shop), accounts).execute().refusals;
            System.out.println((refusals.isEmpty() ? PROGRESS : FAULT + refusals) + program.seed());
        });
    }

    private static Stream<ConcurrentProgram> orderedPrograms(long firstSeed) {
        return LongStream.iterate(firstSeed, seed -> seed + 1)
                .mapToObj(seed -> ConcurrentProgram.of(seed, true))
                .filter(program -> program.kind() == Kind.ORDERED);
    }

    private static Process startVictim(DataSource database, long firstSeed, List<Long> accounts) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ConcurrentProgramsTests.class.getName(),
                Server.urlOf(database),
                Long.toString(firstSeed)));
        accounts.forEach(account -> command.add(account.toString()));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private static List<String> kill(Process victim, int afterPrograms) {
        try (Stream<String> lines = victim.inputReader().lines()) {
            return lines.filter(line -> line.startsWith(PROGRESS) || line.startsWith(FAULT))
                    .limit(afterPrograms)
                    .toList();
        } finally {
            victim.destroyForcibly();
        }
    }

    private static Shop start(DataSource database, Access access) {
        HikariDataSource pool = Shop.pool(database);
        pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        Shop shop = new Shop(
                pool,
                database,
                access,
                List.of(Methods.TYPE),
                "coordination.node-id=shop-" + ProcessHandle.current().pid() + "-" + Shop.newId(),
                "logging.level.io.coordination=error",
                "logging.level.org.springframework.transaction=off");
        shop.bean(Methods.class)
                .undoCallsOfOtherProcesses(id -> Ledger.outside(shop).add(Fact.UNDONE, id));
        return shop;
    }

    private static List<Long> createAccounts(Shop shop) {
        return Stream.generate(shop::createAccount).limit(ACCOUNTS).toList();
    }

    private static Stream<String> findLeftovers(List<Shop> instances) {
        return instances.stream()
                .flatMap(shop -> Stream.concat(
                        shop.bean(DistributedLockManager.class).locks().stream(),
                        shop.bean(AtomicOperationExecutor.class).operations().stream()))
                .map(leftover -> "Left over: " + leftover)
                .toList()
                .stream();
    }

    private static void assertNoRefusal(ConcurrentRun run, ConcurrentProgram program) {
        if (!run.refusals.isEmpty()) {
            throw new AssertionError("A call was refused needlessly in " + program, run.refusals.peek());
        }
    }

    private static void awaitNone(Object subject, Supplier<List<String>> faults) {
        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(faults.get()).as("%s", subject).isEmpty());
    }
}
