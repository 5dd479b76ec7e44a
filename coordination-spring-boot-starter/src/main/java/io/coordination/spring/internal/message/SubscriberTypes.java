package io.coordination.spring.internal.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Subscriber;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.causal.internal.TypeNames;
import io.coordination.channel.Body;
import io.coordination.work.internal.TypePolicy;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks at startup that the payload types of the subscribers can be read completely, and told apart. */
record SubscriberTypes(Supplier<@Nullable PayloadCodec> codec, TypePolicy policy) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.types");

    /** Returns the problem that must fail the start, or null if there is none. Logs the problems that do not. */
    @Nullable
    String findProblem(String subscriber, Type type) {
        PayloadCodec known = codec.get();
        PayloadChecks checks = known == null || type == Body.class ? null : known.checks();
        try {
            TypeNames.declaredBy(type);
            List<String> problems = checks == null ? List.of() : checks.findProblems(type);
            if (!problems.isEmpty()) {
                policy.report("The listener \"" + subscriber + "\"", String.join(" ", problems));
            }
            return null;
        } catch (IllegalArgumentException refused) {
            return refused.getMessage();
        }
    }

    /** Warns about topics on which a listener gets messages of another listener's type. */
    void warnAboutAmbiguous(List<Subscriber<?>> subscribers) {
        Map<String, Set<Class<?>>> typesByTopic = new TreeMap<>();
        for (Subscriber<?> subscriber : subscribers) {
            if (subscriber.type() instanceof Class<?> type && type.isRecord()) {
                typesByTopic
                        .computeIfAbsent(subscriber.topic(), topic -> new HashSet<>())
                        .add(type);
            }
        }
        typesByTopic
                .values()
                .removeIf(types -> types.stream()
                        .allMatch(first ->
                                types.stream().allMatch(second -> first == second || areDistinct(first, second))));
        typesByTopic.forEach((topic, types) -> log.warn(
                "Listeners of the topic \"{}\" declare the types {}, which cannot be distinguished by"
                        + " their properties. A listener may receive messages of another type and read them as"
                        + " its own. {}",
                topic,
                types.stream().map(Class::getName).sorted().toList(),
                policy.isStrict()
                        ? "Give them different names with @MessageType."
                        : "Set coordination.strict-types=true, so that their names count."));
    }

    private boolean areDistinct(Class<?> first, Class<?> second) {
        PayloadCodec known = codec.get();
        return (policy.isStrict() && Collections.disjoint(TypeNames.declaredBy(first), TypeNames.declaredBy(second)))
                || (known != null && known.otherKind(first, second) != null);
    }
}
