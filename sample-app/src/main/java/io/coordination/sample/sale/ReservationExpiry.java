package io.coordination.sample.sale;

import io.coordination.annotation.CausalListener;
import io.coordination.timer.Timers;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Frees a reserved seat unless its buyer pays in time. A timer decides the race between the two. */
@Component
class ReservationExpiry {

    private static final String TOPIC = "reservation-expiry";
    private static final Duration TIME_TO_PAY = Duration.ofMinutes(2);

    record ReservationExpired(long seatId) {}

    private final Timers timers;
    private final JdbcClient jdbc;

    ReservationExpiry(Timers timers, JdbcClient jdbc) {
        this.timers = timers;
        this.jdbc = jdbc;
    }

    /** Must be called in the transaction that reserves the seat. */
    void start(long seatId) {
        timers.publishAfter(TOPIC, Long.toString(seatId), new ReservationExpired(seatId), TIME_TO_PAY);
    }

    /** Ends the reservation in the caller's transaction. Returns false if it has expired first. */
    boolean tryEnd(long seatId) {
        boolean isInTime = timers.cancel(TOPIC, Long.toString(seatId));
        if (isInTime) {
            free(seatId);
        }
        return isInTime;
    }

    /** Needs no lock: once the timer has fired, the seat is refused to all buyers until this method has freed it. */
    @CausalListener(topic = TOPIC, name = "free-seat", oncePerApplication = true)
    void onExpired(ReservationExpired expired) {
        free(expired.seatId());
    }

    private void free(long seatId) {
        jdbc.sql("update seat set reserved_by = null where id = :seat")
                .param("seat", seatId)
                .update();
    }
}
