package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An attempt to obtain or renew a lease. All attempts of one acquisition have the same ticket. {@code sentAt} is on the clocks of the sender.
 *
 * @param permit null, unless any free permit of a lock will do. It is then the permit that {@code resource} stands for, where the store may begin a
 *     search: it answers {@link AcquireAnswer.PermitGranted} or {@link AcquireAnswer.NoFreePermit}, and the ticket joins no queue. A store may also
 *     ignore it, and answer for {@code resource} as usual. If a search is repeated and obtains a second permit, that one is left to expire.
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

    /** Returns the request for exactly this permit. */
    public LeaseRequest only(Permit value) {
        return new LeaseRequest(value.resource(), ticket, lease, holder, sentAt);
    }
}
