package io.coordination.sample.purchase;

import io.coordination.sample.instance.Instances;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Records the events of each purchase request for the page. They are in the database, because one instance may begin a
 * purchase and another one undo it. Recovery does not read them.
 */
@Repository
class Timelines {

    private final JdbcClient jdbc;
    private final Instances instances;

    Timelines(JdbcClient jdbc, Instances instances) {
        this.jdbc = jdbc;
        this.instances = instances;
    }

    enum Kind {
        /** A step completed. */
        RAN,
        /** The buyer got a response. */
        RESPONDED,
        /** The instance halted. */
        CRASHED,
        /** A step was rolled back. */
        UNDONE
    }

    /**
     * One event in a timeline.
     *
     * @param millis the time since the first entry
     */
    record Entry(Kind kind, String text, String instance, long millis) {}

    void recordStep(Order order, String text) {
        add(order.requestKey(), order.id(), Kind.RAN, text);
    }

    void recordResponse(PurchaseRequest request, String text) {
        add(request.key(), null, Kind.RESPONDED, text);
    }

    void recordCrash(Order order) {
        add(order.requestKey(), order.id(), Kind.CRASHED, "before the ticket was issued");
    }

    void recordRollback(Order order, String text) {
        add(order.requestKey(), order.id(), Kind.UNDONE, text);
    }

    /** The entries of a request, oldest first. Empty if the request is unknown. */
    List<Entry> entries(String requestKey) {
        return jdbc.sql("""
                        select kind, text, instance, written_at, min(written_at) over () as begun_at
                        from timeline_entry where request_key = :key order by id""")
                .param("key", requestKey)
                .query((row, rowNumber) -> mapEntry(row))
                .list();
    }

    /** The id of the request's latest order; empty if it never got a seat. */
    Optional<String> findLatestOrderId(String requestKey) {
        return jdbc.sql("""
                        select purchase from timeline_entry
                        where request_key = :key and purchase is not null order by id desc limit 1""").param("key", requestKey).query(String.class).optional();
    }

    /** Deletes the entries that are older than an hour. */
    void deleteExpired() {
        jdbc.sql("delete from timeline_entry where written_at < current_timestamp - interval '1' hour")
                .update();
    }

    private void add(String requestKey, @Nullable String orderId, Kind kind, String text) {
        jdbc.sql("""
                        insert into timeline_entry (request_key, purchase, kind, text, instance)
                        values (:key, :purchase, :kind, :text, :instance)""")
                .param("key", requestKey)
                .param("purchase", orderId)
                .param("kind", kind.name())
                .param("text", text)
                .param("instance", instances.self())
                .update();
    }

    private static Entry mapEntry(ResultSet row) throws SQLException {
        Duration elapsed = Duration.between(
                row.getObject("begun_at", OffsetDateTime.class), row.getObject("written_at", OffsetDateTime.class));
        return new Entry(
                Kind.valueOf(row.getString("kind")),
                row.getString("text"),
                row.getString("instance"),
                elapsed.toMillis());
    }
}
