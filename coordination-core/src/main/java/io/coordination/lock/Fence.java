package io.coordination.lock;

/**
 * Checks tokens before a write. The protected resource rejects every token that is lower than the highest it has seen.
 *
 * <p>Thread-safe. Calls block until the resource has responded.
 */
@FunctionalInterface
public interface Fence {

    /**
     * Fences off a holder: rejects this token and all lower tokens from now on, even if no later holder has written
     * yet.
     */
    void shutOut(Resource resource, FencingToken token);
}
