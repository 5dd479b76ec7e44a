package io.coordination.redis;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockStatus;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.Ticket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Keeps leases in one Redis. Each step is one script, by the clock of Redis, whose messages wake up waiters. A lock is a hash that stays for a day after its
 * last lease, so that its next token is larger. Without a hash, tokens begin at the clock.
 *
 * <p>Redis copies to its replicas later. A replica that takes over may not know of the latest leases: two instances may then hold one lock, and only the fencing
 * tokens tell them apart. Waiting for replicas makes that rarer, but does not exclude it.
 *
 * <p>Threads: any. Blocking: until Redis has answered, or the time-out of the connection. Failure: as Spring Data Redis says.
 */
public final class RedisLeaseStore implements BlockingLeaseStore, AutoCloseable {

    private static final int SEEN_AT_A_TIME = 1_000;

    private static final Script ACQUIRE = Script.read("acquire");
    private static final Script REACQUIRE = Script.read("reacquire");
    private static final Script RENEW = Script.read("renew");
    private static final Script RELEASE = Script.read("release");
    private static final Script FREE = Script.read("free");

    private final OwnConnections connections;
    private final StringRedisTemplate redis;
    private final String prefix;
    private final int replicas;
    private final @Nullable ReplicatedCalls replicated;

    /**
     * A store in one Redis.
     *
     * @param prefix of all keys: instances with the same one share their locks
     * @param replicas how many have to know of a grant before it counts; 0 to ask none
     */
    public RedisLeaseStore(RedisConnectionFactory connections, String prefix, int replicas) {
        this.connections = new OwnConnections(connections);
        this.redis = new StringRedisTemplate(this.connections);
        // Saves a proxy for each call
        this.redis.setExposeConnection(true);
        this.prefix = prefix;
        this.replicas = replicas;
        this.replicated = replicas > 0 ? new ReplicatedCalls(connections) : null;
    }

    /** The channel of the wake-ups. */
    static String wakeUps(String prefix) {
        return prefix + ":wake-ups";
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) {
        Resource resource = request.resource();
        Object[] arguments = {
            request.ticket().toString(),
            Long.toString(request.ticket().micros()),
            request.holder().thread(),
            micros(request.lease()),
            wakeUps(prefix),
            SharedWakeUps.text(SharedWakeUps.EVERYBODY, resource)
        };
        List<?> answer = replicated == null
                ? run(ACQUIRE, resource, arguments)
                : replicated.run(ACQUIRE, key(resource), arguments);
        if (!isYes(answer.get(0))) {
            String holder = String.valueOf(answer.get(2));
            Duration askAgain = Duration.of(number(answer.get(1)), ChronoUnit.MICROS);
            return holder.isEmpty()
                    ? new AcquireAnswer.Busy(askAgain, null)
                    : new AcquireAnswer.Busy(
                            askAgain,
                            holder + " (" + answer.get(3) + ")",
                            LockStatus.Elsewhere.read(holder, number(answer.get(4))));
        }
        long reached = replicated == null ? 0 : replicated.await(replicas);
        if (reached < replicas) {
            release(resource, request.ticket());
            throw new IllegalStateException("Only " + reached + " of " + replicas + " replicas know of the lease on "
                    + resource + ", which was given back. See coordination.redis.wait-replicas.");
        }
        return new AcquireAnswer.Granted(number(answer.get(1)), request.sentAt(), isYes(answer.get(2)));
    }

    @Override
    public AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) {
        if (replicated != null) {
            return null;
        }
        long base = number(run(
                        REACQUIRE,
                        request.resource(),
                        released.toString(),
                        request.ticket().toString(),
                        request.holder().thread(),
                        micros(request.lease()))
                .get(0));
        return base == 0 ? null : new AcquireAnswer.Granted(base, request.sentAt(), false);
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) {
        List<?> answer = run(RENEW, request.resource(), request.ticket().toString(), micros(request.lease()));
        return isYes(answer.get(0))
                ? new RenewAnswer.Renewed(request.sentAt(), isYes(answer.get(1)))
                : new RenewAnswer.NotHeld();
    }

    @Override
    public void release(Resource resource, Ticket ticket) {
        Object unused = run(
                RELEASE,
                resource,
                ticket.toString(),
                wakeUps(prefix),
                SharedWakeUps.text(SharedWakeUps.EVERYBODY, resource));
    }

    /**
     * {@return those of these locks that are free} One script for each thousand; in a cluster, where a script can use one key only, one for each lock.
     */
    public List<Resource> free(List<Resource> awaited) {
        List<Resource> found = new ArrayList<>();
        int atATime = connections.areOfACluster() ? 1 : SEEN_AT_A_TIME;
        for (int from = 0; from < awaited.size(); from += atATime) {
            List<Resource> seen = awaited.subList(from, Math.min(awaited.size(), from + atATime));
            List<?> answer = FREE.run(redis, seen.stream().map(this::key).toList());
            for (int i = 0; i < seen.size(); i++) {
                if (isYes(answer.get(i))) {
                    found.add(seen.get(i));
                }
            }
        }
        return found;
    }

    @Override
    public @Nullable String warning() {
        // Fails if Redis does not answer, and needs no other rights than locks
        Object unused = FREE.run(redis, List.of());
        Eviction eviction = Eviction.of(redis);
        return eviction.removesLeases()
                ? "Redis removes leases when its memory is full, as its maxmemory-policy is " + eviction.policy()
                        + ": two instances can then hold one lock. Set the policy to noeviction, or give the locks a Redis of"
                        + " their own: coordination.redis.connection-factory."
                : null;
    }

    @Override
    public void close() {
        if (replicated != null) {
            replicated.close();
        }
    }

    /** The length of the name separates it from the key, whatever they contain. */
    private String key(Resource resource) {
        return prefix + ":lock:" + resource.name().length() + ":" + resource.name() + ":" + resource.key();
    }

    private List<?> run(Script script, Resource resource, Object... arguments) {
        return script.run(redis, List.of(key(resource)), arguments);
    }

    private static String micros(Duration duration) {
        return Long.toString(duration.toNanos() / 1_000);
    }

    private static boolean isYes(Object answer) {
        return number(answer) != 0;
    }

    private static long number(Object answer) {
        return Long.parseLong(String.valueOf(answer));
    }
}
