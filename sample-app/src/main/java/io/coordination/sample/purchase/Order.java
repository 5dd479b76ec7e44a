package io.coordination.sample.purchase;

/**
 * One attempt to fulfill a request. It is stored as JSON, so that another instance can pass it to the rollbacks.
 *
 * @param id unique for each attempt, so that the refund of one attempt cannot affect the charge of the next
 * @param requestKey the {@link PurchaseRequest#key()}
 */
record Order(String id, String requestKey, long seatId, String buyer, Fault fault) {}
