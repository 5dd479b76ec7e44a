package io.coordination.spring.internal.operation;

import io.coordination.annotation.AtomicOperation;
import io.coordination.lock.LockSet;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Dependency;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.WhenDuplicate;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.CallExpression;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.internal.lock.LockedMethod;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.util.function.SingletonSupplier;

/**
 * A method annotated with {@code @AtomicOperation}.
 *
 * @param method the method of the target class
 * @param id the expression for the second part of the id, or null if the executor generates the id
 * @param dependencyIdExpressions expressions for the ids of the operations that this one depends on
 * @param rollback the rollback method, or null if there is none
 * @param durable null if the operation is not durable
 * @param options the annotation's options merged with the executor's defaults; resolved on the first call
 * @param executor the executor; resolved on the first call
 */
public record OperationMethod(
        Method method,
        OperationGraph.Declaration declaration,
        @Nullable CallExpression id,
        @Nullable CallExpression key,
        List<CallExpression> dependencyIdExpressions,
        @Nullable RollbackMethod rollback,
        List<Class<? extends Throwable>> noRollbackFor,
        @Nullable DurableMethod durable,
        Supplier<OperationOptions> options,
        ReturnType result,
        @Nullable LockedMethod lock,
        Supplier<AtomicOperationExecutor> executor) {

    /** Separates the operation name from the expression value in an operation id. */
    static final String SEPARATOR = ":";

    public String name() {
        return declaration.name();
    }

    /**
     * Applies the settings of the annotations to the operation for this call.
     *
     * @param contextDecorator adds the caller's context to a publisher returned by the rollback
     * @param user see {@link CurrentUser}
     */
    public <T extends @Nullable Object> Operation<T> configure(
            Operation<T> baseOperation,
            ProxyMethodInvocation call,
            @Nullable LockSet locks,
            UnaryOperator<Object> contextDecorator,
            String user) {
        String idValue = id == null ? null : id.text(call);
        Operation<T> operation =
                baseOperation.withOptions(defaults -> options.get()).dependsOn(resolveDependencies(idValue, call));
        if (idValue != null) {
            operation = operation.withId(name() + SEPARATOR + idValue);
        }
        if (key != null) {
            operation = operation.withKey(key.text(call));
        }
        if (locks != null) {
            operation = operation.withLocks(locks);
        }
        if (durable != null) {
            operation = durable.makeDurable(operation, call, user);
        }
        if (rollback != null) {
            operation = operation.withRollback(context ->
                    rollback.undo(RollbackMethod.Receiver.of(call), call.getArguments(), context, contextDecorator));
        }
        for (Class<? extends Throwable> type : noRollbackFor) {
            operation = operation.noRollbackFor(type);
        }
        return operation;
    }

    public OperationMethod withLock(@Nullable LockedMethod value) {
        return new OperationMethod(
                method,
                declaration,
                id,
                key,
                dependencyIdExpressions,
                rollback,
                noRollbackFor,
                durable,
                options,
                result,
                value,
                executor);
    }

    boolean needsUser() {
        return durable != null && id != null && durable.isPerUser;
    }

    /** Whether the operation starts without waiting when it is nested in another operation. */
    public boolean canStartImmediately() {
        return key == null
                && lock == null
                && durable == null
                && declaration.dependsOn().isEmpty()
                && dependencyIdExpressions.isEmpty();
    }

    private List<Dependency> resolveDependencies(@Nullable String idValue, ProxyMethodInvocation call) {
        List<Dependency> result = new ArrayList<>();
        if (idValue != null) {
            declaration
                    .dependsOn()
                    .forEach(dependency -> result.add(Dependency.onSuccessOf(dependency + SEPARATOR + idValue)));
        }
        dependencyIdExpressions.forEach(expression ->
                expression.evaluateAll(call).forEach(dependency -> result.add(Dependency.onSuccessOf(dependency))));
        return result;
    }

    /**
     * Reads the annotation. If this adds problems to {@code attributes}, only the {@code declaration} of the returned
     * object may be used.
     */
    public static OperationMethod read(
            AtomicOperation annotation,
            AnnotationAttributes attributes,
            @Nullable LockedMethod lock,
            DurableMethods durableMethods,
            Supplier<AtomicOperationExecutor> executor) {
        Method method = attributes.method();
        List<String> problems = attributes.problems();
        String name = name(annotation, attributes);
        String owner = "operation \"" + name + "\"";
        CallExpression id = CallExpression.read("id", owner, annotation.id(), attributes);
        CallExpression key = CallExpression.read("key", owner, annotation.key(), attributes);
        boolean hasId = !annotation.id().isBlank();
        if (hasId && name.contains(SEPARATOR)) {
            problems.add("the name \"" + name
                    + "\" must not contain a colon, which separates the name from the value in an id."
                    + " Remove the colon, or remove the id attribute.");
        }
        List<String> dependencyNames = new ArrayList<>();
        List<CallExpression> dependencyIdExpressions = new ArrayList<>();
        for (String entry : annotation.dependsOn()) {
            if (entry.contains("#")) {
                Optional.ofNullable(CallExpression.read("dependsOn", owner, entry, attributes))
                        .ifPresent(dependencyIdExpressions::add);
                continue;
            }
            int problemCount = problems.size();
            String dependency = attributes.text("dependsOn", entry);
            if (!dependency.isBlank()) {
                dependencyNames.add(dependency);
            } else if (problems.size() == problemCount) {
                problems.add("dependsOn has a blank entry. Remove it.");
            }
        }
        RollbackMethod rollback = annotation.rollback().isEmpty()
                ? null
                : new RollbackMethod.Finder(annotation.rollback(), method, attributes.targetClass()).find(problems);
        UnaryOperator<OperationOptions> settings = new AnnotatedOperationSettings(attributes).read(annotation);
        ReturnType result = ReturnType.of(method, attributes.targetClass());
        if (result == ReturnType.FLUX) {
            validateFluxOptions(settings.apply(OperationOptions.defaults()), problems);
        }
        Supplier<OperationOptions> options = SingletonSupplier.of(() -> {
            OperationOptions merged = settings.apply(executor.get().defaultOptions());
            return result == ReturnType.FLUX ? withoutRetriesOrJoin(merged) : merged;
        });
        DurableMethod durable = durableMethods.read(annotation, name, rollback, lock, attributes);
        var declaration = new OperationGraph.Declaration(name, hasId, dependencyNames);
        return new OperationMethod(
                method,
                declaration,
                id,
                key,
                dependencyIdExpressions,
                rollback,
                List.of(annotation.noRollbackFor()),
                durable,
                options,
                result,
                lock,
                executor);
    }

    private static String name(AtomicOperation annotation, AnnotationAttributes attributes) {
        attributes.checkName(annotation.name());
        String name = annotation.name().isEmpty()
                ? MethodNames.defaultName(attributes.method())
                : attributes.text("name", annotation.name());
        if (!attributes.problems().isEmpty()) {
            return annotation.name();
        }
        // Validates the operation name
        attributes.tryCreate("", () -> Operation.of(name, context -> name));
        return name;
    }

    private static void validateFluxOptions(OperationOptions options, List<String> problems) {
        if (options.retries() > 0) {
            problems.add("retries: a Flux or Flow cannot be retried, because it may already have emitted values."
                    + " Remove retries, or use Flux.retry where it is safe.");
        }
        if (options.whenDuplicate() == WhenDuplicate.JOIN) {
            problems.add("whenDuplicate: a Flux or Flow cannot be joined, because it has already emitted"
                    + " values. Use REJECT or REPLACE, or return a Mono.");
        }
    }

    /**
     * Disables retries and joining for a Flux even if the executor's defaults enable them, because emitted values
     * cannot be retracted.
     */
    private static OperationOptions withoutRetriesOrJoin(OperationOptions options) {
        OperationOptions withoutRetries = options.withRetries(0, options.retryBackoff());
        return withoutRetries.whenDuplicate() == WhenDuplicate.JOIN
                ? withoutRetries.withWhenDuplicate(WhenDuplicate.REJECT)
                : withoutRetries;
    }
}
