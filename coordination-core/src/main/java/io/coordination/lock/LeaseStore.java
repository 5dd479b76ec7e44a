package io.coordination.lock;

import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The arbiter of leases: this JVM, a majority of voters, a database, Redis. The only thing that decides who holds.
 *
 * <p>Threads: called from any thread; for one resource, calls of one manager come in order. A reply may come on any thread,
 * also inside the call.
 *
 * <p>Blocking: no call blocks. A store that waits for something hands the waiting to a thread of its own.
 *
 * <p>Failure: nothing is thrown. Whatever went wrong is answered as unknown, after a time-out of the store's own at the
 * latest; after an unknown answer the store may have done what was asked, or may do it later. A grant and the outcome of a renewal may be told
 * in a second answer.
 *
 * <p>Duplicates and order: every call is safe to repeat; a repeated attempt of the acquisition that holds the lease renews it
 * and answers with the same base. A release of a ticket is final: attempts that carry this ticket and come later are refused,
 * or granted and released by the answer's receiver. Nothing done for one ticket touches the lease of another: a stale holder
 * can neither renew nor release its successor's lease. One ticket may ask for several {@linkplain Permit permits}, and a call
 * concerns only the resource that it names.
 *
 * <p>Time: the store measures a lease by its own clock, and for at least as long as the asker counts. Lengths travel, never
 * instants. Token: a grant issues its base in the same atomic step, {@code max(last base + 1, clock of the issuer in
 * microseconds)}.
 */
public interface LeaseStore {

    /** Asks for the lease, or for a place in the queue for it. The answer may come on any thread. */
    void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply);

    /** Asks that the lease, which the ticket holds, last for another {@link LeaseRequest#lease()}. A renewal never shortens a lease. For a
     * minimum hold, it may be much longer than the lease of the acquisition, up to {@link LockOptions#LONGEST}. */
    void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply);

    /** Ends the acquisition of this ticket, whether it holds the lease or waits for it. */
    void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply);

    /** Returns false if the store knows, without asking anyone, that a resource is held or waited for. It guides the choice of a permit, and may be wrong. */
    default boolean seemsFree(Resource resource) {
        return true;
    }

    /** {@return the longest lease that it grants at a time} The manager shortens a longer one to this. A store with a limit below the default
     * is never asked to renew for longer than the lease of the acquisition. */
    default Duration longestLease() {
        return LockOptions.LONGEST;
    }

    /** Returns what keeps requests from reaching the store now, such as an exhausted pool, with the remedy; null if nothing does. For errors. */
    default @Nullable String bottleneck() {
        return null;
    }
}
