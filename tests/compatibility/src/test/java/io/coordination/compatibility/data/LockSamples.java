package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.Product.BOX_A;
import static io.coordination.compatibility.data.Product.BOX_B;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.AcquireAnswer.Busy;
import io.coordination.lock.AcquireAnswer.Granted;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.RenewAnswer.Renewed;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Samples of locks that are held, contended or expired. */
final class LockSamples {

    /** A lease that is still held whenever a sample is read. */
    static final Duration UNEXPIRED_LEASE = Duration.ofDays(36_500);

    /** A lease that has expired whenever a sample is read, even if the clock is off by years. */
    static final Duration EXPIRED_LEASE = Duration.ofDays(-18_250);

    /**
     * The resources to lock. They include names that differ only in case or trailing whitespace, which some databases
     * treat as equal.
     */
    static final List<Resource> RESOURCES = List.of(
            Resource.named("report"),
            Resource.of("seat", "A-12"),
            Resource.of("seat", "a-12"),
            Resource.of("seat", "A-12 "),
            Resource.of("Sitz für 界 🔑", "'1'; -- \"\\\" %_:{}?"),
            Resource.of("n".repeat(200), "ä".repeat(312)));

    private static final Resource CONTENDED = Resource.of("queue", "1");
    private static final Resource IN_BOTH_APPLICATIONS = Resource.named("backup");
    private static final Resource EXPIRED = Resource.of("expired", "1");

    private static final Ticket FIRST_TICKET = new Ticket(1_783_000_000_000_001L, BOX_A);
    private static final Ticket SECOND_TICKET = new Ticket(1_783_000_000_000_002L, BOX_B);
    private static final Ticket THIRD_TICKET = new Ticket(1_783_000_000_000_003L, BOX_B);

    /** A time in the year 2096, in microseconds. */
    private static final long FUTURE_TOKEN_BASE = 4_000_000_000_000_000L;

    private LockSamples() {}

    static void hold(Product product) throws Exception {
        for (Resource resource : RESOURCES) {
            hold(product.leases(), resource);
        }
    }

    static void assertHeld(Product product) throws Exception {
        BlockingLeaseStore leases = product.leases();
        for (Resource resource : RESOURCES) {
            long token = verifyAndRelease(leases, resource);
            assertThat(acquireGranted(leases, request(resource, SECOND_TICKET, UNEXPIRED_LEASE)))
                    .as("next token of " + resource)
                    .isGreaterThan(token);
        }
    }

    static void holdInBothApplications(Product product) throws Exception {
        hold(product.leases(), IN_BOTH_APPLICATIONS);
        acquireGranted(otherApplicationLeases(product), request(IN_BOTH_APPLICATIONS, THIRD_TICKET, UNEXPIRED_LEASE));
    }

    static void assertHeldInBothApplications(Product product) throws Exception {
        verifyAndRelease(product.leases(), IN_BOTH_APPLICATIONS);
        assertThat(otherApplicationLeases(product).renew(request(IN_BOTH_APPLICATIONS, THIRD_TICKET, UNEXPIRED_LEASE)))
                .as("renewal of " + IN_BOTH_APPLICATIONS + " in the other application")
                .isInstanceOf(Renewed.class);
    }

    private static BlockingLeaseStore otherApplicationLeases(Product product) throws Exception {
        return new Product(product.connections(), "bar für 'Gäste'").leases();
    }

    /** Redis deletes a released lock. Its token is ahead of the clock, as if the clock had been set back. */
    static void releaseWithFutureToken(Product product) throws Exception {
        Product kiosk = new Product(product.connections(), "kiosk");
        BlockingLeaseStore leases = kiosk.leases();
        StringRedisTemplate redis = new StringRedisTemplate((RedisConnectionFactory) product.connections());
        String key = kiosk.prefix() + ":lock:7:expired:1";
        hold(leases, EXPIRED);
        redis.opsForHash().putAll(key, Map.of("base", String.valueOf(FUTURE_TOKEN_BASE - 1), "until", "1"));
        assertThat(acquireGranted(leases, request(EXPIRED, SECOND_TICKET, UNEXPIRED_LEASE)))
                .isEqualTo(FUTURE_TOKEN_BASE);
        leases.release(EXPIRED, SECOND_TICKET);
        assertThat(redis.hasKey(key)).as("the released lock is stored").isFalse();
    }

