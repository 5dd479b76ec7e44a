package io.coordination.lock;

import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The store that grants leases: this JVM, a majority of the voters, a database or Redis. It is the only component that
 * decides who holds a lock. A {@link Ticket} identifies each acquisition.
 *
 * <p>Threading: methods may be called from any thread, and the calls of one manager for one resource arrive in order. A
 * reply may be delivered on any thread, including synchronously within the call.
 *
 * <p>Blocking: methods must not block. A store that has to wait does so on its own threads.
 *
 * <p>Failure: methods must not throw. Any failure is reported as an unknown outcome, at the latest after the store's
 * own timeout. After an unknown outcome, the store may have executed the request or may still do so. A grant or the
 * outcome of a renewal may be reported in a second reply.
 *
 * <p>Duplicates and order: every call is idempotent. A repeated attempt by the acquisition that holds the lease renews
 * it and returns the same fencing token base. Releasing a ticket is final: later attempts with that ticket are either
 * refused, or granted and then released by the receiver of the reply. A call for one ticket never affects another
 * ticket's lease, so a stale holder can neither renew nor release its successor's lease. One ticket may request several
 * {@linkplain Permit permits}, and a call affects only the resource that it names.
 *
 * <p>Time: the store measures a lease on its own clock, and keeps it for at least as long as the requester assumes.
 * The length of a lease is never derived from an instant of another clock.
 *
 * <p>Fencing tokens: the store issues the fencing token base of a grant atomically with the grant, as {@code max(last
 * base + 1, clock of the issuer in microseconds)}.
 */
public interface LeaseStore {

    /** Requests the lease, or a place in its queue. The reply may be delivered on any thread. */
    void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply);

    /**
     * Extends the lease that the ticket holds by another {@link LeaseRequest#lease()}. A renewal never shortens a
     * lease. For a minimum hold, the duration may be much longer than the original lease, up to
     * {@link LockOptions#LONGEST}.
     */
    void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply);

    /** Ends this ticket's acquisition, whether the ticket holds the lease or is waiting for it. */
    void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply);

    /**
     * Returns false if the store knows, without a remote call, that a resource is held or has waiters. The result is a
     * hint for choosing a permit, and may be wrong.
     */
    default boolean isProbablyFree(Resource resource) {
        return true;
    }

    /**
     * {@return the maximum lease duration that the store grants in one request} The manager shortens longer leases to
     * this duration. A store with a limit below the default is never asked to renew for longer than the original lease.
     */
    default Duration longestLease() {
        return LockOptions.LONGEST;
    }

    /**
     * Describes what currently prevents requests from reaching the store, such as an exhausted pool, and the remedy.
     * Returns null if nothing does. Used in error messages.
     */
    default @Nullable String bottleneck() {
        return null;
    }
}
