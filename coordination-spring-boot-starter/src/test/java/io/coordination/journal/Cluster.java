package io.coordination.journal;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.MySql;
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

/** A database with two instances, which all tests share. The owner begins the operations, and the survivor takes them over. */
final class Cluster {

    private static final Map<Database, Cluster> RUNNING = new EnumMap<>(Database.class);

    final Database database;
    final int port;
    final Script script = new Script();
    final Instance survivor;
    final Instance owner;

    /** Reaches the database without a wire. */
    final JdbcTemplate jdbc;

    private final HikariDataSource pool = new HikariDataSource();
    private @Nullable Instance third;

    private Cluster(Database database) {
        this.database = database;
        try {
            port = database.start();
        } catch (SQLException e) {
            throw new IllegalStateException(database + " does not start.", e);
        }
        pool.setJdbcUrl(database.url(port));
        pool.setMaximumPoolSize(2);
        jdbc = new JdbcTemplate(pool);
        jdbc.execute("create table ticket (order_id varchar(200) not null" + MySql.HIDDEN_KEY
                + ") /*! character set utf8mb4 */");
        survivor = start("survivor", beans -> {});
        owner = start("owner", beans -> {});
    }

    static Cluster on(Database database) {
        return RUNNING.computeIfAbsent(database, Cluster::new);
    }

    static void closeAll() {
        for (Cluster cluster : RUNNING.values()) {
            cluster.shared().forEach(Instance::close);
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
                .pollInterval(Duration.ofMillis(15))
                .until(condition);
    }

    /** The caller closes it. */
    Instance start(String node, Consumer<GenericApplicationContext> beans, String... settings) {
        return new Instance(node, this, beans, settings);
    }

    /** A further shared instance. It has one slot, as by default, and scans only when a test asks for it. */
    Instance third() {
        if (third == null) {
            third = start("third", beans -> {}, "--coordination.operations.concurrency=1");
            third.stopScans();
        }
        return third;
    }

    private List<Instance> shared() {
        return third == null ? List.of(survivor, owner) : List.of(survivor, owner, third);
    }

    /** Waits for a condition, and lets the instances that take over poll meanwhile. */
    void pollUntil(Callable<Boolean> condition) {
        await(() -> {
            if (condition.call()) {
                return true;
            }
            shared().stream().filter(instance -> !instance.equals(owner)).forEach(Instance::pollNow);
            return false;
        });
    }

    /** Waits until no operation runs, and the journal has no open one. */
    void awaitAllClosed() {
        pollUntil(this::isAllClosed);
    }

    private boolean isAllClosed() {
        shared().forEach(instance -> instance.durable.flush());
        return shared().stream()
                        .allMatch(instance -> instance.operations.operations().isEmpty())
                && openRows() == 0;
    }

    int openRows() {
        return count("coordination_operation where state <> 'CLOSED'");
    }

    int count(String from, Object... values) {
        return Objects.requireNonNull(jdbc.queryForObject("select count(*) from " + from, Integer.class, values));
    }

    /** Ends the pause before the next try of each stuck operation. */
    void endBackoffs() {
        update("state <> 'CLOSED'");
    }

    /** Ends the retention of each closed operation. */
    void endRetention() {
        update("state = 'CLOSED'");
    }

    /** By ids, as the journal does. MariaDB would lock the gaps between rows otherwise. */
    private void update(String condition) {
        jdbc.queryForList("select id from coordination_operation where due_at > 0 and " + condition, String.class)
                .forEach(id ->
                        jdbc.update("update coordination_operation set due_at = 0 where id = ? and " + condition, id));
    }

    /** Ends all faults, and checks that the instances then leave nothing behind. */
    void reset(Collection<CompletableFuture<?>> calls) {
        script.end();
        try {
            shared().forEach(Instance::resume);
            survivor.startScans();
            owner.startScans();
            if (third != null) {
                third.stopScans();
            }
            pollUntil(() -> {
                endBackoffs();
                return calls.stream().allMatch(CompletableFuture::isDone) && isAllClosed();
            });
            await(() -> count("coordination_operation_lock") == 0);
            await(() ->
                    count("coordination_operation_end where id not in (select id from coordination_operation)") == 0);
        } finally {
            // So that one failure does not fail the following tests
            Stream.of("", "_end", "_lock").forEach(table -> jdbc.update("delete from coordination_operation" + table));
            script.forget();
        }
    }
}
