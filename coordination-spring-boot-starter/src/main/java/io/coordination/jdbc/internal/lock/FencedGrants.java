package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part that fencing has in a grant. */
public interface FencedGrants {

    /** Whether the next lease of this lock is expected to be fenced. */
    boolean isFenced(Resource resource);

    /** Tries to acquire the locks, and returns their rows. Returns null if the caller must do that without a raise. */
    @Nullable
    List<LeaseRow> tryTake(Session jdbc, TakeRules rules, List<LeaseRequest> requests, List<Claim> claims);
}
