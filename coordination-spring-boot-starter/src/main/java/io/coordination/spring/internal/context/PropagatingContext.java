package io.coordination.spring.internal.context;

import io.coordination.ContextPropagator;
import io.coordination.ContextPropagator.Scope;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings;
import io.coordination.spring.surroundings.LogKeys;
import io.coordination.work.internal.CallerContext;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.WorkContext;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

/** Saves and restores the contexts of the application's {@link ContextPropagator} beans. Thread-safe. */
@SuppressWarnings("try") // the scopes exist only to be closed
public final class PropagatingContext implements WorkContext {

    private static final String TENANT = "tenant";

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

    @Override
    public CallerContext saveCaller() {
        if (propagators.get().isEmpty()) {
            return CallerContext.NONE;
        }
        List<Saved> contexts = propagators.get().stream()
                .map(propagator -> new Saved(propagator, new HashMap<>(propagator.save())))
                .toList();
        Map<String, String> headers = new HashMap<>();
        contexts.forEach(context -> headers.putAll(context.headers()));
        return new CallerContext(
                Objects.requireNonNullElse(headers.get(TENANT), ""),
                () -> enter(contexts, Collections.unmodifiableMap(headers)));
    }

    private static Scope enter(List<Saved> remaining, Map<String, String> headers) {
        if (remaining.isEmpty()) {
            return () -> {};
        }
        Scope outer = remaining.get(0).enter(headers);
        try {
            Scope inner = enter(remaining.subList(1, remaining.size()), headers);
            return () -> {
                try (outer) {
                    inner.close();
                }
            };
        } catch (RuntimeException | Error failure) {
            try (outer) {
                throw failure;
            }
        }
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
        try (Scope scope = remaining.get(0).restore(headers)) {
            return restore(remaining.subList(1, remaining.size()), headers, call);
        }
    }

    /** The context of one propagator. */
    private record Saved(ContextPropagator propagator, Map<String, String> headers) {

        /** The thread may be the caller's, or that of another caller who waits for this work. */
        Scope enter(Map<String, String> allHeaders) {
            Map<String, String> earlier = readCurrent();
            if (earlier.equals(headers)) {
                return () -> {};
            }
            Scope scope = propagator.restore(allHeaders);
            return () -> {
                scope.close();
                if (!earlier.isEmpty() && !earlier.equals(readCurrent())) {
                    // The code that has set the earlier context also removes it
                    propagator.restore(earlier);
                }
            };
        }

        /** A propagator may throw on a thread without a context, such as one of the starter's. */
        private Map<String, String> readCurrent() {
            try {
                return new HashMap<>(propagator.save());
            } catch (RuntimeException noContext) {
                return Map.of();
            }
        }
    }
}
