package io.coordination.spring.internal.operation.generated;

import io.coordination.spring.internal.transaction.Shop;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

/** What concurrent programs have done, in a table, so that it outlives their process and follows their transactions. */
record Ledger(JdbcTemplate jdbc) {

    enum Fact {
        /** Written with the balance of an account. */
        DEPOSIT,
        /** Written in the caller's transaction before the call of an operation. */
        CALLED,
        /** Committed when a durable operation begins that has a transaction of its own, and is not a step. */
        BEGUN,
        /** Written in that transaction. */
        DONE,
        /** Committed by the rollback of an operation. */
        UNDONE
    }

    /** Returns the ledger in the thread's transaction. */
    static Ledger within(Shop shop) {
        return new Ledger(shop.jdbc);
    }

    static Ledger outside(Shop shop) {
        return new Ledger(shop.outside);
    }

    void create() {
        jdbc.execute("create table fact (entry char(36) primary key, kind varchar(10), id bigint)");
    }

    void clear() {
        jdbc.batchUpdate("delete from fact", "delete from account");
    }

    void add(Fact fact, long id) {
        jdbc.update("insert into fact values (?, ?, ?)", UUID.randomUUID().toString(), fact.name(), id);
    }

    Set<Long> find(Fact fact) {
        return Set.copyOf(jdbc.queryForList("select id from fact where kind = ?", Long.class, fact.name()));
    }

    /** Returns the broken rules that hold even if an instance is killed. An open operation may still mend them. */
    List<String> findFaults() {
        Set<Long> done = find(Fact.DONE);
        Set<Long> undone = find(Fact.UNDONE);
        return Stream.of(
                        describe("An update is lost in account ", """
                                select id from account
                                where balance <> (select count(*) from fact where kind = 'DEPOSIT' and fact.id = account.id)"""),
                        describe(
                                "The journal has the open operation ",
                                "select name from coordination_operation where state <> 'CLOSED'"),
                        find(Fact.BEGUN).stream()
                                .filter(id -> done.contains(id) == undone.contains(id))
                                .map(id -> (done.contains(id) ? "Both done and undone: " : "Neither done nor undone: ")
                                        + id))
                .flatMap(faults -> faults)
                .toList();
    }

    private Stream<String> describe(String fault, String query) {
        return jdbc.queryForList(query, String.class).stream().map(subject -> fault + subject);
    }
}
