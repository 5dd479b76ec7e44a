package io.coordination.discovery;

import io.coordination.ProcessId;
import java.time.Duration;
import java.util.List;

/**
 * A registry, kept in a store, of the running processes of one application.
 *
 * <p>Called by one thread at a time. Calls may block for a bounded time, and may throw any unchecked exception, in
 * which case the call may still have taken effect. {@link #list} sees every {@link #put} that completed before the
 * call. Only the store's clock is used.
 */
public interface Registry {
    /**
     * Adds an entry, or extends its lifetime.
     *
     * @param id 32 hexadecimal digits
     * @param details at most 512 ASCII characters
     */
    void put(String id, ProcessId process, String details, Duration lifetime);

    /** Removes an entry if it exists. */
    void remove(String id);

    /**
     * {@return the entries that have not expired} Unreadable entries are skipped, and the number of entries is bounded.
     */
    List<Entry> list();

    /**
     * A registered process. Times are in microseconds on the store's clock.
     *
     * @param since the time at which the entry was added
     * @param until the time at which the entry expires
     */
    record Entry(ProcessId process, String details, long since, long until) {}
}
