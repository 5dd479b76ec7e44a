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
 * Another instance of the application under test, which competes with it under the control of the test. See
 * {@link WithOtherInstance}.
 *
 * <pre>{@code
 * other.holds("seat", 12);                  // the application finds the lock busy
 * other.holds("seat", 12).untilAsked();     // the application waits, and gets it
 * other.takesAway("seat", 12);              // the application loses its lease
 * other.leads("expiry");                    // the application is not the leader
 * other.disconnects();                      // the store is unavailable
 * other.assertLocked("seat", 12, () -> counter.sell(12));
 * }</pre>
 *
 * <p>Each effect is complete when the method returns. Keys are compared by their string form. Thread-safe.
 */
public final class OtherInstance {

    private final CompetingLeaseStore leaseStore;
    private final LockRecorder recorder;
    private final Supplier<@Nullable InstanceCoordinator> coordinator;
    private final Set<String> groupsWithLeadership = ConcurrentHashMap.newKeySet();

    /** @param coordinator supplies the application's coordinator, or null if it is not known */
    OtherInstance(
            CompetingLeaseStore leaseStore,
            LockRecorder recorder,
            Supplier<@Nullable InstanceCoordinator> coordinator) {
        this.leaseStore = leaseStore;
        this.recorder = recorder;
        this.coordinator = coordinator;
    }

    // ---- locks

    /** Like {@link #holds(String, Object)}, for a lock without a key. */
    public HeldLock holds(String name) {
        return holds(name, "");
    }

    /**
     * Acquires a lock, including all its permits. Callers in the application are rejected immediately, instead of after
     * the configured wait. Use {@link HeldLock#untilAsked()} to make them wait.
     *
     * @throws IllegalStateException if the application holds the lock, and does not release it
     */
    public HeldLock holds(String name, Object key) {
        return leaseStore.hold(Resource.of(name, key.toString()));
    }

    /**
     * Holds the given number of permits of a lock until {@link #releases(String, Object)} is called. For a lock without
     * a key, pass an empty string as the key.
     *
     * @throws IllegalStateException if the application holds a permit, and does not release it
     */
    public void holdsPermits(String name, Object key, int count) {
        leaseStore.holdPermits(Resource.of(name, key.toString()), count);
    }

    /** Like {@link #releases(String, Object)}, for a lock without a key. */
    public void releases(String name) {
        releases(name, "");
    }

    /** Releases a lock. Does nothing if the other instance no longer holds it. */
    public void releases(String name, Object key) {
        leaseStore.releaseAll(Resource.of(name, key.toString()));
    }

    /** Like {@link #takesAway(String, Object)}, for a lock without a key. */
    public HeldLock takesAway(String name) {
        return takesAway(name, "");
    }

    /**
     * Takes a lock away from the application, as would happen after a pause longer than its lease. The holder is
     * notified of the loss. Call it while the locked method is running.
     *
     * @throws IllegalStateException if the application does not hold the lock
     */
    public HeldLock takesAway(String name, Object key) {
        return leaseStore.takeAway(Resource.of(name, key.toString()));
    }

    // ---- elections

    /**
     * Makes the other instance the leader of a group. If the application was the leader, it loses leadership.
     *
     * @param group one of the application's groups
     * @throws IllegalArgumentException if the application belongs to no such group
     */
    public void leads(String group) {
        InstanceCoordinator applicationCoordinator = coordinator.get();
        if (applicationCoordinator != null) {
            applicationCoordinator.status(group);
        }
        leaseStore.forceAcquire(leadership(group));
        groupsWithLeadership.add(group);
    }

    /**
     * Gives up the leadership of a group, if the other instance has it. The application then becomes the leader if it
     * is allowed to.
     *
     * @param group one of the application's groups
     */
    public void stepsDown(String group) {
        releases(CompetingLeaseStore.LEADER_LOCK_NAME, leadership(group).key());
        groupsWithLeadership.remove(group);
        InstanceCoordinator applicationCoordinator = coordinator.get();
        if (applicationCoordinator != null
                && applicationCoordinator.status(group).settings().mayLead()) {
            awaitLeadership(applicationCoordinator, group);
        }
    }

    private static Resource leadership(String group) {
        return Resource.of(CompetingLeaseStore.LEADER_LOCK_NAME, GroupSettings.requireName(group));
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
        InstanceCoordinator.Subscription subscription = coordinator.watch(listener);
        try {
            if (!elected.await(Monitor.DEFAULT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("The other instance no longer leads \"" + group
                        + "\", but the application has not taken over: " + coordinator.status(group));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            subscription.close();
        }
    }

    // ---- links

    /**
     * Disconnects the application from the store. Callers that request a lock fail immediately. Held leases remain
     * until they expire or are taken away.
     */
    public void disconnects() {
        leaseStore.disconnect();
    }

    /** Reconnects the application after {@link #disconnects()}. */
    public void reconnects() {
        leaseStore.reconnect();
    }

    // ---- assertions

    /**
     * Like {@link #assertLocked(String, Object, Executable)}, for a lock without a key.
     *
     * @param call the code to run; its exception is rethrown if the assertion holds
     */
    public void assertLocked(String name, Executable call) {
        assertLocked(name, "", call);
    }

    /**
     * Runs a call, and asserts that it acquires a lock, does not lose it, and releases it. Does not wait for a stage
     * that the call returns. To verify that a specific step runs under the lock, use {@link #assertLocked(String,
     * Object)}.
     *
     * @param call the code to run; its exception is rethrown if the assertion holds
     */
    public void assertLocked(String name, Object key, Executable call) {
        recorder.verify(Resource.of(name, key.toString()), call);
    }

    /** Like {@link #assertLocked(String, Object)}, for a lock without a key. */
    public void assertLocked(String name) {
        assertLocked(name, "");
    }

    /**
     * Asserts that the application currently holds a lock. Call it from code that the method under test invokes, to
     * verify that the lock is held at that point.
     */
    public void assertLocked(String name, Object key) {
        Resource expected = Resource.of(name, key.toString());
        Set<Resource> held = leaseStore.heldByApplication();
        if (held.stream().noneMatch(Permits.matcher(expected))) {
            throw new AssertionError("Expected the application to hold the lock " + expected + " now, but it holds "
                    + LockRecorder.describe(held) + ".");
        }
    }

    /** Resets the other instance at the end of a test. */
    void reset() {
        reconnects();
        Set.copyOf(groupsWithLeadership).forEach(this::stepsDown);
        leaseStore.reset();
        recorder.reset();
    }
}
