package io.coordination.lock;

/**
 * The load of a {@link ThreadedLeaseStore}.
 *
 * @param waiting the number of requests waiting to be sent, plus acquisitions and releases in flight
 * @param requests the number of requests sent since startup
 * @param batches the number of store calls that carried those requests
 * @param timeouts the number of requests that timed out
 * @param rejections the number of requests rejected because too many were waiting
 */
public record StoreCounts(int waiting, long requests, long batches, long timeouts, long rejections) {}
