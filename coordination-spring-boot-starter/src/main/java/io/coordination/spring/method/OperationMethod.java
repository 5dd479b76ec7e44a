package io.coordination.spring.method;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Dependency;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.WhenDuplicate;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.util.function.SingletonSupplier;

/**
 * A method with {@code @AtomicOperation}.
 *
 * @param method of the target class
 * @param id the second part of the id; null if the executor makes the id
 * @param firstByName names of operations that come first, each with the same id as this one
 * @param firstById expressions for ids of operations that come first
 * @param rollback null if the operation is not undone
 * @param options those of the annotation, and the defaults of the executor; looked up at the first call
 * @param executor looked up at the first call
 */
record OperationMethod(
        Method method,
        String name,
        @Nullable CallExpression id,
        @Nullable CallExpression key,
        List<String> firstByName,
        List<CallExpression> firstById,
        @Nullable RollbackMethod rollback,
        Supplier<OperationOptions> options,
        ReturnType result,
        @Nullable LockedMethod lock,
        Supplier<AtomicOperationExecutor> executor) {

    /** Between the name of an operation and the value of its expression, in its id. */
    static final String SEPARATOR = ":";

    OperationMethod {
        firstByName = List.copyOf(firstByName);
        firstById = List.copyOf(firstById);
    }

    /**
     * Adds everything that the annotations say about this call.
     *
     * @param rollbackEnd waits for what the rollback method returns
     */
    <T extends @Nullable Object> Operation<T> describe(
            Operation<T> bare, ProxyMethodInvocation call, RollbackEnd rollbackEnd) {
        String value = id == null ? null : id.text(call);
        Operation<T> operation = bare.withOptions(byDefault -> options.get()).dependsOn(dependencies(value, call));
        if (value != null) {
            operation = operation.withId(name + SEPARATOR + value);
        }
        if (key != null) {
            operation = operation.withKey(key.text(call));
        }
        if (lock != null) {
            operation = operation.withLock(lock.resource(call), lock.options());
        }
        if (rollback != null) {
            operation = operation.withRollback(context -> rollbackEnd.await(rollback.call(call, context)));
        }
        return operation;
    }

    /** Whether it never waits when it runs within the turn of another operation. */
    boolean beginsAtOnce() {
        return key == null && lock == null && firstByName.isEmpty() && firstById.isEmpty();
    }

    private List<Dependency> dependencies(@Nullable String value, ProxyMethodInvocation call) {
        if (firstByName.isEmpty() && firstById.isEmpty()) {
            return List.of();
        }
        List<Dependency> all = new ArrayList<>();
        if (value != null) {
            firstByName.forEach(first -> all.add(Dependency.onSuccessOf(first + SEPARATOR + value)));
        }
        firstById.forEach(
                expression -> expression.texts(call).forEach(first -> all.add(Dependency.onSuccessOf(first))));
        return all;
    }

    /** Reads {@code @AtomicOperation}. */
    record Reader(AnnotationTexts texts, CallExpressions expressions, Supplier<AtomicOperationExecutor> executor) {

        /** @param method null if something is wrong */
        record Read(@Nullable OperationMethod method, OperationGraph.Declaration declared) {}

        /** Adds to {@code problems} what is wrong. */
        Read read(
                AtomicOperation annotation,
                Method method,
                Class<?> targetClass,
                @Nullable LockedMethod lock,
                List<String> problems) {
            int before = problems.size();
            AnnotationAttributes attributes = new AnnotationAttributes(texts, problems);
            String name = name(annotation, method, attributes, problems);
            CallExpression id = expression("id", name, annotation.id(), method, targetClass, problems);
            CallExpression key = expression("key", name, annotation.key(), method, targetClass, problems);
            if (!annotation.id().isBlank() && name.contains(OperationMethod.SEPARATOR)) {
                problems.add("the name \"" + name + "\" has a colon, which separates the name from the value in an id."
                        + " Take it out of the name, or do without id.");
            }
            List<String> firstByName = new ArrayList<>();
            List<CallExpression> firstById = new ArrayList<>();
            for (String entry : annotation.dependsOn()) {
                if (entry.contains("#")) {
                    CallExpression first = expression("dependsOn", name, entry, method, targetClass, problems);
                    if (first != null) {
                        firstById.add(first);
                    }
                    continue;
                }
                int unresolved = problems.size();
                String first = attributes.text("dependsOn", entry);
                if (!first.isBlank()) {
                    firstByName.add(first);
                } else if (problems.size() == unresolved) {
                    problems.add("dependsOn has a blank entry. Take it out.");
                }
            }
            RollbackMethod rollback = annotation.rollback().isEmpty()
                    ? null
                    : RollbackMethod.Reader.read(annotation.rollback(), method, targetClass, problems);
            UnaryOperator<OperationOptions> settings = AnnotatedOperationSettings.read(annotation, attributes);
            ReturnType result = ReturnType.of(method, targetClass);
            if (result == ReturnType.FLUX) {
                checkFlux(settings.apply(OperationOptions.defaults()), problems);
            }
            OperationGraph.Declaration declared =
                    new OperationGraph.Declaration(name, !annotation.id().isBlank(), firstByName);
            if (problems.size() > before) {
                return new Read(null, declared);
            }
            Supplier<OperationOptions> options =
                    SingletonSupplier.of(() -> settings.apply(executor.get().defaultOptions()));
            return new Read(
                    new OperationMethod(
                            method, name, id, key, firstByName, firstById, rollback, options, result, lock, executor),
                    declared);
        }

        private static void checkFlux(OperationOptions options, List<String> problems) {
            if (options.retries() > 0) {
                problems.add(
                        "retries: a Flux is not tried again, as values of it have been passed on by then. Take retries"
                                + " out, or put Flux.retry where it is harmless.");
            }
            if (options.whenDuplicate() == WhenDuplicate.JOIN) {
                problems.add("whenDuplicate: a Flux cannot be joined, as it has already emitted values. Use REJECT or"
                        + " REPLACE, or return a Mono.");
            }
        }

        private String name(
                AtomicOperation annotation, Method method, AnnotationAttributes attributes, List<String> problems) {
            int before = problems.size();
            expressions.checkName(annotation.name(), method, problems);
            String name =
                    annotation.name().isEmpty() ? MethodNames.name(method) : attributes.text("name", annotation.name());
            if (problems.size() > before) {
                return annotation.name();
            }
            try {
                return Operation.of(name, context -> name).name();
            } catch (IllegalArgumentException invalid) {
                problems.add(String.valueOf(invalid.getMessage()));
                return name;
            }
        }

        private @Nullable CallExpression expression(
                String attribute,
                String name,
                String text,
                Method method,
                Class<?> targetClass,
                List<String> problems) {
            return text.isBlank()
                    ? null
                    : expressions.read(
                            ExpressionText.ofOperation(attribute, name, text), method, targetClass, problems);
        }
    }
}
