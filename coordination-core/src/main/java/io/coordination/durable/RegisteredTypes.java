package io.coordination.durable;

import io.coordination.causal.Subscriber;
import io.coordination.causal.internal.ClassesHeader;
import io.coordination.causal.internal.DeclaredType;
import io.coordination.causal.internal.PayloadReader;
import io.coordination.causal.internal.TypeNames;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This instance's copy of the {@link ListenerTypes} of one topic. It is read only for messages that have another type
 * than their listener. Thread-safe.
 */
final class RegisteredTypes {

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_KNOWN_TYPES = 1_024;

    /** Stored among the types of a listener that has never read another type as its own. No type name has a comma. */
    private static final String STRICT = ",strict";

    private final String topic;
    private final DurableContext context;
    private volatile Copy copy = new Copy(Map.of(), Set.of(), Set.of(), 0);

    /** @param seenTypes the type headers of the messages that this instance had seen before it read the copy */
    private record Copy(
            Map<String, Set<String>> typesByListener, Set<String> allTypes, Set<String> seenTypes, long readAt) {}

    RegisteredTypes(String topic, DurableContext context) {
        this.topic = topic;
        this.context = context;
    }

    /** Stores the types of this instance's listeners. Blocks. */
    void add(List<? extends Subscriber<?>> subscribers) {
        Map<String, Set<String>> typesByListener = new TreeMap<>();
        subscribers.forEach(
                subscriber -> typesByListener.put(subscriber.name(), new DeclaredType(subscriber.type()).names));
        typesByListener.values().removeIf(Set::isEmpty);
        if (!typesByListener.isEmpty()) {
            Set<String> doubtful = context.messaging().hadStrictTypes()
                    ? Set.of()
                    : context.store().types().read(topic).keySet();
            typesByListener.replaceAll((listener, types) -> doubtful.contains(listener)
                    ? types
                    : Stream.concat(types.stream(), Stream.of(STRICT)).collect(Collectors.toSet()));
            context.store().types().add(topic, typesByListener);
        }
    }

    PayloadReader.Registered of(String listener) {
        Copy current = copy;
        Set<String> own = current.typesByListener().getOrDefault(listener, Set.of());
        return new PayloadReader.Registered(own, current.allTypes(), !own.isEmpty() && !own.contains(STRICT));
    }

    /**
     * Whether the copy is recent enough for a message. The first message of a type always needs a new one, because a
     * new version may have registered that type just before.
     */
    boolean isCurrentFor(LogEntry entry) {
        Copy current = copy;
        return current.seenTypes().contains(typeOf(entry)) && context.time().nanos() - current.readAt() < MAX_AGE_NANOS;
    }

    /** Reads a new copy. Blocks. */
    void refreshFor(LogEntry entry) {
        Set<String> known = copy.seenTypes();
        Set<String> seenTypes = new HashSet<>(known.size() < MAX_KNOWN_TYPES ? known : Set.of());
        seenTypes.add(typeOf(entry));
        Map<String, Set<String>> stored = context.store().types().read(topic);
        Set<String> allTypes = stored.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        copy = new Copy(stored, allTypes, seenTypes, context.time().nanos());
    }

    private static String typeOf(LogEntry entry) {
        return entry.headers().getOrDefault(TypeNames.HEADER, "")
                + entry.headers().getOrDefault(ClassesHeader.NAME, "");
    }
}
