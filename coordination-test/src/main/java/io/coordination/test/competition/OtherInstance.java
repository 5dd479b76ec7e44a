package io.coordination.test.competition;

import io.coordination.election.GroupSettings;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leadership;
import io.coordination.election.LeadershipListener;
import io.coordination.lock.Resource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/**
 * Another instance of the application under test, which competes with it as the test says. See {@link WithOtherInstance}.
 *
 * <pre>{@code
 * other.holds("seat", 12);                  // the application is told that it is busy
 * other.holds("seat", 12).untilAsked();     // the application waits, and gets it
 * other.takesAway("seat", 12);              // the application loses its lease
 * other.leads("expiry");                    // the application does not
 * other.disconnects();                      // nothing answers the application
 * other.assertLocked("seat", 12, () -> counter.sell(12));
 * }</pre>
 *
 * <p>Each effect is complete when the method returns. Keys are compared by their text. Threads: any.
 */
public final class OtherInstance {

    private final Arbiter arbiter;
    private final TakenLocks taken;
    private final Supplier<@Nullable InstanceCoordinator> coordinator;
    private final Set<String> led = ConcurrentHashMap.newKeySet();

    /** @param coordinator that of the application; null if it is not known */
    OtherInstance(Arbiter arbiter, TakenLocks taken, Supplier<@Nullable InstanceCoordinator> coordinator) {
        this.arbiter = arbiter;
        this.taken = taken;
        this.coordinator = coordinator;
    }

    // ---- locks

    /**
     * As {@link #holds(String, Object)}, for a lock without a key.
     *
     * @param name that of the lock
     * @return what it has, to be given back
     */
    public HeldLock holds(String name) {
        return holds(name, "");
    }

    /**
     * Takes a lock, with all its permits. Callers in the application are refused at once, instead of after the configured wait. With {@link
     * HeldLock#untilAsked()} they wait.
     *
     * @throws IllegalStateException if the application holds the lock, and does not release it
     */
    public HeldLock holds(String name, Object key) {
        return arbiter.hold(Resource.of(name, key.toString()));
    }

    /**
     * Holds so many permits of a lock from now on, until {@link #releases(String, Object)}. The key of a lock without one is the empty text.
     *
     * @throws IllegalStateException if the application holds a permit, and does not release it
     */
    public void holdsPermits(String name, Object key, int count) {
        arbiter.holdPermits(Resource.of(name, key.toString()), count);
    }

    /**
     * As {@link #releases(String, Object)}, for a lock without a key.
     *
     * @param name that of the lock
     */
    public void releases(String name) {
        releases(name, "");
    }

    /**
     * Gives a lock back. Does nothing if it has it no more.
     *
     * @param name that of the lock
     * @param key which one of this name
     */
    public void releases(String name, Object key) {
        arbiter.releaseAll(Resource.of(name, key.toString()));
    }

    /**
     * As {@link #takesAway(String, Object)}, for a lock without a key.
     *
     * @param name that of the lock
     * @return what it has, to be given back
     */
    public HeldLock takesAway(String name) {
        return takesAway(name, "");
    }

    /**
     * Takes a lock away from the application, as after a pause longer than its lease. The holder is told of the loss.
     * Call it while the locked method runs.
     *
     * @throws IllegalStateException if the application does not hold the lock
     */
    public HeldLock takesAway(String name, Object key) {
        return arbiter.takeAway(Resource.of(name, key.toString()));
    }

    // ---- elections

    /**
     * Leads a group. If the application did, that is over.
     *
     * @param group one of those of the application
     * @throws IllegalArgumentException if the application belongs to no such group
     */
    public void leads(String group) {
        InstanceCoordinator known = coordinator.get();
        if (known != null) {
            Object unused = known.status(group);
        }
        Object unused = arbiter.seize(leadership(group));
        led.add(group);
    }

    /**
     * Does not lead a group any more, if it ever did: the application does, where it may.
     *
     * @param group one of those of the application
     */
    public void stepsDown(String group) {
        releases(Arbiter.LEADER, leadership(group).key());
        led.remove(group);
        InstanceCoordinator known = coordinator.get();
        if (known != null && known.status(group).settings().mayLead()) {
            awaitLeadership(known, group);
        }
    }

    private static Resource leadership(String group) {
        return Resource.of(Arbiter.LEADER, GroupSettings.requireName(group));
    }

    private static void awaitLeadership(InstanceCoordinator coordinator, String group) {
        CountDownLatch elected = new CountDownLatch(1);
        LeadershipListener listener = new LeadershipListener() {
            @Override
            public void elected(Leadership leadership) {
                if (leadership.group().equals(group)) {
                    elected.countDown();
                }
            }
        };
        InstanceCoordinator.Subscription watching = coordinator.watch(listener);
        try {
            if (!elected.await(Monitor.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("The other instance leads \"" + group
                        + "\" no more, and the application does not take over: " + coordinator.status(group));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            watching.close();
        }
    }

    // ---- links

    /**
     * Cuts the application off from the store. Callers that want a lock fail at once. Held leases stay until they expire
     * or are taken away.
     */
    public void disconnects() {
        arbiter.fallSilent();
    }

    /** Ends {@link #disconnects()}. */
    public void reconnects() {
        arbiter.speakAgain();
    }

    // ---- assertions

    /**
     * As {@link #assertLocked(String, Object, Executable)}, for a lock without a key.
     *
     * @param name that of the lock
     * @param call what it throws is thrown, if it was locked
     */
    public void assertLocked(String name, Executable call) {
        assertLocked(name, "", call);
    }

    /**
     * Calls something, and asserts that it takes a lock, does not lose it, and gives it back. Waits for no stage that the call returns.
     * To see that a certain step is done under the lock, see {@link #assertLocked(String, Object)}.
     *
     * @param name that of the lock
     * @param key which one of this name
     * @param call what it throws is thrown, if it was locked
     */
    public void assertLocked(String name, Object key, Executable call) {
        taken.verify(Resource.of(name, key.toString()), call);
    }

    /**
     * As {@link #assertLocked(String, Object)}, for a lock without a key.
     *
     * @param name that of the lock
     */
    public void assertLocked(String name) {
        assertLocked(name, "");
    }

    /**
     * Asserts that the application has a lock now. To be called in something that a method calls, to see that it is locked there.
     *
     * @param name that of the lock
     * @param key which one of this name
     */
    public void assertLocked(String name, Object key) {
        Resource expected = Resource.of(name, key.toString());
        Set<Resource> held = arbiter.heldByApplication();
        if (held.stream().noneMatch(Permits.of(expected))) {
            throw new AssertionError("Expected the application to have the lock " + expected + " now, but it has "
                    + TakenLocks.inWords(held) + ".");
        }
    }

    /** The end of a test. */
    void leaves() {
        reconnects();
        Set.copyOf(led).forEach(this::stepsDown);
        arbiter.end();
        taken.forget();
    }
}
