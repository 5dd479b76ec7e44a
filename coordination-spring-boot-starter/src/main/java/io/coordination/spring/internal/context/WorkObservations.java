package io.coordination.spring.internal.context;

import io.coordination.lock.internal.LeaseListener;
import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.work.internal.CallerContext;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.WorkContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Observes publishing, listeners, recovered rollbacks and waits for locks. A tracer writes its trace and its baggage
 * into the headers of a {@link SenderContext}, and continues them from a {@link ReceiverContext}. Thread-safe.
 */
public final class WorkObservations implements WorkContext, LeaseListener, SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(WorkObservations.class);

    private final WorkContext inner;
    private final Supplier<ObservationRegistry> registrySupplier;
    private final LimitedNames topics = new LimitedNames("topic");
    private final LimitedNames listeners = new LimitedNames("listener");
    private final LimitedNames operations = new LimitedNames("operation");
    private final LimitedNames locks = new LimitedNames("lock");
    private final WarningLimit warning = new WarningLimit();

    /** Looked up after all singletons, because its handlers may depend on the starter's beans. */
    private volatile ObservationRegistry registry = ObservationRegistry.NOOP;

    /** @param inner the context that is restored within the observations */
    public WorkObservations(WorkContext inner, Supplier<ObservationRegistry> registrySupplier) {
        this.inner = inner;
        this.registrySupplier = registrySupplier;
    }

    @Override
    public void afterSingletonsInstantiated() {
        registry = registrySupplier.get();
    }

    @Override
    public <T> T publish(String topic, Headers headers, Function<Headers, T> publisher) {
        if (registry.isNoop()) {
            return inner.publish(topic, headers, publisher);
        }
        Map<String, String> trace = new HashMap<>();
        String tag = topics.toTagValue(topic);
        Observation observation = send("coordination.message.publish", trace)
                .contextualName("publish " + tag)
                .lowCardinalityKeyValue("topic", tag);
        return Objects.requireNonNull(observation.observe(
                () -> inner.publish(topic, headers, all -> publisher.apply(withTrace(all, trace)))));
    }

    @Override
    public <T> T handle(Attempt attempt, String topic, Headers headers, Callable<T> call) throws Exception {
        if (registry.isNoop()) {
            return inner.handle(attempt, topic, headers, call);
        }
        String tag = topics.toTagValue(topic);
        Observation observation = receive("coordination.message.handle", attempt, headers)
                .contextualName("handle " + tag)
                .lowCardinalityKeyValue("topic", tag)
                .lowCardinalityKeyValue("subscriber", listeners.toTagValue(attempt.name()))
                .highCardinalityKeyValue("message.id", attempt.id().toString());
        return observe(observation, () -> inner.handle(attempt, topic, headers, call));
    }

    @Override
    public Headers saveForRollback(String operation) {
        Headers headers = inner.saveForRollback(operation);
        if (registry.getCurrentObservation() == null) {
            return headers;
        }
        Map<String, String> trace = new HashMap<>();
        String tag = operations.toTagValue(operation);
        send("coordination.operation.intent", trace)
                .contextualName("intent " + tag)
                .lowCardinalityKeyValue("name", tag)
                .start()
                .stop();
        return withTrace(headers, trace);
    }

    @Override
    public CallerContext saveCaller() {
        return inner.saveCaller();
    }

    @Override
    public <T> T recover(Attempt attempt, Headers headers, Callable<T> call) throws Exception {
        String tag = operations.toTagValue(attempt.name());
        Observation observation = receive("coordination.operation.recovery", attempt, headers)
                .contextualName("rollback " + tag)
                .lowCardinalityKeyValue("name", tag)
                .highCardinalityKeyValue("operation.id", attempt.id().toString());
        return observe(observation, () -> inner.recover(attempt, headers, call));
    }

    @Override
    public @Nullable Supplier<Consumer<String>> traceWait(String lockName) {
        if (registry.isNoop()) {
            return null;
        }
        Observation parent = registry.getCurrentObservation();
        return () -> {
            String tag = locks.toTagValue(lockName);
            Observation observation = Observation.createNotStarted("coordination.lock.wait", registry)
                    .parentObservation(parent)
                    .contextualName("lock " + tag)
                    .lowCardinalityKeyValue("name", tag)
                    .start();
            return outcome ->
                    observation.lowCardinalityKeyValue("outcome", outcome).stop();
        };
    }

    private Observation send(String name, Map<String, String> trace) {
        SenderContext<Map<String, String>> context =
                new SenderContext<>((carrier, key, value) -> trace.put(key, value), Kind.PRODUCER);
        context.setCarrier(trace);
        return Observation.createNotStarted(name, () -> context, registry);
    }

    private Observation receive(String name, Attempt attempt, Headers headers) {
        ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get, Kind.CONSUMER);
        context.setCarrier(headers);
        return Observation.createNotStarted(name, () -> context, registry)
                .highCardinalityKeyValue("attempt", Integer.toString(attempt.number()));
    }

    private static <T> T observe(Observation observation, Callable<T> call) throws Exception {
        return Objects.requireNonNull(observation.<T, Exception>observeChecked(call::call));
    }

    /** Tracing must not make work fail, so a header that does not fit is left out, the longest first. */
    private Headers withTrace(Headers headers, Map<String, String> trace) {
        Headers result = headers;
        for (String name : trace.keySet().stream()
                .sorted(Comparator.comparingInt(
                        key -> String.valueOf(trace.get(key)).length()))
                .toList()) {
            try {
                result = result.withOptional(Collections.singletonMap(name, trace.get(name)));
            } catch (IllegalArgumentException refused) {
                if (warning.once()) {
                    log.warn("The header {} of a trace is left out. {}", LogText.of(name), refused.getMessage());
                }
            }
        }
        return result;
    }
}
