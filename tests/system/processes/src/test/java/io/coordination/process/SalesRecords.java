package io.coordination.process;

import io.coordination.process.Buyers.Confirmation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.jdbc.core.JdbcTemplate;

/** The tables of a {@link TicketShop} and its payment service, and the invariants that they must satisfy. */
final class SalesRecords {

    static final String UNSETTLED_CHARGES = "charges without ticket or refund";

    /** Tickets have no unique key, so that duplicates are visible. Each refund call has its own row. */
    private static final String TABLES = """
            create table payment (attempt text primary key, order_id text, seat text, node text,
                charged boolean default false, refunded boolean default false, at timestamptz default clock_timestamp());
            create table refund (attempt text, node text, at timestamptz default clock_timestamp());
            create table ticket (id bigint generated always as identity primary key, attempt text, order_id text,
                payment text, node text, at timestamptz default clock_timestamp());
            create table reservation (attempt text primary key, order_id text, node text);
            create table seen_under_lock (unsettled_payment text, order_id text, node text);
            create table fault (kind text, node text, began timestamptz default clock_timestamp(), ended timestamptz);
            create index on payment (seat);
            create index on ticket (attempt);
            create index on ticket (payment);
            create view unsettled as
                select * from payment p where not refunded and not exists (select from ticket where payment = p.attempt);
            create view refund_by_another as
                select r.*, p.node as owner from refund r join payment p using (attempt) where r.node <> p.node
            """;

    /** Each query finds the rows that violate a rule. */
    private static final Map<String, String> RULES = Map.of(
            UNSETTLED_CHARGES,
            "select * from unsettled",
            "tickets that were refunded or never charged",
            "select * from ticket t where not exists (select from payment where attempt = t.payment and not refunded)",
            "orders with several tickets",
            "select order_id, string_agg(payment, ' ') as payments from ticket group by order_id having count(*) > 1",
            "reservations that do not match their tickets",
            """
            select order_id, r.count as reservations, t.count as tickets
            from (select order_id, count(*) from reservation group by 1) r
            full join (select order_id, count(*) from ticket where order_id like 'IN_STEPS%' group by 1) t using (order_id)
            where r.count is distinct from t.count
            """,
            "half-done sales that the next holder of the lock saw",
            "select * from seen_under_lock");

    private static final String OPEN_OPERATIONS = """
            select (select count(*) from coordination_operation where state <> 'CLOSED')
                + (select count(*) from coordination_operation_lock)
            """;

    private final Applications applications;
    private final JdbcTemplate jdbc;
    private final Buyers buyers;

    SalesRecords(Applications applications, Buyers buyers) {
        this.applications = applications;
        this.jdbc = applications.jdbc;
        this.buyers = buyers;
        jdbc.execute(TABLES);
    }

    void recordFaultStart(ServerFault fault, String node) {
        jdbc.update("insert into fault (kind, node) values (?, ?)", fault.name(), node);
    }

    void recordFaultEnd(String node) {
        jdbc.update("update fault set ended = clock_timestamp() where node = ? and ended is null", node);
    }

    void awaitNoOpenOperation() {
        Applications.await("the journal has no open operation", () -> applications.queryLong(OPEN_OPERATIONS) == 0);
    }

    /** Returns the violated rules, each with the rows that violate it. */
    Map<String, List<?>> violations() {
        Map<String, List<?>> violations = new TreeMap<>();
        RULES.forEach((rule, query) -> violations.put(rule, jdbc.queryForList(query)));
        violations.put("confirmed purchases without their ticket", findConfirmationsWithoutTicket());
        violations.values().removeIf(List::isEmpty);
        return violations;
    }

    /** Returns the node of each call that has refunded the charge. */
    List<String> refundersOf(String attempt) {
        return jdbc.queryForList("select node from refund where attempt = ?", String.class, attempt);
    }

    /** Counts the charges that a process other than their owner has refunded. */
    private long countRefundsByOthers() {
        return applications.queryLong("select count(distinct attempt) from refund_by_another");
    }

    /** Counts the charges that another process refunded while their owner was paused. */
    private long countRefundsDuringPause() {
        return countRefundsDuringPause("true");
    }

    /**
     * Counts the charges from {@link #countRefundsDuringPause()} that were refunded again after their owner resumed.
     */
    private long countRepeatedRefundsAfterPause() {
        return countRefundsDuringPause("exists (select from refund where attempt = r.attempt and at > f.ended)");
    }

    String summary() {
        Map<String, Long> faults = new TreeMap<>();
        jdbc.query("select kind, count(*) from fault group by kind", row -> {
            faults.put(row.getString(1), row.getLong(2));
        });
        return "faults " + faults
                + "; orders " + buyers.orderCount()
                + ", purchases " + applications.queryLong("select count(*) from ticket")
                + ", charges " + applications.queryLong("select count(*) from payment where charged")
                + ", refunds " + applications.queryLong("select count(*) from payment where charged and refunded")
                + ", recovered by others " + countRefundsByOthers()
                + " (while their owner was paused " + countRefundsDuringPause()
                + ", and again after it woke up " + countRepeatedRefundsAfterPause() + ")"
                + ", late charges refused "
                + applications.queryLong("select count(*) from payment where not charged and node is not null")
                + "; broken rules " + violations().keySet();
    }

    private long countRefundsDuringPause(String condition) {
        return applications.queryLong("""
                select count(distinct attempt) from refund_by_another r join fault f on f.node = r.owner
                where f.kind like '%PAUSE' and r.at between f.began and coalesce(f.ended, 'infinity') and\s""" + condition);
    }

    private List<Confirmation> findConfirmationsWithoutTicket() {
        Set<Confirmation> tickets = new HashSet<>(jdbc.query(
                "select order_id, payment from ticket",
                (row, rowNumber) -> new Confirmation(row.getString(1), row.getString(2))));
        return buyers.confirmations().stream()
                .filter(confirmation -> !tickets.contains(confirmation))
                .toList();
    }
}
