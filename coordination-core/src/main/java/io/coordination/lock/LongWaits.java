package io.coordination.lock;

import io.coordination.Internal;
import java.util.List;

/**
 * The threads of one manager that hold a lease and have been waiting for another lease for at least 1.5 s. Used to
 * detect deadlocks between instances.
 *
 * <p>Thread-safe and non-blocking.
 *
 * @hidden
 */
@Internal
public interface LongWaits {

    /**
     * Registers a listener that is called whenever waits exceed the threshold. The listener must not block or throw.
     */
    void addListener(Runnable listener);

    /** {@return the long waits, oldest first} */
    List<Deadlock.Wait> list();

    /** {@return the holders of a resource on this instance that are currently in a long wait} */
    List<Deadlock.Hold> findHolds(Resource resource);

    /** Ends the victim's wait with a {@link LockDeadlockException}. Does nothing if that wait has already ended. */
    void abortVictim(Deadlock deadlock);
}
