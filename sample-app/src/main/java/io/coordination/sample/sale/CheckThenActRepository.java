package io.coordination.sample.sale;

import io.coordination.sample.sale.SaleOutcome.Done;
import io.coordination.sample.sale.SaleOutcome.NoSuchSeat;
import io.coordination.sample.sale.SaleOutcome.Refused;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * Sells and reserves seats by check-then-act: it checks that the seat is free, then writes. That is correct only if no
 * other caller writes in between. The database does not prevent the race: there is no unique constraint, version or
 * {@code for update}.
 */
@Repository
public class CheckThenActRepository {

    private final JdbcClient jdbc;
    private final TicketSigner ticketSigner;

    CheckThenActRepository(JdbcClient jdbc, TicketSigner ticketSigner) {
        this.jdbc = jdbc;
        this.ticketSigner = ticketSigner;
    }

    SaleOutcome sell(long seatId, String buyer) {
        return sell(seatId, buyer, null);
    }

    /**
     * Sells the seat if it is free, or reserved for this buyer.
     *
     * @param purchaseId the id of the ticket's purchase, or null for a ticket sold in a load test
     */
    public SaleOutcome sell(long seatId, String buyer, @Nullable String purchaseId) {
        return runIfFree(
                seatId,
                buyer,
                () -> jdbc.sql("""
                        insert into sale (seat_id, buyer, signature, purchase)
                        values (:seat, :buyer, :signature, :purchase)""")
                        .param("seat", seatId)
                        .param("buyer", buyer)
                        .param("signature", ticketSigner.sign(seatId, buyer))
                        .param("purchase", purchaseId)
                        .update());
    }

    SaleOutcome reserve(long seatId, String buyer) {
        return runIfFree(
                seatId,
                buyer,
                () -> jdbc.sql("""
                        update seat
                        set reserved_by = :buyer, reserved_until = current_timestamp + interval '2' minute
                        where id = :seat""").param("seat", seatId).param("buyer", buyer).update());
    }

    /**
     * Reserves a free seat for a purchase. If the buyer already has a reservation, it stays unchanged, so a rollback
     * keeps it.
     */
    public SaleOutcome reserveForPurchase(String purchaseId, long seatId, String buyer) {
        return runIfFree(
                seatId,
                buyer,
                () -> jdbc.sql("""
                        update seat
                        set reserved_by = :buyer, reserved_until = current_timestamp + interval '2' minute, reserved_in = :purchase
                        where id = :seat and (reserved_until is null or reserved_until <= current_timestamp)""")
                        .param("seat", seatId)
                        .param("buyer", buyer)
                        .param("purchase", purchaseId)
                        .update());
    }

    SaleOutcome release(long seatId, String buyer) {
        return runIfFree(
                seatId,
                buyer,
                () -> jdbc.sql(
                                "update seat set reserved_until = current_timestamp where id = :seat and reserved_by is not null")
                        .param("seat", seatId)
                        .update());
    }

    private SaleOutcome runIfFree(long seatId, String buyer, Runnable action) {
        Optional<Availability> availability = findAvailability(seatId);
        if (availability.isEmpty()) {
            return new NoSuchSeat(seatId);
        }
        String reason = availability.get().refusalReason(buyer);
        if (reason != null) {
            return new Refused(reason);
        }
        action.run();
        return new Done(seatId, buyer);
    }

    private Optional<Availability> findAvailability(long seatId) {
        return jdbc.sql("""
                        select s.row_name, s.seat_number, s.reserved_by,
                               s.reserved_until > current_timestamp as reserved,
                               exists (select 1 from sale where sale.seat_id = s.id) as sold
                        from seat s
                        where s.id = :seat""")
                .param("seat", seatId)
                .query((row, rowNumber) -> Availability.of(row))
                .optional();
    }

    private record Availability(
            String label, boolean sold, @Nullable String reservedBy) {

        static Availability of(ResultSet row) throws SQLException {
            return new Availability(
                    row.getString("row_name") + row.getInt("seat_number"),
                    row.getBoolean("sold"),
                    row.getBoolean("reserved") ? row.getString("reserved_by") : null);
        }

        @Nullable
        String refusalReason(String buyer) {
            if (sold) {
                return "Seat " + label + " is sold.";
            }
            return reservedBy == null || reservedBy.equals(buyer)
                    ? null
                    : "Seat " + label + " is reserved for another buyer.";
        }
    }
}
