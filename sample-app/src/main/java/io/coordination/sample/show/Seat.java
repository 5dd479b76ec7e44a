package io.coordination.sample.show;

/**
 * A seat of a show.
 *
 * @param id the id, which is also the key of the seat's lock
 * @param row the letter of the row; A is the front row
 * @param number the position in the row, starting at 1
 * @param sales the number of tickets sold for this seat
 */
public record Seat(long id, String row, int number, SeatStatus status, int sales) {}
