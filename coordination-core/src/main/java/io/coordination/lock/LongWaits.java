package io.coordination.lock;

import java.util.List;

/**
 * The threads of one manager that hold a lease and have waited for another one for 1.5 s. The detection of deadlocks between instances reads them.
 *
 * <p>Threads: any. Blocking: never.
 */
public interface LongWaits {

    /** Calls the listener whenever waits have become long. It must not block or throw. */
    void onLongWait(Runnable listener);

    /** {@return the long waits, oldest first} */
    List<Deadlock.Wait> all();

    /** {@return the holders of a resource in this instance that are in a long wait now} */
    List<Deadlock.Hold> holdsOf(Resource resource);

    /** Ends the wait of the victim with a {@link LockDeadlockException}. Does nothing if that wait has ended. */
    void refuseVictim(Deadlock deadlock);
}
