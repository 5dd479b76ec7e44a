package io.coordination.jdbc.internal.lock;

/**
 * The column values with which a lock request, identified by its ticket, claims a row of the lock table.
 *
 * @param owner the ticket in string form
 * @param ticket the timestamp of the ticket, which determines the request's position among the waiters, in microseconds
 * @param lease the lease duration, in microseconds
 * @param headroom see {@link TakeRules#beforeDeadline}
 */
public record Claim(
        String id, String name, String key, String owner, long ticket, String thread, long lease, long headroom) {

    /** Returns the values in the order expected by {@link TakeRules#row}. */
    public Object[] values() {
        return new Object[] {id, name, key, owner, ticket, thread, lease, headroom};
    }
}
