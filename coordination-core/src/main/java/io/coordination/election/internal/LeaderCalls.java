package io.coordination.election.internal;

import io.coordination.election.LeaderBody;
import io.coordination.election.Leadership;
import io.coordination.lock.Lease;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The methods of the default coordinator that only annotations need. */
public interface LeaderCalls {

    /** @param lease returns the lease of the term, or a view of it with its own setting for fencing */
    <T extends @Nullable Object, X extends Exception> T callAsLeader(
            String group, Function<Leadership, Lease> lease, LeaderBody<T, X> body) throws InterruptedException, X;

    /** Adds a group with the default settings, also after the start. Returns false if it exists already. */
    boolean join(String group);
}
