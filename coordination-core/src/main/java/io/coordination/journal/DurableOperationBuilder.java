package io.coordination.journal;

import io.coordination.operation.Operation;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Describes a kind of durable operation. Not safe for several threads. */
public final class DurableOperationBuilder<A extends @Nullable Object, R extends @Nullable Object> {

    /** Converts between the argument of the application and the stored values. */
    record Arguments<A extends @Nullable Object>(
            List<Type> types,
            Function<A, List<@Nullable Object>> toValues,
            Function<List<@Nullable Object>, A> fromValues) {}

    private final String name;
    private final Arguments<A> arguments;
    private final Type resultType;
    private final Parts parts;
    private List<String> formerNames = List.of();
    private List<String> lockNames = List.of();
    private @Nullable DurableRollback<List<@Nullable Object>> rollback;

    DurableOperationBuilder(String name, Arguments<A> arguments, Type resultType, Parts parts) {
        this.name = requireName(name);
        this.arguments = arguments;
        this.resultType = resultType == void.class ? Void.class : resultType;
        this.parts = parts;
    }

    private static String requireName(String name) {
        return Operation.of(name, context -> name).name();
    }

    /** Undoes the operation. Without one, only the operations within it are undone. */
    public DurableOperationBuilder<A, R> rollback(DurableRollback<A> value) {
        Objects.requireNonNull(value, "rollback");
        rollback = (values, context) -> value.undo(arguments.fromValues().apply(values), context);
        return this;
    }

    /** The names under which earlier versions of the application have stored this operation. */
    public DurableOperationBuilder<A, R> formerNames(String... names) {
        formerNames =
                Arrays.stream(names).map(DurableOperationBuilder::requireName).toList();
        return this;
    }

    /** The names of the locks under which it runs. An instance learns of others from the journal, up to a tenth of the lease later. */
    public DurableOperationBuilder<A, R> lockNames(String... names) {
        lockNames = List.of(names);
        return this;
    }

    /**
     * Lets this instance run and recover the operation. Call it once, while the application starts.
     *
     * @throws IllegalArgumentException if a name is taken, or a type cannot be read from JSON
     * @throws IllegalStateException if the application has no journal
     */
    public DurableOperation<A, R> register() {
        JournalContext context = parts.context();
        ValueCodec codec = context.codec().get();
        if (rollback != null) {
            arguments.types().forEach(codec::requireReadable);
        }
        if (resultType != Void.class) {
            codec.requireReadable(resultType);
        }
        Objects.requireNonNull(parts.journal());
        Definition definition = new Definition(
                name,
                formerNames,
                arguments.types(),
                resultType,
                rollback,
                codec,
                context.settings().maximumSize());
        parts.definitions().add(definition);
        parts.definitions().addLockNames(lockNames);
        parts.recovery().poll();
        return new DurableOperation<>(definition, arguments.toValues(), parts);
    }
}
