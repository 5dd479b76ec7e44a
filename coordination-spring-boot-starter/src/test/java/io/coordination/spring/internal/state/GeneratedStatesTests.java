package io.coordination.spring.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.jdbc.EndedTransactions;
import io.coordination.jdbc.JdbcStateStore;
import io.coordination.jdbc.RealDatabase;
import io.coordination.jdbc.StateTable;
import io.coordination.jdbc.StoreSource;
import io.coordination.redis.RedisStateStore;
import io.coordination.spring.internal.state.Model.Storage;
import io.coordination.state.SharedStateStore;
import io.coordination.support.server.RealRedis;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Compares generated programs with a model. The property {@code state.programs} sets the number of programs. */
@Tag("integration")
@Timeout(600)
class GeneratedStatesTests {

    @Test
    void machinesInMemoryFollowTheModel() {
        compare(Storage.NONE, null, RealDatabase.H2.dataSource(), 100);
    }

    @ParameterizedTest
    @StoreSource
    void statesInADatabaseFollowTheModel(RealDatabase database) {
        DataSource pool = database.dataSource();
        RealDatabase.runScript(pool, StateTable.SCRIPT, sql -> sql);

        compare(Storage.TRANSACTIONAL, new JdbcStateStore(pool), pool, database == RealDatabase.H2 ? 60 : 8);
    }

    @Test
    void statesInRedisFollowTheModel() {
        compare(
                Storage.IMMEDIATE,
                new RedisStateStore(RealRedis.connections(), "generated"),
                RealDatabase.H2.dataSource(),
                12);
    }

    private static void compare(Storage storage, @Nullable SharedStateStore store, DataSource pool, int programs) {
        JdbcTransactionManager manager = new JdbcTransactionManager(pool);
        manager.addListener(new EndedTransactions());
        Set<String> lines = new HashSet<>();
        for (int seed = 0; seed < Integer.getInteger("state.programs", programs); seed++) {
            Program program = Program.generate(seed);

            List<String> trace = new Execution(program, store, new TransactionTemplate(manager)).run();

            assertThat(String.join("\n", trace))
                    .as("seed %d", seed)
                    .isEqualTo(String.join("\n", new Model(program, storage).run()));
            lines.addAll(trace);
        }
        assertThat(lines).contains("0 defers", "1 defers", "0 ends with TIMED_OUT", "0 ends with ACTION_FAILED");
    }
}
