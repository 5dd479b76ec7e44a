package io.coordination.redis;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.runtime.internal.Futures;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Stores leases in a single Redis deployment. One script acquires, renews or releases any number of leases using the
 * Redis clock, and Redis messages wake up waiters. Each lock is a hash while it is held or awaited. A further key has the highest token of all locks, so that the next token is larger even if the clock was set back.
 *
 * <p>Redis replicates asynchronously, so a promoted replica may lack the latest leases. Two instances may then hold the
 * same lock, and only their fencing tokens distinguish them. Waiting for replicas makes this less likely, but does not
 * rule it out.
 *
 * <p>Thread-safe. Calls block until Redis replies, for at most 5 s with Lettuce and for at most the connection's
 * timeout with other clients. Failures are reported as Spring Data Redis exceptions.
 */
public final class RedisLeaseStore implements BlockingLeaseStore, AutoCloseable {

    private final DedicatedRedisConnections connections;
    private final LeaseScripts scripts;

    /**
     * Creates a store.
     *
     * @param prefix the prefix of all keys; instances with the same prefix share their locks
     * @param replicas the number of replicas that must acknowledge a grant, or 0 not to wait for replicas
     */
    public RedisLeaseStore(RedisConnectionFactory connections, String prefix, int replicas) {
        this.connections = DedicatedRedisConnections.of(connections);
        this.scripts = new LeaseScripts(this.connections, prefix, wakeUpChannel(prefix), replicas);
    }

    /** Returns the channel on which wake-ups are published. */
    static String wakeUpChannel(String prefix) {
        return prefix + ":wake-ups";
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) {
        return Futures.join(scripts.acquire(List.of(request)).get(0));
    }

    @Override
    public AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) {
        return scripts.reacquire(released, request);
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) {
        return Futures.join(scripts.renew(List.of(request)).get(0));
    }

    @Override
    public void release(Resource resource, Ticket ticket) {
        Futures.join(
                scripts.release(List.of(new LeaseRelease(resource, ticket))).get(0));
    }

    @Override
    public LeaseBatches batches() {
        return scripts;
    }

    /** {@return the given locks that are currently free} */
    public List<Resource> free(List<Resource> awaited) {
        return scripts.findFreeLocks(awaited, "");
    }

    /**
     * {@return the given locks that are free, and not reserved for another process}
     *
     * @hidden
     */
    @Internal
    public List<Resource> availableTo(ProcessId process, List<Resource> awaited) {
        return scripts.findFreeLocks(awaited, process.toString());
    }

    @Override
    public @Nullable String warning() {
        scripts.ping();
        Eviction eviction = Eviction.of(connections.mainDriver());
        return eviction.canEvictLeases()
                ? "Redis evicts leases when its memory is full, because its maxmemory-policy is " + eviction.policy()
                        + ". Two instances can then hold the same lock."
                        + " Set the policy to noeviction, or use a dedicated Redis for locks with"
                        + " coordination.redis.connection-factory."
                : null;
    }

    @Override
    public void close() {
        scripts.close();
    }
}
