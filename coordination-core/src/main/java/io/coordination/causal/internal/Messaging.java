package io.coordination.causal.internal;

import io.coordination.work.internal.Headers;
import io.coordination.work.internal.TypePolicy;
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

/**
 * The parts that the broadcast and the log of durable topics share: the rules for types, the context, and the types
 * that the subscribers of this instance declare. Thread-safe.
 */
public final class Messaging {

    /** The header with the {@link Verification#notes} of the payload. */
    public static final String NOTES_HEADER = Headers.OWN_PREFIX + "notes";

    /** This header is present if a subscriber on the publishing instance declares the type of the payload. */
    public static final String DECLARED_HEADER = Headers.OWN_PREFIX + "declared";

    private final TypePolicy policy;
    private final WorkContext context;
    private final Map<String, List<DeclaredType>> typesByTopic = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> namesByTopic = new ConcurrentHashMap<>();

    public Messaging(TypePolicy policy, WorkContext context) {
        this.policy = policy;
        this.context = context;
    }

    /** Returns parts that only warn about types, and carry no context. */
    public static Messaging lenient() {
        return new Messaging(new TypePolicy(false), WorkContext.NONE);
    }

    public TypePolicy policy() {
        return policy;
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
