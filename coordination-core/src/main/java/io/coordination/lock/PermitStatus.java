package io.coordination.lock;

/**
 * The permits of one lock, as seen by this instance.
 *
 * @param limit the number of permits according to the callers' options; the largest value if they differ
 * @param held the number of permits that this instance holds
 * @param waiting the number of acquisitions on this instance that are waiting for a permit
 */
public record PermitStatus(Resource lock, int limit, int held, int waiting) {}
