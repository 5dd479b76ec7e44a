package io.coordination.election.internal;

import io.coordination.election.LeaderBody;
import io.coordination.election.Leadership;
import io.coordination.lock.Lease;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The methods of the default coordinator that only the starter needs. */
public interface LeaderCalls {

    /** @param lease returns the lease of the term, or a view of it with its own setting for fencing */
    <T extends @Nullable Object, X extends Exception> T callAsLeader(
            String group, Function<Leadership, Lease> lease, LeaderBody<T, X> body) throws InterruptedException, X;

    /** Implements {@link io.coordination.election.InstanceCoordinator#join}. */
    void join(String group);

    /** Sets the callbacks for joining a new group. The first may refuse the group by throwing an exception. */
    void aroundJoin(Consumer<String> before, Consumer<String> after);
}
