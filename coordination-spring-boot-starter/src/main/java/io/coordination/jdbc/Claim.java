package io.coordination.jdbc;

/**
 * The values with which a ticket asks for a row of the lock table.
 *
 * @param owner the text of the ticket
 * @param ticket its microseconds
 * @param lease in microseconds
 */
record Claim(String id, String name, String key, String owner, long ticket, String thread, long lease) {

    /** In the order of {@link TakeRules#row}. */
    Object[] values() {
        return new Object[] {id, name, key, owner, ticket, thread, lease};
    }
}
