package io.coordination.spring.internal.operation.generated;

import static io.coordination.spring.internal.operation.generated.Declaration.Feature.DURABLE;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.KEY;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.LOCK;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.NO_ROLLBACK;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.OPERATION;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.RETRY;
import static io.coordination.spring.internal.operation.generated.Declaration.Transaction.NESTED;
import static io.coordination.spring.internal.operation.generated.Declaration.Transaction.NONE;
import static io.coordination.spring.internal.operation.generated.Declaration.Transaction.READ_ONLY;
import static io.coordination.spring.internal.operation.generated.Declaration.Transaction.REQUIRED;
import static io.coordination.spring.internal.operation.generated.Declaration.Transaction.REQUIRES_NEW;
import static io.coordination.spring.internal.operation.generated.Scope.Plain.AFTER_COMMIT;
import static io.coordination.spring.internal.operation.generated.Scope.Plain.AFTER_COMPLETION;
import static io.coordination.spring.internal.operation.generated.Scope.Plain.BEFORE_COMMIT;
import static io.coordination.spring.internal.operation.generated.Scope.Plain.CATCH;
import static io.coordination.spring.internal.operation.generated.Statement.Action.INSERT;
import static io.coordination.spring.internal.operation.generated.Statement.Action.INSERT_DUPLICATE;
import static io.coordination.spring.internal.operation.generated.Statement.Action.SET_ROLLBACK_ONLY;
import static io.coordination.spring.internal.operation.generated.Statement.Action.THROW;
import static io.coordination.spring.internal.operation.generated.Statement.Action.TRANSITION;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Declaration.Transaction;
import io.coordination.spring.internal.operation.generated.Statement.Block;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import io.coordination.support.server.Databases;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Any nesting of operations, locks and transactions gives the result of the {@link Model}. The system properties
 * {@code programs.first} and {@code programs.count} choose the seeds.
 */
@Tag("integration")
class GeneratedProgramsTests {

    private static final int COUNT = Integer.getInteger("programs.count", Databases.areReduced() ? 200 : 250);

    /** Log levels belong to the JVM, and later tests read their warnings. */
    @AfterEach
    void restoreLogLevels() {
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        logging.setLogLevel("io.coordination", null);
        logging.setLogLevel("org.springframework.transaction", null);
    }

    @ParameterizedTest
    @StoreSource(embeddedOnly = "POSTGRESQL")
    void starterAgreesWithTheModel(Server server) {
        compare(server, Access.JDBC);
        if (!Databases.areReduced()) {
            compare(server, Access.JPA);
        }
    }

    private static void compare(Server server, Access access) {
        DataSource database = server.createDatabase();
        HikariDataSource pool = Shop.pool(database);
        pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        try (Shop shop = new Shop(
                pool,
                database,
                access,
                List.of(Methods.TYPE, Starter.Listener.class),
                "coordination.locks.wait-at-most=5s",
                "logging.level.io.coordination=error",
                "logging.level.org.springframework.transaction=off")) {
            Comparison comparison = new Comparison(shop);
            boolean hasSavepoints = access == Access.JDBC;
            for (Block program : rarePrograms()) {
                if (hasSavepoints || !program.toString().contains(NESTED.name())) {
                    assertAgrees(comparison, "With " + access + ", a rare program", program);
                }
            }
            // Each database and access has its own seeds, so that a build tries more different programs
            long range = List.of(Server.values()).indexOf(server) * 2L + (access == Access.JDBC ? 0 : 1);
            long firstSeed = Long.getLong("programs.first", range * COUNT);
            for (long seed = firstSeed; seed < firstSeed + COUNT; seed++) {
                assertAgrees(
                        comparison,
                        "With " + access + ", the program of seed " + seed,
                        Generator.program(seed, hasSavepoints));
            }
            assertThat(comparison.rollbacks).isGreaterThan(COUNT / 2);
        }
    }

