package io.coordination.lock;

import io.coordination.lock.internal.FenceableLease.Access;
import io.coordination.lock.internal.FenceableLease.Sharing;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The handles of a grant that an operation keeps for a later rollback. The rest of its saga or transaction enters the
 * grant again, because a wait for it would never end. Thread-safe.
 */
final class GrantUsers {

    private record User(
            Lease lease, Sharing sharing, @Nullable User earlier) {}

    /** The latest user whose handle is open decides who may enter, so two threads never do so at once. */
    private final AtomicReference<@Nullable User> latest = new AtomicReference<>();

    void add(Lease lease, Sharing sharing) {
        latest.updateAndGet(earlier -> new User(lease, sharing, skipEnded(earlier)));
    }

    boolean includesCallingThread() {
        User user = skipEnded(latest.get());
        return user != null && user.sharing.access(true) != Access.NEVER;
    }

    /** Returns a new handle, or null if the calling thread may not enter now. */
    @Nullable
    Lease tryEnter(boolean isBlocking) {
        User seen = latest.get();
        User user = skipEnded(seen);
        if (user == null || user.sharing.access(isBlocking) != Access.NOW) {
            return null;
        }
        Lease entered = user.lease.reenter();
        Sharing inUse = blocks -> user.sharing.access(blocks) == Access.NEVER ? Access.NEVER : Access.LATER;
        if (latest.compareAndSet(seen, new User(entered, inUse, user))) {
            return entered;
        }
        entered.close();
        return null;
    }

    private static @Nullable User skipEnded(@Nullable User first) {
        User user = first;
        while (user != null && user.lease.remaining().isZero()) {
            user = user.earlier;
        }
        return user;
    }
}
