package io.coordination.discovery;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.List;

/**
 * The running processes of one application, in a store.
 *
 * <p>Threads: one at a time. Blocking: may, for a bounded time. Failure: any unchecked exception; the call may have had its effect.
 * Order: a list contains every entry that was put before. Time: only the clock of the store counts.
 */
public interface Registry {
    /**
     * Adds an entry, or lets it live longer.
     *
     * @param id 32 hexadecimal digits
     * @param details at most 512 characters of ASCII
     */
    void put(String id, ProcessId process, String details, Duration lifetime);

    /** Removes an entry, if it is there. */
    void remove(String id);

    /** {@return the entries that have not expired} Unreadable ones are skipped, and their number is bounded. */
    List<Entry> list();

    /**
     * A registered process. Times are microseconds of the store's clock.
     *
     * @param since when it was added
     * @param until when it expires
     */
    record Entry(ProcessId process, String details, long since, long until) {}
}
