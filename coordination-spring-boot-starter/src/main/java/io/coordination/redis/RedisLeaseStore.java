package io.coordination.redis;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Keeps leases in one Redis. Any number of leases are taken, renewed or released in one script, by the clock of Redis, whose messages wake up waiters. A lock is a hash that stays for a day after its
 * last lease, so that its next token is larger. Without a hash, tokens begin at the clock.
 *
 * <p>Redis copies to its replicas later. A replica that takes over may not know of the latest leases: two instances may then hold one lock, and only the fencing
 * tokens tell them apart. Waiting for replicas makes that rarer, but does not exclude it.
 *
 * <p>Threads: any. Blocking: until Redis has answered, or for 5 s with Lettuce and the timeout of the connection otherwise. Failure: as Spring Data Redis says.
 */
public final class RedisLeaseStore implements BlockingLeaseStore, AutoCloseable {

    private final DedicatedRedisConnections connections;
    private final LeaseScripts scripts;

    /**
     * A store in one Redis.
     *
     * @param prefix of all keys: instances with the same one share their locks
     * @param replicas how many have to know of a grant before it counts; 0 to ask none
     */
    public RedisLeaseStore(RedisConnectionFactory connections, String prefix, int replicas) {
        this.connections = DedicatedRedisConnections.of(connections);
        this.scripts = new LeaseScripts(this.connections, prefix, wakeUps(prefix), replicas);
    }

    /** The channel of the wake-ups. */
    static String wakeUps(String prefix) {
        return prefix + ":wake-ups";
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) {
        return RedisDriver.await(scripts.acquire(List.of(request)).get(0));
    }

    @Override
    public AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) {
        return scripts.reacquire(released, request);
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) {
        return RedisDriver.await(scripts.renew(List.of(request)).get(0));
    }

    @Override
    public void release(Resource resource, Ticket ticket) {
        Object unused = RedisDriver.await(
                scripts.release(List.of(new LeaseRelease(resource, ticket))).get(0));
    }

    @Override
    public LeaseBatches batches() {
        return scripts;
    }

    /** {@return those of these locks that are free} */
    public List<Resource> free(List<Resource> awaited) {
        return scripts.free(awaited);
    }

    @Override
    public @Nullable String warning() {
        scripts.ping();
        Eviction eviction = Eviction.of(connections.calls());
        return eviction.removesLeases()
                ? "Redis removes leases when its memory is full, as its maxmemory-policy is " + eviction.policy()
                        + ": two instances can then hold one lock. Set the policy to noeviction, or give the locks a Redis of"
                        + " their own: coordination.redis.connection-factory."
                : null;
    }

    @Override
    public void close() {
        scripts.close();
    }
}
