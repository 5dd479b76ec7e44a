package io.coordination.store;

import io.coordination.job.JobStore;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.WakeUps;
import io.coordination.state.SharedStateStore;
import java.util.Optional;

/**
 * A store, such as a database or Redis. An application that defines a bean of this type uses it instead of {@code coordination.store}. Only leases are required. {@code coordination-test} has a contract suite for each part.
 *
 * <p>The starter calls each method at most once, on any thread. It does not close the parts, so close them when this bean is destroyed. The bean must not depend on the lock manager or on other beans of the starter, because they depend on it.
 */
public interface StoreProvider {

    /** {@return a short name for logs, threads and endpoints, such as {@code mongodb}} */
    String name();

    /** {@return where the locks are, such as the name of a collection, for logs and endpoints} Must contain no secret. */
    default String scope() {
        return name();
    }

    /** {@return the leases, which decide who holds a lock} */
    BlockingLeaseStore leases();

    /** {@return the notifications that a lock is free} Without them, waiters poll. */
    default Optional<WakeUps> wakeUps() {
        return Optional.empty();
    }

    /**
     * {@return the parts through which instances find each other} Without them, the application must list its instances, or turn links off.
     *
     * @param cluster only instances with the same cluster name may see each other's registrations and reservations
     */
    default Optional<StoreDiscovery> discovery(String cluster) {
        return Optional.empty();
    }

    /** {@return the store of scheduled jobs} Without it, an application that has jobs needs a {@link JobStore} bean, or does not start. */
    default Optional<JobStore> jobs() {
        return Optional.empty();
    }

    /** {@return the store of shared states} Without it, they are in the application's database. */
    default Optional<SharedStateStore> states() {
        return Optional.empty();
    }
}
