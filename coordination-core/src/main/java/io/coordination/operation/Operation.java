package io.coordination.operation;

import io.coordination.Internal;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A unit of work that the executor schedules as a whole, consisting of a body and the settings for when and how it
 * runs. Immutable and reusable; {@code with...} methods return a copy. Options that are not set default to those of the
 * executor.
 *
 * <pre>{@code
 * Operation<Receipt> charge = Operation.of("charge", context -> payments.charge(order))
 *         .withKey(order.customer())
 *         .withTimeout(Duration.ofSeconds(5))
 *         .withRollback(context -> payments.refund(order));
 * }</pre>
 */
public final class Operation<T extends @Nullable Object> {

    /** The maximum number of dependencies of one operation. */
    public static final int MOST_DEPENDENCIES = 10_000;

    private static final int MAX_NAME_LENGTH = 256;

    private final String name;
    final OperationBody<?> body;
    private final boolean isAsync;
    private final @Nullable String id;
    private final @Nullable String key;
    private final List<Dependency> dependencies;
    private final @Nullable Rollback rollback;
    private final @Nullable LockSet lock;
    private final @Nullable UnaryOperator<OperationOptions> optionsCustomizer;
    private final OperationInterceptor.@Nullable Factory interceptor;

    private Operation(
            String name,
            OperationBody<?> body,
            boolean isAsync,
            @Nullable String id,
            @Nullable String key,
            List<Dependency> dependencies,
            @Nullable Rollback rollback,
            @Nullable LockSet lock,
            @Nullable UnaryOperator<OperationOptions> optionsCustomizer,
            OperationInterceptor.@Nullable Factory interceptor) {
        this.name = name;
        this.body = body;
        this.isAsync = isAsync;
        this.id = id;
        this.key = key;
        this.dependencies = dependencies;
        this.rollback = rollback;
        this.lock = lock;
        this.optionsCustomizer = optionsCustomizer;
        this.interceptor = interceptor;
    }

    /**
     * Creates an operation that completes when its body returns.
     *
     * @param name the kind of operation. It appears in logs, meters and traces, so it should have low cardinality
     */
    public static <T extends @Nullable Object> Operation<T> of(String name, OperationBody<T> body) {
        return of(name, Objects.requireNonNull(body, "body"), false);
    }

    /** Creates an operation that completes with the stage returned by its body. */
    public static <T extends @Nullable Object> Operation<T> ofAsync(String name, AsyncOperationBody<T> body) {
        return of(name, Objects.requireNonNull(body, "body")::start, true);
    }

    /**
     * Creates an operation that runs its members sequentially in its own execution slot, with dependencies first and
     * otherwise in the given order. If a member fails, the members that have already run are rolled back in reverse
     * order of completion.
     *
     * @throws IllegalArgumentException if the members have a circular dependency, or two of them have the same id
     */
    @SuppressWarnings("NullAway") // On JDK 17, NullAway does not see that the type argument is nullable
    public static Operation<@Nullable Void> group(String name, List<? extends Operation<?>> members) {
        List<Operation<?>> ordered = DependencyOrder.sortGroup(members);
        return of(name, context -> {
            for (Operation<?> member : ordered) {
                context.execute(member);
            }
            return null;
        });
    }

    private static <T extends @Nullable Object> Operation<T> of(String name, OperationBody<?> body, boolean isAsync) {
        requireValid("The name of an operation", name);
        return new Operation<>(name, body, isAsync, null, null, List.of(), null, null, null, null);
    }

    /**
     * Sets a non-blank id, by which other operations can depend on this one until it has finished. By default, an id is
     * generated.
     */
    public Operation<T> withId(String value) {
        requireValid("The id of an operation", value);
        return new Operation<>(
                name, body, isAsync, value, key, dependencies, rollback, lock, optionsCustomizer, interceptor);
    }

    /** Sets a non-blank key. Operations with the same key never overlap, regardless of the executor's concurrency. */
    public Operation<T> withKey(String value) {
        requireValid("The key of an operation", value);
        return new Operation<>(
                name, body, isAsync, id, value, dependencies, rollback, lock, optionsCustomizer, interceptor);
    }

    /** Adds the ids of operations that must succeed first. */
    public Operation<T> dependsOn(String... ids) {
        List<Dependency> added = new ArrayList<>(ids.length);
        for (String dependencyId : ids) {
            added.add(Dependency.onSuccessOf(dependencyId));
        }
        return dependsOn(added);
    }

