package io.coordination.sample.news;

import com.fasterxml.jackson.annotation.JsonFormat;

/**
 * What a purchase has done with a seat.
 *
 * <p>The buyers of a rush are not in the news: they sell in one step, so that nothing of theirs could be told in a wrong order,
 * and they are so many that nothing else would be left on the board.
 *
 * @param seat its name, such as D5
 * @param instance where it was done
 * @param token of the lock under which it was done; text in JSON, as JavaScript numbers hold 53 bits only
 */
public record SeatNews(
        long seatId,
        String seat,
        What what,
        String purchase,
        String instance,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long token) {

    /** A purchase reserves a seat first; then it is sold, or free again. A ticket is recalled before its seat is free. */
    public enum What {
        RESERVED,
        FREE_AGAIN,
        SOLD,
        RECALLED
    }
}
