package io.coordination.operation;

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
 * Work that runs in its turn: a body, and settings for when and how it runs. Immutable and reusable; {@code with...} methods return a copy.
 * The executor has defaults for the options.
 *
 * <pre>{@code
 * Operation<Receipt> charge = Operation.of("charge", context -> payments.charge(order))
 *         .withKey(order.customer())
 *         .withTimeout(Duration.ofSeconds(5))
 *         .withRollback(context -> payments.refund(order));
 * }</pre>
 */
public final class Operation<T extends @Nullable Object> {

    /** How many operations one may depend on. */
    public static final int MOST_DEPENDENCIES = 10_000;

    private static final int LONGEST_NAME = 256;

    private final String name;
    private final OperationBody<?> body;
    private final boolean isAsync;
    private final @Nullable String id;
    private final @Nullable String key;
    private final List<Dependency> dependencies;
    private final @Nullable Rollback rollback;
    private final @Nullable LockSet lock;
    private final @Nullable UnaryOperator<OperationOptions> changes;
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
            @Nullable UnaryOperator<OperationOptions> changes,
            OperationInterceptor.@Nullable Factory interceptor) {
        this.name = name;
        this.body = body;
        this.isAsync = isAsync;
        this.id = id;
        this.key = key;
        this.dependencies = dependencies;
        this.rollback = rollback;
        this.lock = lock;
        this.changes = changes;
        this.interceptor = interceptor;
    }

    /**
     * An operation that is done when its body returns.
     *
     * @param name says what kind of operation it is; for people, meters and traces, so of few different values
     */
    public static <T extends @Nullable Object> Operation<T> of(String name, OperationBody<T> body) {
        return of(name, Objects.requireNonNull(body, "body"), false);
    }

    /** An operation that is done when the stage completes that its body returns. */
    public static <T extends @Nullable Object> Operation<T> ofAsync(String name, AsyncOperationBody<T> body) {
        return of(name, Objects.requireNonNull(body, "body")::start, true);
    }

    /**
     * An operation that runs its members within its own turn, one after the other: dependencies first, else as given.
     * If one fails, the members that have run are rolled back in reverse order of their completion.
     *
     * @throws IllegalArgumentException if members depend on each other in a circle, or two have the same id
     */
    @SuppressWarnings("NullAway") // on JDK 17 NullAway does not see that the type argument is nullable
    public static Operation<@Nullable Void> group(String name, List<? extends Operation<?>> members) {
        List<Operation<?>> ordered = DependencyOrder.ofGroup(members);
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

    /** Gives it an id, not blank, by which others depend on it until it is over. Else it gets an id of its own. */
    public Operation<T> withId(String value) {
        requireValid("The id of an operation", value);
        return new Operation<>(name, body, isAsync, value, key, dependencies, rollback, lock, changes, interceptor);
    }

    /** Gives it a key, not blank. Operations of one key never overlap, whatever else runs at the same time. */
    public Operation<T> withKey(String value) {
        requireValid("The key of an operation", value);
        return new Operation<>(name, body, isAsync, id, value, dependencies, rollback, lock, changes, interceptor);
    }

    /** Adds operations that have to succeed first, by their ids. */
    public Operation<T> dependsOn(String... ids) {
        List<Dependency> added = new ArrayList<>(ids.length);
        for (String each : ids) {
            added.add(Dependency.onSuccessOf(each));
        }
        return dependsOn(added);
    }

    /** Adds operations that have to end first. */
    public Operation<T> dependsOn(Collection<Dependency> added) {
        if (added.isEmpty()) {
            return this;
        }
        LinkedHashSet<Dependency> all = new LinkedHashSet<>(dependencies);
        all.addAll(added);
        if (all.size() > MOST_DEPENDENCIES) {
            throw new IllegalArgumentException("An operation depends on at most " + MOST_DEPENDENCIES + " others, but "
                    + name + " on " + all.size() + ". Let it depend on one that depends on some of them.");
        }
        return new Operation<>(name, body, isAsync, id, key, List.copyOf(all), rollback, lock, changes, interceptor);
    }

    /** Says how it is undone if it fails, is cancelled or takes too long after it began. */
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
                changes,
                interceptor);
    }

    /** Has it hold a lease while it runs and while it is rolled back: acquired when the turn comes. */
    public Operation<T> withLock(Resource resource, LockOptions options) {
        return withLocks(LockSet.of(resource, options));
    }

    /** As {@link #withLock} for several resources, which are acquired all or none. Both methods replace earlier locks. */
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
                changes,
                interceptor);
    }

    /** {@return this operation with another priority} */
    public Operation<T> withPriority(Priority value) {
        return withOptions(options -> options.withPriority(value));
    }

    /** Limits how long the body may take; null for no limit. */
    public Operation<T> withTimeout(@Nullable Duration value) {
        return withOptions(options -> options.withTimeout(value));
    }

    /** Changes how it is run, from what the executor has by default. */
    public Operation<T> withOptions(UnaryOperator<OperationOptions> change) {
        Objects.requireNonNull(change.apply(OperationOptions.defaults()), "options");
        UnaryOperator<OperationOptions> before = changes;
        UnaryOperator<OperationOptions> all = before == null ? change : options -> change.apply(before.apply(options));
        return new Operation<>(name, body, isAsync, id, key, dependencies, rollback, lock, all, interceptor);
    }

    /** Lets an interceptor take part in each call. Not for applications. */
    public Operation<T> withInterceptor(OperationInterceptor.Factory value) {
        return new Operation<>(name, body, isAsync, id, key, dependencies, rollback, lock, changes, value);
    }

    /** {@return what kind of operation it is} */
    public String name() {
        return name;
    }

    /** {@return the id that it was given; null if it gets one of its own each time} */
    public @Nullable String id() {
        return id;
    }

    /** {@return the key that no two running operations share; null if it has none} */
    public @Nullable String key() {
        return key;
    }

    /** {@return what has to end first} */
    public List<Dependency> dependencies() {
        return dependencies;
    }

    /** {@return how it is run where {@code defaults} hold for whatever was not said} */
    public OperationOptions options(OperationOptions defaults) {
        return changes == null ? defaults : changes.apply(defaults);
    }

    /** Returns the result, or the stage that completes with it if the operation {@link #isAsync}. */
    @Nullable
    Object run(OperationContext context) throws Exception {
        return body.run(context);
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

    /** Whether a call may have the result of another one with its id. */
    boolean mayJoin(Operation<?> other) {
        return interceptor == null || other.interceptor != null && interceptor.mayJoin(other.interceptor);
    }

    /** Checks an id, a name or a key. */
    static String requireValid(String what, String text) {
        Objects.requireNonNull(text, () -> what + " is not null.");
        if (text.isBlank()) {
            throw new IllegalArgumentException(what + " is not blank.");
        }
        if (text.length() > LONGEST_NAME) {
            throw new IllegalArgumentException(what + " has at most " + LONGEST_NAME + " characters, but \""
                    + text.substring(0, 32) + "…\" has " + text.length() + ".");
        }
        return text;
    }

    @Override
    public String toString() {
        return id == null ? name : name + " " + id;
    }
}
