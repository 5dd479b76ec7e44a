package io.coordination.lock;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The resources that one call locks, each with its options. Immutable.
 *
 * <p>All instances acquire them in one order: by name, then by key, as {@link String#compareTo} orders them. So two calls never wait for each other,
 * unless a caller already holds another lock.
 *
 * <p>Two options apply to the whole call. The shortest wait is the deadline for all resources. If one resource has {@link OnLost#INTERRUPT}, all have.
 */
public final class LockSet {

    /** The largest number of different resources in one call. */
    public static final int MAXIMUM_SIZE = 1_000;

    private static final Comparator<Resource> ORDER =
            Comparator.comparing(Resource::name).thenComparing(Resource::key);

    private final List<Resource> resources;
    private final List<LockOptions> options;

    private LockSet(List<Resource> resources, List<LockOptions> options) {
        this.resources = resources;
        this.options = options;
    }

    /** Creates the set of one resource. */
    public static LockSet of(Resource resource, LockOptions options) {
        return new LockSet(
                List.of(Objects.requireNonNull(resource, "resource")),
                List.of(Objects.requireNonNull(options, "options")));
    }

    /** As {@link #of(Collection, Function)}, with the same options for all resources. */
    public static LockSet of(Collection<Resource> resources, LockOptions options) {
        return of(resources, resource -> options);
    }

    /**
     * Creates a set without the duplicates among the resources.
     *
     * @param options returns the options of a resource, such as {@code locks::optionsFor}
     * @throws IllegalArgumentException if there is no resource, or there are more than {@value #MAXIMUM_SIZE} different ones
     */
    public static LockSet of(Collection<Resource> resources, Function<? super Resource, LockOptions> options) {
        if (resources.isEmpty()) {
            throw new IllegalArgumentException(
                    "A call must lock at least one resource, but the collection is empty. Skip the call if there is nothing to lock.");
        }
        Set<Resource> ordered = new TreeSet<>(ORDER);
        for (Resource resource : resources) {
            ordered.add(Objects.requireNonNull(resource, "A resource must not be null."));
            if (ordered.size() > MAXIMUM_SIZE) {
                throw new IllegalArgumentException("A call must lock at most " + MAXIMUM_SIZE
                        + " different resources, but asked for " + resources.size() + ", among them " + resource
                        + ". Split the work into batches, or use one lock for all of it.");
            }
        }
        return new LockSet(
                List.copyOf(ordered),
                ordered.stream()
                        .map(resource -> Objects.requireNonNull(options.apply(resource), "options"))
                        .toList());
    }

    /** {@return the resources in the order in which they are acquired} */
    public List<Resource> resources() {
        return resources;
    }

    /** {@return whether any of the locks has {@link OnLost#INTERRUPT}} */
    public boolean interruptsWhenLost() {
        return options.stream().anyMatch(each -> each.onLost() == OnLost.INTERRUPT);
    }

    /** {@return how long a call waits for all resources together: the shortest wait among their options} */
    public Duration waitAtMost() {
        return Duration.ofNanos(
                options.stream().mapToLong(LockOptions::waitNanos).min().orElseThrow());
    }

    /** {@return a copy in which the options of each resource are changed} */
    public LockSet withOptions(UnaryOperator<LockOptions> change) {
        return new LockSet(resources, options.stream().map(change).toList());
    }

    /** In the order of the resources. */
    List<LockOptions> options() {
        return options;
    }

    /** Whether the lease of any manager can stand for the set. That of a permit may not name the requested resource. */
    boolean isPlainLock() {
        return resources.size() == 1 && options.get(0).permits() == 1;
    }

    /** For messages and logs: the first resource, and the number of the others. */
    @Override
    public String toString() {
        return resources.get(0) + (resources.size() == 1 ? "" : " and " + (resources.size() - 1) + " more");
    }
}
