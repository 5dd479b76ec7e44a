package io.coordination.spring.internal.message;

import io.coordination.causal.Publishing;
import io.coordination.spring.autoconfigure.MessageProperties;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The topics that this instance itself makes durable: by their properties, or by a listener that runs once per
 * application.
 */
public record DurableTopicNames(Set<String> names) {

    /**
     * @param listenerTopics the topics of such listeners. They count unless their properties select another way to
     *     publish
     */
    public static DurableTopicNames of(MessageProperties properties, Set<String> listenerTopics) {
        Set<String> names = new HashSet<>(listenerTopics);
        names.removeAll(properties.publishing().keySet());
        names.addAll(properties.durableTopics());
        return new DurableTopicNames(Set.copyOf(names));
    }

    /** Returns the publishing mode of each topic whose messages are not sent immediately. */
    public Map<String, Publishing> publishing(MessageProperties properties) {
        Map<String, Publishing> publishing = new HashMap<>(properties.publishing());
        names.forEach(name -> publishing.put(name, Publishing.DURABLE));
        return publishing;
    }
}
