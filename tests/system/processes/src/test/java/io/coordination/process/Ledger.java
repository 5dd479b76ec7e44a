package io.coordination.process;

import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.Lease;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The writes of one process, each guarded by a fencing check in its transaction. */
class Ledger {

    private final JdbcTemplate jdbc;
    private final JdbcFencingGuard guard;
    private final String writer;
    private final boolean guarded;

    /**
     * Creates a ledger.
     *
     * @param guarded false to show what happens without a guard
     */
    Ledger(JdbcTemplate jdbc, JdbcFencingGuard guard, String writer, boolean guarded) {
        this.jdbc = jdbc;
        this.guard = guard;
        this.writer = writer;
        this.guarded = guarded;
    }

    @Transactional
    public void write(Lease lease) {
        if (guarded) {
            guard.check(lease);
        }
        // The row id is generated under the guard's lock, so it reflects the commit order
        jdbc.update(
                "insert into entry (seat, token, writer) values (?, ?, ?)",
                lease.resource().key(),
                lease.token().value(),
                writer);
    }
}
