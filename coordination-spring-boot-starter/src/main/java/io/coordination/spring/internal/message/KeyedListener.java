package io.coordination.spring.internal.message;

import io.coordination.spring.internal.annotation.CallExpression;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.ResolvableType;

/** A listener method that has a key, and so depends on the order of its messages. */
record KeyedListener(String name, String topic, ResolvableType payload, CallExpression key) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");
    private static final Pattern ID_PROPERTY = Pattern.compile("\\.(?:get)?+(\\w+)Id\\b");

    /** Warns once for each topic whose messages about one entity are split between listeners of the bean. */
    static void warnAboutSeparateOrders(String bean, List<KeyedListener> listeners) {
        Map<String, String> namesByTopic = listeners.stream()
                .filter(listener -> listeners.stream().anyMatch(listener::splitsMessagesWith))
                .collect(Collectors.groupingBy(
                        KeyedListener::topic,
                        TreeMap::new,
                        Collectors.mapping(KeyedListener::describe, Collectors.joining(" and "))));
        namesByTopic.forEach((topic, names) -> log.warn(
                "bean \"{}\": the listeners {} of the topic \"{}\" each keep their own order, so a message can overtake"
                        + " an earlier one of another type with the same key. Use one method for a sealed interface of"
                        + " these types, with @JsonTypeInfo(use = Id.NAME). If they need no common order, put the"
                        + " listeners into separate beans.",
                bean,
                names,
                topic));
    }

    private boolean splitsMessagesWith(KeyedListener other) {
        return topic.equals(other.topic)
                && !payload.isAssignableFrom(other.payload)
                && !other.payload.isAssignableFrom(payload)
                && (entity().contains(other.entity()) || other.entity().contains(entity()));
    }

    /** Returns "order" for a key such as {@code #event.orderId}, or an empty string if the key names no entity. */
    private String entity() {
        Matcher id = ID_PROPERTY.matcher(key.source().text());
        return id.find() ? id.group(1).toLowerCase(Locale.ROOT) : "";
    }

    private String describe() {
        return "\"" + name + "\" (method " + key.source().method().getName() + ")";
    }
}
