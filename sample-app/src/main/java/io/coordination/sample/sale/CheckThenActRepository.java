package io.coordination.sample.sale;

import io.coordination.sample.sale.SaleOutcome.Done;
import io.coordination.sample.sale.SaleOutcome.NoSuchSeat;
import io.coordination.sample.sale.SaleOutcome.Refused;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Function;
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
    private final ReservationExpiry expiry;

    CheckThenActRepository(JdbcClient jdbc, TicketSigner ticketSigner, ReservationExpiry expiry) {
        this.jdbc = jdbc;
        this.ticketSigner = ticketSigner;
        this.expiry = expiry;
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
        return takeIfFree(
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
        return takeIfFree(seatId, buyer, () -> {
            jdbc.sql("update seat set reserved_by = :buyer, reserved_in = null where id = :seat")
                    .param("seat", seatId)
                    .param("buyer", buyer)
                    .update();
            expiry.start(seatId);
        });
    }

    /**
     * Reserves a free seat for a purchase, whose rollback frees it. If the buyer already has a reservation, it stays
     * unchanged, so a rollback keeps it.
     */
    public SaleOutcome reserveForPurchase(String purchaseId, long seatId, String buyer) {
        return runIfFree(seatId, buyer, seat -> {
            jdbc.sql(
                            "update seat set reserved_by = :buyer, reserved_in = :purchase where id = :seat and reserved_by is null")
                    .param("seat", seatId)
                    .param("buyer", buyer)
                    .param("purchase", purchaseId)
                    .update();
            return new Done(seatId, buyer);
        });
    }

    SaleOutcome release(long seatId, String buyer) {
        return takeIfFree(seatId, buyer, () -> {});
    }

    /** Ends the buyer's own reservation, if there is one, before the action runs. */
    private SaleOutcome takeIfFree(long seatId, String buyer, Runnable action) {
        return runIfFree(seatId, buyer, seat -> {
            if (seat.hasTimer() && !expiry.tryEnd(seatId)) {
                return new Refused("The reservation of seat " + seat.label() + " has expired.");
            }
            action.run();
            return new Done(seatId, buyer);
        });
    }

    private SaleOutcome runIfFree(long seatId, String buyer, Function<Availability, SaleOutcome> action) {
        Optional<Availability> availability = findAvailability(seatId);
        if (availability.isEmpty()) {
            return new NoSuchSeat(seatId);
        }
        String reason = availability.get().refusalReason(buyer);
        return reason == null ? action.apply(availability.get()) : new Refused(reason);
    }

    private Optional<Availability> findAvailability(long seatId) {
        return jdbc.sql("""
                        select s.row_name, s.seat_number, s.reserved_by,
                               s.reserved_by is not null and s.reserved_in is null as has_timer,
                               exists (select 1 from sale where sale.seat_id = s.id) as sold
                        from seat s
                        where s.id = :seat""")
                .param("seat", seatId)
                .query((row, rowNumber) -> Availability.of(row))
                .optional();
    }

    private record Availability(
            String label, boolean sold, @Nullable String reservedBy, boolean hasTimer) {

        static Availability of(ResultSet row) throws SQLException {
            return new Availability(
                    row.getString("row_name") + row.getInt("seat_number"),
                    row.getBoolean("sold"),
                    row.getString("reserved_by"),
                    row.getBoolean("has_timer"));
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
