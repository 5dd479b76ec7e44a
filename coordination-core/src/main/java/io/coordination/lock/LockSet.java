package io.coordination.lock;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The resources that one call locks, each with its options. Immutable.
 *
 * <p>All instances acquire the resources in the same order: by name, then by key, as defined by
 * {@link String#compareTo}. Two calls therefore never deadlock, unless a caller already holds another lock.
 *
 * <p>Two options apply to the whole call: the shortest wait is the deadline for all resources, and
 * {@link OnLost#INTERRUPT} on one resource applies to all.
 */
public final class LockSet {

    /** The maximum number of distinct resources in one call. */
    public static final int MAXIMUM_SIZE = 1_000;

    private static final Comparator<Resource> ORDER =
            Comparator.comparing(Resource::name).thenComparing(Resource::key);

    private final List<Resource> resources;
    private final List<LockOptions> options;

    private LockSet(List<Resource> resources, List<LockOptions> options) {
        this.resources = resources;
        this.options = options;
    }

    /** Creates a set with a single resource. */
    public static LockSet of(Resource resource, LockOptions options) {
        return new LockSet(
                List.of(Objects.requireNonNull(resource, "resource")),
                List.of(Objects.requireNonNull(options, "options")));
    }

    /** Like {@link #of(Collection, Function)}, with the same options for all resources. */
    public static LockSet of(Collection<Resource> resources, LockOptions options) {
        return of(resources, resource -> options);
    }

    /**
     * Creates a set from the given resources, ignoring duplicates.
     *
     * @param options returns the options for a resource, such as {@code locks::optionsFor}
     * @throws IllegalArgumentException if there are no resources, or more than {@value #MAXIMUM_SIZE} distinct
     *     resources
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
    public boolean shouldInterruptOnLoss() {
        return options.stream().anyMatch(lockOptions -> lockOptions.onLost() == OnLost.INTERRUPT);
    }

    /** {@return the total time a call waits for all resources, which is the shortest wait among their options} */
    public Duration waitAtMost() {
        return Duration.ofNanos(
                options.stream().mapToLong(LockOptions::waitNanos).min().orElseThrow());
    }

    /** {@return a copy in which the options of each resource are changed} */
    public LockSet withOptions(UnaryOperator<LockOptions> change) {
        return new LockSet(resources, options.stream().map(change).toList());
    }

    LockSet mapOptions(BiFunction<Resource, LockOptions, LockOptions> change) {
        return new LockSet(
                resources,
                IntStream.range(0, options.size())
                        .mapToObj(i -> change.apply(resources.get(i), options.get(i)))
                        .toList());
    }

    /** Returns the options, in the order of the resources. */
    List<LockOptions> options() {
        return options;
    }

    /**
     * Whether the set consists of a single lock without permits, which any manager can acquire as an ordinary lease.
     * Locks with permits are excluded, because the lease of a permit might not name the requested resource.
     */
    boolean isPlainLock() {
        return resources.size() == 1 && options.get(0).permits() == 1;
    }

    /** Returns the first resource and the number of other resources, for messages and logs. */
    @Override
    public String toString() {
        return resources.get(0) + (resources.size() == 1 ? "" : " and " + (resources.size() - 1) + " more");
    }
}
