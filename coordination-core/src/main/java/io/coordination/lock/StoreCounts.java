package io.coordination.lock;

/**
 * The load of a {@link ThreadedLeaseStore}.
 *
 * @param waiting requests that wait to be sent now, and acquisitions and releases under way
 * @param requests sent since the start
 * @param batches calls of the store that have carried these requests
 * @param timeouts requests that were not answered in time
 * @param rejections requests that were refused because too many waited
 */
public record StoreCounts(int waiting, long requests, long batches, long timeouts, long rejections) {}