    static void assertTokenRises(Product product) throws Exception {
        BlockingLeaseStore leases = new Product(product.connections(), "kiosk").leases();
        assertThat(acquireGranted(leases, request(EXPIRED, THIRD_TICKET, UNEXPIRED_LEASE)))
                .as("next token of a deleted lock")
                .isGreaterThan(FUTURE_TOKEN_BASE);
    }

    static void queue(Product product) throws Exception {
        BlockingLeaseStore leases = product.leases();
        hold(leases, CONTENDED);
        for (Ticket waiting : List.of(SECOND_TICKET, THIRD_TICKET)) {
            assertThat(leases.acquire(request(CONTENDED, waiting, UNEXPIRED_LEASE)))
                    .isInstanceOf(Busy.class);
        }
    }

    static void assertQueued(Product product) throws Exception {
        BlockingLeaseStore leases = product.leases();
        LeaseRequest holderRequest = request(CONTENDED, FIRST_TICKET, UNEXPIRED_LEASE);
        assertThat(leases.renew(holderRequest))
                .as("renewal of a lock for which others wait")
                .isEqualTo(new Renewed(holderRequest.sentAt(), true));
        leases.release(CONTENDED, FIRST_TICKET);
        acquireGranted(leases, request(CONTENDED, SECOND_TICKET, UNEXPIRED_LEASE));
    }

    static void expire(Product product) throws Exception {
        acquireGranted(product.leases(), request(EXPIRED, FIRST_TICKET, EXPIRED_LEASE));
    }

    static void assertExpired(Product product) throws Exception {
        BlockingLeaseStore leases = product.leases();
        LeaseRequest expiredRequest = request(EXPIRED, FIRST_TICKET, EXPIRED_LEASE);
        long token = acquireGranted(leases, expiredRequest);
        assertThat(acquireGranted(leases, request(EXPIRED, SECOND_TICKET, UNEXPIRED_LEASE)))
                .as("next token of " + EXPIRED)
                .isGreaterThan(token);
        assertThat(leases.renew(expiredRequest))
                .as("renewal of the previous lease")
                .isEqualTo(new RenewAnswer.NotHeld());
    }

    /**
     * Acquires the lock and stores its token in the holder's thread name, so that {@link #verifyAndRelease} can verify
     * it.
     */
    static void hold(BlockingLeaseStore leases, Resource resource) throws Exception {
        long token = acquireGranted(leases, request(resource, FIRST_TICKET, UNEXPIRED_LEASE));
        acquireGranted(
                leases, new LeaseRequest(resource, FIRST_TICKET, UNEXPIRED_LEASE, holder(token), new Moment(0, 0)));
    }

    /** Verifies that a lease is still held, ends it, and returns its token base. */
    static long verifyAndRelease(BlockingLeaseStore leases, Resource resource) throws Exception {
        LeaseRequest holderRequest = request(resource, FIRST_TICKET, UNEXPIRED_LEASE);
        assertThat(leases.renew(holderRequest))
                .as("renewal of " + resource)
                .isEqualTo(new Renewed(holderRequest.sentAt(), false));
        AcquireAnswer otherResponse = requestAsOtherInstance(leases, resource);
        leases.release(resource, SECOND_TICKET);
        long token = acquireGranted(leases, holderRequest);
        assertThat(otherResponse)
                .as("response to another instance that requests " + resource)
                .isInstanceOfSatisfying(
                        Busy.class,
                        busy -> assertThat(busy.holder())
                                .isEqualTo(holder(token).toString()));
        leases.release(resource, FIRST_TICKET);
        return token;
    }

    /** Returns the response that another instance gets when it requests the lock. */
    static AcquireAnswer requestAsOtherInstance(BlockingLeaseStore leases, Resource resource) throws Exception {
        return leases.acquire(request(resource, SECOND_TICKET, UNEXPIRED_LEASE));
    }

    private static long acquireGranted(BlockingLeaseStore leases, LeaseRequest request) throws Exception {
        AcquireAnswer response = leases.acquire(request);
        assertThat(response)
                .as("response to " + request.holder() + ", which requests " + request.resource())
                .isInstanceOf(Granted.class);
        return ((Granted) response).tokenBase();
    }

    private static Holder holder(long token) {
        return new Holder(FIRST_TICKET.owner(), "worker é, token " + token);
    }

    static LeaseRequest request(Resource resource, Ticket ticket, Duration lease) {
        return new LeaseRequest(resource, ticket, lease, new Holder(ticket.owner(), "worker"), new Moment(0, 0));
    }
}
