package io.coordination.spring.internal.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Subscriber;
import io.coordination.causal.internal.DeclaredType;
import io.coordination.causal.internal.Messaging;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.causal.internal.TypeNames;
import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.ResolvableType;

/** Checks at startup that the payload types of the subscribers can be read completely, and told apart. */
record SubscriberTypes(Supplier<@Nullable PayloadCodec> codec, Messaging messaging) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.types");

    /** Returns the problem that must fail the start, or null if there is none. Logs the problems that do not. */
    @Nullable
    String findProblem(String subscriber, Type type) {
        PayloadCodec known = codec.get();
        PayloadChecks checks = known == null || type == Body.class ? null : known.checks();
        try {
            // Validates the names
            DeclaredType declared = new DeclaredType(type);
            if (checks != null) {
                checks.findProblems(declared.type).report("The listener \"" + subscriber + "\"", messaging::warnOnce);
            }
            return null;
        } catch (IllegalArgumentException refused) {
            return refused.getMessage();
        }
    }

    /** Warns about listeners that get the messages of another listener's type. */
    void warnAboutAmbiguous(List<Subscriber<?>> subscribers) {
        Map<String, List<Subscriber<?>>> byTopic = subscribers.stream()
                .filter(subscriber -> !TypeNames.declaredBy(subscriber.type()).isEmpty())
                .collect(Collectors.groupingBy(Subscriber::topic));
        byTopic.forEach((topic, all) -> {
            List<DeclaredType> types = all.stream()
                    .map(Subscriber::type)
                    .distinct()
                    .map(DeclaredType::new)
                    .toList();
            Set<Type> ambiguous = types.stream()
                    .filter(first -> types.stream().anyMatch(second -> areAmbiguous(first, second)))
                    .map(declared -> declared.type)
                    .collect(Collectors.toSet());
            if (!ambiguous.isEmpty()) {
                log.warn(
                        "Listeners of the topic \"{}\" declare the types {}, which cannot be distinguished by"
                                + " their properties. The listeners {} may receive messages of another type and read them as"
                                + " their own. Declare classes with different names, or name them with @MessageType.",
                        topic,
                        ambiguous.stream().map(Type::getTypeName).sorted().toList(),
                        all.stream()
                                .filter(subscriber -> ambiguous.contains(subscriber.type()))
                                .map(Subscriber::name)
                                .toList());
            }
        });
    }

    private boolean areAmbiguous(DeclaredType first, DeclaredType second) {
        ResolvableType one = ResolvableType.forType(first.type);
        ResolvableType other = ResolvableType.forType(second.type);
        boolean haveOtherNames =
                Collections.disjoint(TypeNames.declaredBy(first.type), TypeNames.declaredBy(second.type));
        PayloadCodec known = codec.get();
        return !one.isAssignableFrom(other)
                && !other.isAssignableFrom(one)
                && !haveOtherNames
                && !first.excludes(second)
                && !second.excludes(first)
                && (known == null || known.otherKind(first.type, second.type) == null);
    }
}
