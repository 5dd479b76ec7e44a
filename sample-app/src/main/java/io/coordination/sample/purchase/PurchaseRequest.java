package io.coordination.sample.purchase;

/**
 * A buyer's request for a seat.
 *
 * @param key the idempotency key; retries use the same key, so that the buyer pays once
 */
record PurchaseRequest(String key, long seatId, String buyer, Fault fault) {}
