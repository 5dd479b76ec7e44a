package io.coordination.spring.internal.operation.recovery;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.support.server.MySql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A database with two instances, shared by all tests. The owner starts the operations, and the survivor takes them
 * over.
 */
final class Cluster {

    private static final Map<Database, Cluster> RUNNING = new EnumMap<>(Database.class);

    final Database database;
    final int port;
    final Script script = new Script();
    final ShopInstance survivor;
    final ShopInstance owner;

    /** Accesses the database directly, bypassing the proxies through which the instances connect. */
    final JdbcTemplate jdbc;

    private final HikariDataSource pool = new HikariDataSource();
    private @Nullable ShopInstance thirdInstance;

    private Cluster(Database database) {
        this.database = database;
        try {
            port = database.start();
        } catch (SQLException e) {
            throw new IllegalStateException(database + " failed to start.", e);
        }
        pool.setJdbcUrl(database.url(port));
        pool.setMaximumPoolSize(2);
        jdbc = new JdbcTemplate(pool);
        jdbc.execute("create table ticket (order_id varchar(200) not null" + MySql.INVISIBLE_PRIMARY_KEY
                + ") /*! character set utf8mb4 */");
        survivor = start("survivor", beans -> {});
        owner = start("owner", beans -> {});
        survivor.skipStartupDelay();
    }

    static Cluster forDatabase(Database database) {
        return RUNNING.computeIfAbsent(database, Cluster::new);
    }

    static void closeAll() {
        for (Cluster cluster : RUNNING.values()) {
            cluster.sharedInstances().forEach(ShopInstance::close);
            cluster.pool.close();
        }
        RUNNING.clear();
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Script.TIMEOUT)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(condition);
    }

    /** Starts an instance, which the caller must close. */
    ShopInstance start(String node, Consumer<GenericApplicationContext> beans, String... settings) {
        return new ShopInstance(node, this, beans, settings);
    }

    /**
     * Returns a third shared instance. It has the default of one execution slot, and scans the journal only when a test
     * requests it.
     */
    ShopInstance thirdInstance() {
        if (thirdInstance == null) {
            thirdInstance = start("third", beans -> {}, "--coordination.operations.concurrency=1");
            thirdInstance.skipStartupDelay();
            thirdInstance.stopScans();
        }
        return thirdInstance;
    }

    private List<ShopInstance> sharedInstances() {
        return thirdInstance == null ? List.of(survivor, owner) : List.of(survivor, owner, thirdInstance);
    }

    /**
     * Waits for a condition while making all instances except the owner poll the journal for operations to take over.
     */
    void pollUntil(Callable<Boolean> condition) {
        await(() -> {
            if (condition.call()) {
                return true;
            }
            sharedInstances().stream()
                    .filter(instance -> !instance.equals(owner))
                    .forEach(ShopInstance::pollNow);
            return false;
        });
    }

    /** Waits until no operation is running and the journal has no open operation. */
    void awaitAllOperationsClosed() {
        pollUntil(this::areAllOperationsClosed);
    }

    private boolean areAllOperationsClosed() {
        sharedInstances().forEach(instance -> instance.durableOperations.flush());
        return sharedInstances().stream()
                        .allMatch(instance -> instance.operations.operations().isEmpty())
                && countOpenRows() == 0;
    }

    int countOpenRows() {
        return count("coordination_operation where state <> 'CLOSED'");
    }

    int count(String fromClause, Object... values) {
        return Objects.requireNonNull(jdbc.queryForObject("select count(*) from " + fromClause, Integer.class, values));
    }

    /** Ends the backoff before the next attempt of each stuck operation. */
    void expireBackoffs() {
        makeDue("state <> 'CLOSED'");
    }

    /** Ends the retention period of each closed operation. */
    void expireRetention() {
        makeDue("state = 'CLOSED'");
    }

    /**
     * Makes the matching operations due now. Updates by id, as the journal does, because MariaDB would otherwise take
     * gap locks.
     */
    private void makeDue(String condition) {
        jdbc.queryForList("select id from coordination_operation where due_at > 0 and " + condition, String.class)
                .forEach(id ->
                        jdbc.update("update coordination_operation set due_at = 0 where id = ? and " + condition, id));
    }

    /** Clears all faults, and checks that the instances then clean up completely. */
    void reset(Collection<CompletableFuture<?>> calls) {
        script.releaseAll();
        try {
            sharedInstances().forEach(ShopInstance::resume);
            survivor.startScans();
            owner.startScans();
            if (thirdInstance != null) {
                thirdInstance.stopScans();
            }
            pollUntil(() -> {
                expireBackoffs();
                return calls.stream().allMatch(CompletableFuture::isDone) && areAllOperationsClosed();
            });
            await(() -> count("coordination_operation_lock") == 0);
            await(() ->
                    count("coordination_operation_end where id not in (select id from coordination_operation)") == 0);
        } finally {
            // Keep one failure from affecting the following tests
            Stream.of("", "_end", "_lock")
                    .forEach(suffix -> jdbc.update("delete from coordination_operation" + suffix));
            script.clearHistory();
        }
    }
}