    /** Adds operations that must finish first. */
    public Operation<T> dependsOn(Collection<Dependency> added) {
        if (added.isEmpty()) {
            return this;
        }
        LinkedHashSet<Dependency> combined = new LinkedHashSet<>(dependencies);
        combined.addAll(added);
        if (combined.size() > MOST_DEPENDENCIES) {
            throw new IllegalArgumentException("An operation must have at most " + MOST_DEPENDENCIES
                    + " dependencies, but " + name + " has " + combined.size()
                    + ". Let it depend on an intermediate operation that depends on some of them.");
        }
        return new Operation<>(
                name, body, isAsync, id, key, List.copyOf(combined), rollback, lock, optionsCustomizer, interceptor);
    }

    /** Sets the rollback that runs if the operation fails, is cancelled or times out after it has started. */
    public Operation<T> withRollback(Rollback value) {
        return new Operation<>(
                name,
                body,
                isAsync,
                id,
                key,
                dependencies,
                Objects.requireNonNull(value, "rollback"),
                lock,
                optionsCustomizer,
                interceptor);
    }

    /**
     * Makes the operation hold a lease while it runs and while it is rolled back. The lease is acquired when the
     * operation gets its execution slot.
     */
    public Operation<T> withLock(Resource resource, LockOptions options) {
        return withLocks(LockSet.of(resource, options));
    }

    /**
     * Like {@link #withLock}, for several resources, of which either all or none are acquired. Both methods replace any
     * earlier locks.
     */
    public Operation<T> withLocks(LockSet value) {
        return new Operation<>(
                name,
                body,
                isAsync,
                id,
                key,
                dependencies,
                rollback,
                Objects.requireNonNull(value, "locks"),
                optionsCustomizer,
                interceptor);
    }

    /** {@return a copy of this operation with the given priority} */
    public Operation<T> withPriority(Priority value) {
        return withOptions(options -> options.withPriority(value));
    }

    /** Sets the maximum duration of the body, or null for no limit. */
    public Operation<T> withTimeout(@Nullable Duration value) {
        return withOptions(options -> options.withTimeout(value));
    }

    /** Customizes the options, starting from the executor's defaults. */
    public Operation<T> withOptions(UnaryOperator<OperationOptions> customizer) {
        Objects.requireNonNull(customizer.apply(OperationOptions.defaults()), "options");
        UnaryOperator<OperationOptions> previous = optionsCustomizer;
        UnaryOperator<OperationOptions> combined =
                previous == null ? customizer : options -> customizer.apply(previous.apply(options));
        return new Operation<>(name, body, isAsync, id, key, dependencies, rollback, lock, combined, interceptor);
    }

    /**
     * Adds an interceptor to each call.
     *
     * @hidden
     */
    @Internal
    public Operation<T> withInterceptor(OperationInterceptor.Factory value) {
        return new Operation<>(name, body, isAsync, id, key, dependencies, rollback, lock, optionsCustomizer, value);
    }

    /** {@return the name, which identifies the kind of operation} */
    public String name() {
        return name;
    }

    /** {@return the assigned id, or null if an id is generated for each call} */
    public @Nullable String id() {
        return id;
    }

    /** {@return the key that no two running operations share, or null if there is none} */
    public @Nullable String key() {
        return key;
    }

    /** {@return the operations that must finish first} */
    public List<Dependency> dependencies() {
        return dependencies;
    }

    /** {@return the effective options, using {@code defaults} for those that were not set} */
    public OperationOptions options(OperationOptions defaults) {
        return optionsCustomizer == null ? defaults : optionsCustomizer.apply(defaults);
    }

    /**
     * {@return whether the operation has a rollback that only this process knows of}
     *
     * @hidden
     */
    @Internal
    public boolean hasRollbackInMemory() {
        return rollback != null && interceptor == null;
    }

    /** Returns the result, or the stage that completes with it if the operation {@link #isAsync}. */
    @Nullable
    Object run(OperationContext context) throws Exception {
        return body.run(context);
    }

    OperationBody<?> body() {
        return body;
    }

    boolean isAsync() {
        return isAsync;
    }

    @Nullable
    Rollback rollback() {
        return rollback;
    }

    @Nullable
    LockSet lock() {
        return lock == null || interceptor == null ? lock : lock.withOptions(interceptor::lockOptions);
    }

    OperationInterceptor.@Nullable Factory interceptor() {
        return interceptor;
    }

    /** Whether a call may share the result of another call with the same id. */
    boolean mayJoin(Operation<?> other) {
        return interceptor == null || other.interceptor != null && interceptor.mayJoin(other.interceptor);
    }

    /** Validates an id, a name or a key. */
    static String requireValid(String description, String text) {
        Objects.requireNonNull(text, () -> description + " must not be null.");
        if (text.isBlank()) {
            throw new IllegalArgumentException(description + " must not be blank.");
        }
        if (text.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(description + " must have at most " + MAX_NAME_LENGTH
                    + " characters, but \"" + text.substring(0, 32) + "…\" has " + text.length() + ".");
        }
        return text;
    }

    @Override
    public String toString() {
        return id == null ? name : name + " " + id;
    }
}
