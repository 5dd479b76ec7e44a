package io.coordination.benchmarks.listeners;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The bean that every compared implementation calls for each order, in a transaction. It records when calls begin and
 * commit.
 */
final class Shipping {

    /** The time after which a run that has stopped shipping orders is aborted. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** A snapshot of the progress. All times are {@link System#nanoTime} values. */
    record Progress(long shipped, long firstCallAt, long latestCallAt, long latestCommitAt) {}

    private final JdbcTemplate jdbc;
    private final @Nullable Entities entities;
    private volatile Handler handler = Handler.INSERT;
    private long calls;
    private long shipped;
    private long awaitedCount;
    private long firstCallAt;
    private long latestCallAt;
    private long latestCommitAt;

    Shipping(JdbcTemplate jdbc, @Nullable Entities entities) {
        this.jdbc = jdbc;
        this.entities = entities;

        // No unique key, so that duplicate calls are visible
        jdbc.execute("create table if not exists shipment (order_id bigint not null, address varchar(100) not null)");
        jdbc.execute("create table if not exists orders (id bigint primary key, address varchar(100) not null)");
    }

    void setHandler(Handler handler) {
        this.handler = handler;
    }

    void ship(Order order) {
        recordCall();
        if (entities == null) {
            handler.run(jdbc, order);
        } else {
            entities.persistShipment(order);
        }
        AfterCommit.register(this::recordCommit);
    }

    private synchronized void recordCall() {
        latestCallAt = System.nanoTime();
        if (calls++ == 0) {
            firstCallAt = latestCallAt;
        }
    }

    private synchronized void recordCommit() {
        latestCommitAt = System.nanoTime();
        if (++shipped == awaitedCount) {
            notifyAll();
        }
    }

    /** Waits until the given total number of calls has committed. Only one thread may wait at a time. */
    synchronized Progress await(long total) throws InterruptedException {
        awaitedCount = total;
        while (shipped < total) {
            long before = shipped;
            TimeUnit.NANOSECONDS.timedWait(this, TIMEOUT.toNanos());
            if (shipped == before) {
                throw new IllegalStateException(
                        total + " orders must be shipped, but shipping stopped at " + shipped + ".");
            }
        }
        return progress();
    }

    synchronized Progress progress() {
        return new Progress(shipped, firstCallAt, latestCallAt, latestCommitAt);
    }

    /** {@return the number of shipments} Fails if an order was shipped more than once. */
    long countShipments() {
        return Objects.requireNonNull(jdbc.queryForObject(
                "select count(*), count(distinct order_id) from shipment", (row, rowNum) -> {
                    if (row.getLong(1) != row.getLong(2)) {
                        throw new IllegalStateException("Each order must be shipped once, but there are "
                                + row.getLong(1) + " shipments of " + row.getLong(2) + " orders.");
                    }
                    return row.getLong(1);
                }));
    }
}