    private static void assertAgrees(Comparison comparison, String name, Block program) {
        comparison.findSmallestDifference(program).ifPresent(difference -> {
            String message = name + " differs from the model. " + difference.description() + " It shrinks to "
                    + difference.program();
            AssertionError error = new AssertionError(message);
            difference.failures().stream().distinct().forEach(error::addSuppressed);
            throw error;
        });
    }

    private static Block call(Transaction transaction, List<Feature> features, Statement... body) {
        return new Block(new Scope.Call(transaction, features.toArray(Feature[]::new)), body);
    }

    private static Block transaction(Statement... body) {
        return call(REQUIRED, List.of(), body);
    }

    /** Combinations that a few hundred seeds may miss. */
    private static List<Block> rarePrograms() {
        List<Feature> plain = List.of(OPERATION);
        List<Feature> durable = List.of(OPERATION, DURABLE);
        Block locked = call(NONE, List.of(LOCK));
        Block lockedStep = call(NONE, List.of(OPERATION, LOCK));
        Block keyedStep = call(NONE, List.of(OPERATION, KEY));
        Block durableStep = call(NONE, durable);
        Block dependent = new Block(new Scope.Call(NONE, OPERATION).dependingOn(1));
        Block caughtSqlError = new Block(CATCH, INSERT_DUPLICATE);
        return List.of(
                call(NONE, plain, lockedStep, lockedStep, locked),
                call(NONE, plain, call(NONE, List.of(LOCK), durableStep), locked),
                transaction(new Block(new Scope.Lock("a"), durableStep), locked),
                transaction(call(REQUIRES_NEW, plain, lockedStep, keyedStep), locked, keyedStep),
                transaction(new Block(AFTER_COMMIT, call(NONE, plain, lockedStep))),
                call(REQUIRED, durable, new Block(BEFORE_COMMIT, durableStep), new Block(AFTER_COMMIT, durableStep)),
                call(REQUIRED, List.of(OPERATION, KEY), new Block(AFTER_COMMIT, dependent, keyedStep)),
                transaction(call(REQUIRES_NEW, plain, new Block(AFTER_COMMIT, durableStep)), THROW),
                transaction(new Block(AFTER_COMPLETION, call(REQUIRES_NEW, plain, THROW))),
                transaction(new Block(AFTER_COMPLETION, call(REQUIRED, plain, THROW))),
                transaction(call(REQUIRES_NEW, durable, SET_ROLLBACK_ONLY)),
                transaction(call(NESTED, plain, SET_ROLLBACK_ONLY)),
                transaction(new Block(CATCH, call(NESTED, List.of(), durableStep, THROW)), dependent),
                transaction(call(NONE, List.of(OPERATION, RETRY), call(REQUIRES_NEW, List.of(), keyedStep), THROW)),
                call(REQUIRED, plain, durableStep, SET_ROLLBACK_ONLY),
                call(REQUIRED, plain, INSERT, new Block(BEFORE_COMMIT, transaction(SET_ROLLBACK_ONLY))),
                call(
                        REQUIRED,
                        durable,
                        new Block(CATCH, call(NONE, List.of(OPERATION, DURABLE, LOCK), THROW)),
                        new Block(AFTER_COMMIT, call(NONE, plain, locked))),
                call(
                        REQUIRED,
                        durable,
                        new Block(CATCH, call(NONE, List.of(OPERATION, LOCK), durableStep, THROW)),
                        new Block(AFTER_COMMIT, lockedStep)),
                call(REQUIRED, plain, new Block(AFTER_COMMIT, call(REQUIRES_NEW, durable, SET_ROLLBACK_ONLY))),
                call(NONE, plain, call(NONE, List.of(OPERATION, NO_ROLLBACK, LOCK), keyedStep), THROW),
                transaction(
                        new Block(CATCH, call(NESTED, List.of(), call(NONE, List.of(OPERATION, NO_ROLLBACK)), THROW)),
                        dependent),
                call(READ_ONLY, plain, caughtSqlError),
                transaction(call(NONE, durable, caughtSqlError)),
                transaction(new Block(AFTER_COMMIT, call(NESTED, List.of(), TRANSITION))));
    }
}
