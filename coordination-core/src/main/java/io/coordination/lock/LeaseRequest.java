package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A request to acquire or renew a lease. All attempts of one acquisition have the same {@link Ticket}, which identifies
 * it. {@code sentAt} is measured on the sender's clocks.
 *
 * @param permit null unless the caller accepts any free permit of a lock. In that case, it is the permit that
 *     {@code resource} represents, at which the store may start searching for a free permit. The store then responds
 *     with {@link AcquireAnswer.PermitGranted} or {@link AcquireAnswer.NoFreePermit}, and the ticket joins no queue. A
 *     store may also ignore the permit and respond for {@code resource} as usual. If a repeated search obtains a second
 *     permit, that permit is left to expire.
 */
public record LeaseRequest(
        Resource resource,
        Ticket ticket,
        Duration lease,
        Holder holder,
        Moment sentAt,
        @Nullable Permit permit) {

    public LeaseRequest(Resource resource, Ticket ticket, Duration lease, Holder holder, Moment sentAt) {
        this(resource, ticket, lease, holder, sentAt, null);
    }

    /** Returns a copy of this request that asks for the given permit only, instead of any free permit. */
    public LeaseRequest only(Permit exactPermit) {
        return new LeaseRequest(exactPermit.resource(), ticket, lease, holder, sentAt);
    }
}
