package io.coordination.sample.news;

import com.fasterxml.jackson.annotation.JsonFormat;

/**
 * A change that a purchase has made to a seat.
 *
 * <p>Sales made by the rush demo, in which many buyers compete, produce no news. They have only one step, so their
 * order does not matter, and they would flood the board.
 *
 * @param seat the name of the seat, such as D5
 * @param instance the instance that made the change
 * @param token the fencing token of the seat's lock; a string in JSON, because JavaScript numbers have only 53 bits
 */
public record SeatNews(
        long seatId,
        String seat,
        Change change,
        String purchase,
        String instance,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long token) {

    /** A seat is reserved first, and then sold or freed. A rollback recalls the ticket before it frees the seat. */
    public enum Change {
        RESERVED,
        FREE_AGAIN,
        SOLD,
        RECALLED
    }
}
