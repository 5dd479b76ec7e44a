package io.coordination.spring.internal.context;

import io.coordination.ContextPropagator;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings;
import io.coordination.spring.surroundings.LogKeys;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.WorkContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

/** Saves and restores the contexts of the application's {@link ContextPropagator} beans. Thread-safe. */
@SuppressWarnings("try") // the scopes exist only to be closed
public final class PropagatingContext implements WorkContext {

    private final Supplier<List<ContextPropagator>> propagators;

    /** @param propagators called for each use, because a propagator may depend on the starter's beans */
    public PropagatingContext(Supplier<List<ContextPropagator>> propagators) {
        this.propagators = propagators;
    }

    /** A header that the publisher has set explicitly replaces one of the context. */
    @Override
    public <T> T publish(String topic, Headers headers, Function<Headers, T> publisher) {
        Map<String, String> saved = save();
        saved.keySet().removeAll(headers.keySet());
        return publisher.apply(headers.with(saved));
    }

    @Override
    public Headers saveForRollback(String operation) {
        return Headers.NONE.with(save());
    }

    private Map<String, String> save() {
        Map<String, String> saved = new HashMap<>();
        propagators.get().forEach(propagator -> saved.putAll(propagator.save()));
        saved.keySet().forEach(Headers::requireNotReserved);
        return saved;
    }

    @Override
    public <T> T handle(Attempt attempt, String topic, Headers headers, Callable<T> call) throws Exception {
        return restore(propagators.get(), headers, call);
    }

    /** Leaves a context alone that the thread already has, because closing its scope would take it from the caller. */
    @Override
    public <T> T rollBack(Headers headers, Callable<T> call) throws Exception {
        return restore(
                propagators.get().stream()
                        .filter(propagator -> !hasContext(propagator, headers))
                        .toList(),
                headers,
                call);
    }

    private static boolean hasContext(ContextPropagator propagator, Headers headers) {
        Map<String, String> current = propagator.save();
        return !current.isEmpty() && headers.entrySet().containsAll(current.entrySet());
    }

    @Override
    public <T> T recover(Attempt attempt, Headers headers, Callable<T> call) throws Exception {
        try (OperationSurroundings.Scope logKeys = new LogKeys()
                .of(attempt.id().toString(), Operation.of(attempt.name(), context -> attempt))
                .enter()) {
            return restore(propagators.get(), headers, call);
        }
    }

    private static <T> T restore(List<ContextPropagator> remaining, Headers headers, Callable<T> call)
            throws Exception {
        if (remaining.isEmpty()) {
            return call.call();
        }
        try (ContextPropagator.Scope scope = remaining.get(0).restore(headers)) {
            return restore(remaining.subList(1, remaining.size()), headers, call);
        }
    }
}
