package io.coordination.operation;

import io.coordination.Internal;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.Resource;
import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A unit of work that the executor schedules as a whole, consisting of a body and the settings for when and how it
 * runs. Immutable and reusable; {@code with...} methods return a copy. Options that are not set default to those of the
 * executor.
 *
 * <pre>{@code
 * Operation<Receipt> charge = Operation.of("charge", context -> payments.charge(order, paymentId))
 *         .withKey(order.customer())
 *         .withTimeout(Duration.ofSeconds(5))
 *         .withRollback(context -> payments.refund(paymentId));
 * }</pre>
 */
public final class Operation<T extends @Nullable Object> {

    /** The maximum number of dependencies of one operation. */
    public static final int MOST_DEPENDENCIES = 10_000;

    private static final int MAX_NAME_LENGTH = 256;

    private final String name;

    /** Returns the result, or the stage that completes with it if the operation {@link #isAsync}. */
    final OperationBody<?> body;

    private final boolean isAsync;
    private final Settings settings;

    /** Never changes once an operation has it. */
    private static final class Settings implements Cloneable {
        private @Nullable String id;
        private @Nullable String key;
        private List<Dependency> dependencies = List.of();
        private @Nullable Rollback rollback;
        private List<Class<? extends Throwable>> noRollbackFor = List.of();
        private @Nullable LockSet lock;
        private @Nullable UnaryOperator<OperationOptions> optionsCustomizer;
        private OperationInterceptor.@Nullable Factory interceptor;
        private boolean hasNonBlockingCaller;

        Settings copy() {
            try {
                return (Settings) clone();
            } catch (CloneNotSupportedException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    private Operation(String name, OperationBody<?> body, boolean isAsync, Settings settings) {
        this.name = name;
        this.body = body;
        this.isAsync = isAsync;
        this.settings = settings;
    }

    private Operation<T> with(Consumer<Settings> change) {
        Settings changed = settings.copy();
        change.accept(changed);
        return new Operation<>(name, body, isAsync, changed);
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
    @SuppressWarnings("NullAway") // it does not see that the type argument is nullable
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
        return new Operation<>(name, body, isAsync, new Settings());
    }

    /**
     * Sets a non-blank id, by which other operations can depend on this one until it has finished. By default, an id is
     * generated, which is remembered after the end only if {@link OperationHandle#id()} was called.
     */
    public Operation<T> withId(String value) {
        requireValid("The id of an operation", value);
        return with(copy -> copy.id = value);
    }

    /**
     * Sets a non-blank key. Operations with the same key never overlap within this executor. Only a lock also excludes
     * other instances.
     */
    public Operation<T> withKey(String value) {
        requireValid("The key of an operation", value);
        return with(copy -> copy.key = value);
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
        LinkedHashSet<Dependency> combined = new LinkedHashSet<>(settings.dependencies);
        combined.addAll(added);
        if (combined.size() > MOST_DEPENDENCIES) {
            throw new IllegalArgumentException("An operation must have at most " + MOST_DEPENDENCIES
                    + " dependencies, but " + name + " has " + combined.size()
                    + ". Let it depend on an intermediate operation that depends on some of them.");
        }
        return with(copy -> copy.dependencies = List.copyOf(combined));
    }

    /** Sets the rollback that runs if the operation fails, is cancelled or times out after it has started. */
    public Operation<T> withRollback(Rollback value) {
        return with(copy -> copy.rollback = Objects.requireNonNull(value, "rollback"));
    }

    /**
     * Adds the exceptions, including their subclasses, with which the body says that it has left nothing to undo. Its
     * rollback then does not run, also not after a crash. Nested operations that have succeeded are still undone. So is
     * an operation that has timed out or was cancelled, or one of whose earlier attempts has failed in another way. The
     * causes of an exception are not examined, and retries still happen.
     */
    @SafeVarargs
    public final Operation<T> noRollbackFor(Class<? extends Throwable>... types) {
        List<Class<? extends Throwable>> combined = new ArrayList<>(settings.noRollbackFor);
        for (Class<? extends Throwable> type : types) {
            combined.add(type);
        }
        return types.length == 0 ? this : with(copy -> copy.noRollbackFor = List.copyOf(combined));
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
        return with(copy -> copy.lock = Objects.requireNonNull(value, "locks"));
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
        UnaryOperator<OperationOptions> previous = settings.optionsCustomizer;
        UnaryOperator<OperationOptions> combined =
                previous == null ? customizer : options -> customizer.apply(previous.apply(options));
        return with(copy -> copy.optionsCustomizer = combined);
    }

    /**
     * Adds an interceptor to each call.
     *
     * @hidden
     */
    @Internal
    public Operation<T> withInterceptor(OperationInterceptor.Factory value) {
        return with(copy -> copy.interceptor = value);
    }

    /**
     * Declares that the submitting thread must not wait for the journal, so that a worker looks up the dependencies.
     *
     * @hidden
     */
    @Internal
    public Operation<T> withNonBlockingCaller() {
        return with(copy -> copy.hasNonBlockingCaller = true);
    }

    /** {@return the name, which identifies the kind of operation} */
    public String name() {
        return name;
    }

    /** {@return the assigned id, or null if an id is generated for each call} */
    public @Nullable String id() {
        return settings.id;
    }

    /** {@return the key that no two running operations share, or null if there is none} */
    public @Nullable String key() {
        return settings.key;
    }

    /** {@return the operations that must finish first} */
    public List<Dependency> dependencies() {
        return settings.dependencies;
    }

    /** {@return the effective options, using {@code defaults} for those that were not set} */
    public OperationOptions options(OperationOptions defaults) {
        return settings.optionsCustomizer == null
                ? defaults
                : settings.optionsCustomizer.apply(defaults).orElse(defaults);
    }

    /**
     * {@return whether the operation has a rollback that only this process knows of}
     *
     * @hidden
     */
    @Internal
    public boolean hasRollbackInMemory() {
        return settings.rollback != null && settings.interceptor == null;
    }

    /**
     * {@return whether the application has declared a rollback}
     *
     * @hidden
     */
    @Internal
    public boolean hasRollback() {
        return settings.interceptor == null ? settings.rollback != null : settings.interceptor.hasRollback();
    }

    boolean hasNonBlockingCaller() {
        return settings.hasNonBlockingCaller;
    }

    /** The loss of a lease is also thrown after a body that has done its work. */
    boolean needsNoRollbackAfter(@Nullable Throwable failure) {
        return failure != null
                && !(failure instanceof LeaseLostException)
                && settings.noRollbackFor.stream().anyMatch(type -> type.isInstance(failure));
    }

    boolean isAsync() {
        return isAsync;
    }

    @Nullable
    Rollback rollback() {
        return settings.rollback;
    }

    @Nullable
    LockSet lock() {
        return settings.lock;
    }

    OperationInterceptor.@Nullable Factory interceptor() {
        return settings.interceptor;
    }

    /** Whether a call may share the result of another call with the same id. */
    boolean mayJoin(Operation<?> other) {
        return settings.interceptor == null
                || other.settings.interceptor != null && settings.interceptor.mayJoin(other.settings.interceptor);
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
        return LogText.of(settings.id == null ? name : name + " " + settings.id);
    }
}
