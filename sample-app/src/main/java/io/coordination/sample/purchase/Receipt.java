package io.coordination.sample.purchase;

/**
 * Confirms that a seat is paid for, and that its ticket is issued.
 *
 * @param purchase the id of the order
 */
record Receipt(String purchase, long seatId, String buyer, int cents) {}
