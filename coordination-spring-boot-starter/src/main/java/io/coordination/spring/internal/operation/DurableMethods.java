package io.coordination.spring.internal.operation;

import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperations;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.internal.lock.LockedMethod;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Validates the application's durable methods, and registers each of them with the journal once. Thread-safe. */
public final class DurableMethods {

    private final Supplier<@Nullable DurableOperations> journal;
    private final Map<Method, DurableMethod> registered = new HashMap<>();
    private final ReentrantLock registrationLock = new ReentrantLock();

    public DurableMethods(Supplier<@Nullable DurableOperations> journal) {
        this.journal = journal;
    }

    /**
     * Validates and registers a durable operation. Returns null if the operation is not durable, or if
     * {@code attributes} reports problems.
     */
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
                problems.add("formerNames: the operation must be durable to have former names."
                        + " Add durable = true, or remove them.");
            }
            return null;
        }
        if (annotation.name().isEmpty()) {
            problems.add("durable: the operation must have a name, so that the journal still finds the"
                    + " rollback after the method is renamed. Add a name.");
        }
        if (ReturnType.of(attributes.method(), attributes.targetClass()) == ReturnType.FLUX) {
            problems.add(
                    "durable: the method must not return a Flux or Flow, which emits values before the operation has succeeded. Return a Mono of a list.");
        }
        List<String> formerNames = Arrays.stream(annotation.formerNames())
                .map(formerName -> attributes.text("formerNames", formerName))
                .toList();
        var declaration = new DurableMethod.Declaration(
                name,
                formerNames,
                !annotation.id().isBlank(),
                rollback,
                lock == null ? List.of() : lock.declaredLocks());
        return problems.isEmpty() ? register(declaration, attributes) : null;
    }

    private @Nullable DurableMethod register(DurableMethod.Declaration declaration, AnnotationAttributes attributes) {
        DurableOperations operations = journal.get();
        if (operations == null) {
            attributes
                    .problems()
                    .add(
                            "durable: there must be a bean of type DurableOperations. Do not exclude DurableOperationsAutoConfiguration.");
            return null;
        }
        registrationLock.lock();
        try {
            return registered.computeIfAbsent(
                    attributes.method(), method -> new DurableMethod(declaration, attributes, operations));
        } catch (IllegalArgumentException | IllegalStateException rejected) {
            attributes.problems().add("durable: " + rejected.getMessage());
            return null;
        } finally {
            registrationLock.unlock();
        }
    }
}
