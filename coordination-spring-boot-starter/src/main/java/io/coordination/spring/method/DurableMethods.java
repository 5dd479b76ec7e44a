package io.coordination.spring.method;

import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperations;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the durable methods of an application, and registers each with the journal once. Safe for any thread. */
final class DurableMethods {

    private final Supplier<@Nullable DurableOperations> journal;
    private final Map<Method, DurableMethod> registered = new HashMap<>();
    private final ReentrantLock registering = new ReentrantLock();

    DurableMethods(Supplier<@Nullable DurableOperations> journal) {
        this.journal = journal;
    }

    /** Null if the operation is not durable, or {@code attributes} has problems. */
    @Nullable
    DurableMethod read(
            AtomicOperation annotation,
            String name,
            @Nullable RollbackMethod rollback,
            @Nullable LockedMethod lock,
            AnnotationAttributes attributes) {
        List<String> problems = attributes.problems();
        if (!annotation.durable()) {
            if (annotation.formerNames().length > 0) {
                problems.add(
                        "formerNames: the operation must be durable to have any. Add durable = true, or take them out.");
            }
            return null;
        }
        if (annotation.name().isEmpty()) {
            problems.add(
                    "durable: the operation must have a name, as the journal finds the rollback by it after the method is renamed. Add one.");
        }
        if (ReturnType.of(attributes.method(), attributes.targetClass()) == ReturnType.FLUX) {
            problems.add(
                    "durable: the method must not return a Flux or Flow, which emits values before the operation has succeeded. Return a Mono of a list.");
        }
        List<String> formerNames = Arrays.stream(annotation.formerNames())
                .map(former -> attributes.text("formerNames", former))
                .toList();
        var declared = new DurableMethod.Declaration(
                name, formerNames, !annotation.id().isBlank(), rollback, lock == null ? List.of() : lock.declared());
        return problems.isEmpty() ? register(declared, attributes) : null;
    }

    private @Nullable DurableMethod register(DurableMethod.Declaration declared, AnnotationAttributes attributes) {
        DurableOperations operations = journal.get();
        if (operations == null) {
            attributes
                    .problems()
                    .add(
                            "durable: there must be a bean of type DurableOperations. Do not exclude DurableOperationsAutoConfiguration.");
            return null;
        }
        registering.lock();
        try {
            return registered.computeIfAbsent(
                    attributes.method(), method -> new DurableMethod(declared, attributes, operations));
        } catch (IllegalArgumentException | IllegalStateException refused) {
            attributes.problems().add("durable: " + refused.getMessage());
            return null;
        } finally {
            registering.unlock();
        }
    }
}
