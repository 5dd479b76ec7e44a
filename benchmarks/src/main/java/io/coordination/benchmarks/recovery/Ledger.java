package io.coordination.benchmarks.recovery;

import java.util.Objects;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;

/** The application's tables. Sales and refunds have no unique key, so that duplicate calls are visible. */
final class Ledger {

    private static final long PRICE = 25;

    private final JdbcTemplate jdbc;

    Ledger(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void createTables(int accounts) {
        jdbc.execute("create table account (id int primary key, spent bigint not null)");
        jdbc.execute("create table sale (order_id bigint not null, price bigint not null)");
        jdbc.execute("create table refund (order_id bigint not null)");
        jdbc.execute("create index sale_order on sale (order_id)");
        jdbc.batchUpdate(
                "insert into account values (?, 0)",
                IntStream.range(0, accounts).mapToObj(id -> new Object[] {id}).toList());
    }

    Receipt sell(Order order) {
        if (order.workload() == Workload.READ_UPDATE_INSERT) {
            long spent = queryLong("select spent from account where id = ?", order.account());
            jdbc.update("update account set spent = ? where id = ?", spent + PRICE, order.account());
        }
        jdbc.update("insert into sale values (?, ?)", order.id(), PRICE);
        return new Receipt(order.id(), PRICE);
    }

    void refund(Order order) {
        jdbc.update("insert into refund values (?)", order.id());
    }

    /** Fails unless there are exactly this many sales after the given id, each for a different order. */
    void verifySales(long afterId, long sales) {
        verify("sales", sales, queryLong("select count(*) from sale where order_id > ?", afterId));
        verify(
                "sold orders",
                sales,
                queryLong("select count(distinct order_id) from sale where order_id > ?", afterId));
    }

    /** Fails unless the accounts have been charged for exactly this many sales since the start. */
    void verifyCharges(long sales) {
        verify("charges", sales, queryLong("select sum(spent) from account") / PRICE);
    }

    /** Fails unless exactly this many orders have been refunded since the start. A rollback may run more than once. */
    void verifyRefunds(long orders) {
        verify("refunded orders", orders, queryLong("select count(distinct order_id) from refund"));
    }

    static void verify(String name, long expected, long actual) {
        if (actual != expected) {
            throw new IllegalStateException(
                    "There must be " + expected + " " + name + ", but there are " + actual + ".");
        }
    }

    private long queryLong(String query, Object... arguments) {
        return Objects.requireNonNull(jdbc.queryForObject(query, Long.class, arguments));
    }
}
