package io.coordination.causal.internal;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.WorkContext;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * The parts that the broadcast and the log of durable topics share: the context, and the types that the subscribers of
 * this instance declare. Thread-safe.
 */
public final class Messaging {

    /** The header with the {@link Verification#notes} of the payload. */
    public static final String NOTES_HEADER = Headers.OWN_PREFIX + "notes";

    /** This header is present if a subscriber on the publishing instance declares the type of the payload. */
    public static final String DECLARED_HEADER = Headers.OWN_PREFIX + "declared";

    /**
     * This header says that the message is only for the listeners that declare its type. Messages of release 0.7 and
     * older lack it.
     */
    public static final String STRICT_HEADER = Headers.OWN_PREFIX + "strict";

    private static final Logger log = SanitizingLogger.named("io.coordination.types");

    private final WarningLimit warnings = new WarningLimit();
    private final boolean hadStrictTypes;
    private final WorkContext context;
    private final Map<String, List<DeclaredType>> typesByTopic = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> namesByTopic = new ConcurrentHashMap<>();

    /** @param hadStrictTypes whether it is known that listeners of earlier releases got only the types that they declared */
    public Messaging(WorkContext context, boolean hadStrictTypes) {
        this.hadStrictTypes = hadStrictTypes;
        this.context = context;
    }

    public boolean hadStrictTypes() {
        return hadStrictTypes;
    }

    /** Logs a warning about types, unless the same text was logged before. */
    public void warnOnce(String warning) {
        if (warnings.once(warning)) {
            log.warn("{}", warning);
        }
    }

    public WorkContext context() {
        return context;
    }

    /** Records the type of a subscriber. Returns an action that removes it. */
    public Runnable declare(String topic, Type type) {
        DeclaredType added = new DeclaredType(type);
        update(topic, declared -> declared.add(added));
        return () -> update(topic, declared -> declared.remove(added));
    }

    private void update(String topic, Consumer<List<DeclaredType>> change) {
        typesByTopic.compute(topic, (key, previous) -> {
            List<DeclaredType> declared = new ArrayList<>(previous == null ? List.of() : previous);
            change.accept(declared);
            Set<String> names =
                    declared.stream().flatMap(type -> type.names.stream()).collect(Collectors.toSet());
            namesByTopic.compute(topic, (same, former) -> declared.isEmpty() ? null : names);
            return declared.isEmpty() ? null : declared;
        });
    }

    public boolean hasSubscriber(String topic) {
        return typesByTopic.containsKey(topic);
    }

    /** Whether a subscriber on this instance declares one of the type names. */
    public boolean isDeclared(String topic, List<String> names) {
        return !Collections.disjoint(namesByTopic.getOrDefault(topic, Set.of()), names);
    }

    /** Returns the types of this instance's subscribers that a message selects by its names. */
    public List<Type> typesSelectedBy(String topic, Map<String, String> headers) {
        return typesByTopic.getOrDefault(topic, List.of()).stream()
                .filter(declared -> declared.isSelectedBy(headers))
                .map(declared -> declared.type)
                .distinct()
                .toList();
    }
}
