package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.journal.internal.Parameter;
import io.coordination.operation.Operation;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.work.internal.TypeProblems;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the definition of a durable operation. Not thread-safe. */
public final class DurableOperationBuilder<A extends @Nullable Object, R extends @Nullable Object> {

    /** Converts between the application's argument and the stored values. */
    record Arguments<A extends @Nullable Object>(
            List<Type> types,
            Function<A, List<@Nullable Object>> toValues,
            Function<List<@Nullable Object>, A> fromValues) {}

    private final String name;
    private final Arguments<A> arguments;
    private final Type resultType;
    private final JournalComponents components;
    private List<Parameter> parameters;
    private List<String> formerNames = List.of();
    private List<String> lockNames = List.of();
    private @Nullable DurableRollback<List<@Nullable Object>> rollback;
    private boolean rollbackUsesResult = true;

    DurableOperationBuilder(String name, Arguments<A> arguments, Type resultType, JournalComponents components) {
        this.name = requireValidName(name);
        this.arguments = arguments;
        this.parameters = arguments.types().stream().map(Parameter::unnamed).toList();
        this.resultType = resultType == void.class ? Void.class : resultType;
        this.components = components;
    }

    private static String requireValidName(String name) {
        return Operation.of(name, context -> name).name();
    }

    /** Sets the rollback that undoes the operation. Without a rollback, only its nested operations are undone. */
    public DurableOperationBuilder<A, R> rollback(DurableRollback<A> action) {
        Objects.requireNonNull(action, "rollback");
        rollback = (values, context) -> action.undo(arguments.fromValues().apply(values), context);
        return this;
    }

    /**
     * Describes the argument types, so that the arguments are stored by name.
     *
     * @hidden
     */
    @Internal
    public DurableOperationBuilder<A, R> parameters(List<Parameter> values) {
        parameters = List.copyOf(values);
        return this;
    }

    /** Sets the names under which earlier versions of the application stored this operation. */
    public DurableOperationBuilder<A, R> formerNames(String... names) {
        formerNames = Arrays.stream(names)
                .map(DurableOperationBuilder::requireValidName)
                .toList();
        return this;
    }

    /**
     * Sets the names of the locks under which the operation runs. An instance discovers any other lock names from the
     * journal, with a delay of up to a tenth of the lease.
     */
    public DurableOperationBuilder<A, R> lockNames(String... names) {
        lockNames = List.of(names);
        return this;
    }

    /**
     * Tells recovery whether an annotation fences a lock, which takes precedence over the configured options.
     *
     * @hidden
     */
    @Internal
    public void declareFencing(String lockName, boolean fenced) {
        components.definitions().declareFencing(lockName, fenced);
    }

    /**
     * Declares that the rollback cannot read the result, which saves a commit within a caller's transaction.
     *
     * @hidden
     */
    @Internal
    public void declareRollbackWithoutResult() {
        rollbackUsesResult = false;
    }

    /**
     * Registers the operation, so that this instance can run and recover it. Call this once, during application
     * startup.
     *
     * @throws IllegalArgumentException if a name is already in use, or a type cannot be read from JSON
     * @throws IllegalStateException if the application has no journal
     */
    public DurableOperation<A, R> register() {
        JournalContext context = components.context();
        ValueCodec codec = context.codec().get();
        if (rollback != null) {
            arguments.types().forEach(codec::requireReadable);
        }
        if (resultType != Void.class) {
            codec.requireReadable(resultType);
        }
        reportProblems(codec);
        Objects.requireNonNull(components.journal());
        DurableDefinition definition = new DurableDefinition(
                name,
                formerNames,
                parameters,
                resultType,
                rollback,
                rollback != null && rollbackUsesResult,
                codec.fingerprinter(parameters),
                context);
        components.definitions().add(definition);
        components.definitions().addLockNames(lockNames);
        components.recovery().poll();
        return new DurableOperation<>(definition, arguments.toValues(), components);
    }

    /** Without a rollback, the arguments are only written for their fingerprint, and never read. */
    private void reportProblems(ValueCodec codec) {
        Consumer<String> warning = SanitizingLogger.named("io.coordination.types")::warn;
        String subject = "The durable operation \"" + name + "\"";
        for (Type type : arguments.types()) {
            TypeProblems problems = codec.findProblems(type);
            (rollback == null ? new TypeProblems(null, problems.ignoredFields()) : problems).report(subject, warning);
        }
        codec.findProblems(resultType).report(subject, warning);
    }
}
