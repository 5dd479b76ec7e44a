package io.coordination.sample.purchase;

/**
 * A buyer's request for a seat.
 *
 * @param key the same for each repetition of the request, so that the buyer pays once
 */
record PurchaseRequest(String key, long seatId, String buyer, Trouble trouble) {}
