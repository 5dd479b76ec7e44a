package io.coordination.test;

import io.coordination.lock.FencingToken;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the calls on one resource are linearizable as a mutex with increasing tokens. Each call takes effect at
 * one instant between its start and its end, a grant takes effect only while the mutex is free, and its token is higher
 * than all earlier ones. A lost lease may have ended at any time since its grant, so its outcome is indeterminate. Not
 * thread-safe.
 *
 * <p>The tokens determine the order of the grants, so no search over orderings is needed: each call is placed as early
 * as possible in that order. Source: M. Herlihy and J. Wing, "Linearizability", 1990; the model is that of Jepsen's
 * fenced mutex.
 */
public final class FencedMutexHistory {

    private final TreeMap<FencingToken, Grant> grants = new TreeMap<>();

    /**
     * Records a grant.
     *
     * @param token the token of the lease
     * @param requested the time at which the call started
     * @param granted the time at which it ended, on the same clock
     */
    public void granted(FencingToken token, long requested, long granted) {
        if (grants.put(token, new Grant(requested, granted)) != null) {
            throw new IllegalArgumentException("The token " + token + " was granted twice.");
        }
    }

    /**
     * Records the release of a lease that was not lost.
     *
     * @param token the token of the lease
     * @param began the time at which the call started
     * @param ended the time at which it ended, on the same clock
     */
    public void released(FencingToken token, long began, long ended) {
        Grant grant = grants.get(token);
        if (grant == null) {
            throw new IllegalArgumentException("The token " + token + " was never granted.");
        }
        grant.releaseBegan = began;
        grant.releaseEnded = ended;
    }

    /**
     * {@return a description of the violation that makes the history non-linearizable, or null if the history is
     * linearizable}
     */
    public @Nullable String objection() {
        long now = Long.MIN_VALUE;
        FencingToken previous = null;
        for (var entry : grants.entrySet()) {
            Grant grant = entry.getValue();
            now = Math.max(now, grant.requested);
            if (now > grant.granted) {
                return "The grant of token " + entry.getKey() + " ended at " + grant.granted
                        + ", but the lease of token " + previous + " cannot have ended before " + now + ".";
            }
            if (grant.releaseEnded != null) {
                now = Math.max(now, grant.releaseBegan);
                if (now > grant.releaseEnded) {
                    return "The release of token " + entry.getKey() + " ended before it could have taken effect.";
                }
            }
            previous = entry.getKey();
        }
        return null;
    }

    /** {@return the number of recorded grants} */
    public int size() {
        return grants.size();
    }

    private static final class Grant {

        private final long requested;
        private final long granted;
        private long releaseBegan;

        /** Null if the lease was lost or never released. */
        private @Nullable Long releaseEnded;

        Grant(long requested, long granted) {
            this.requested = requested;
            this.granted = granted;
        }
    }
}
