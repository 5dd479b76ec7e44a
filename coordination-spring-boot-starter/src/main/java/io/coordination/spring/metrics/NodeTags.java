package io.coordination.spring.metrics;

import io.coordination.spring.internal.context.LimitedNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the number of instances with their own tag to {@value #MAX_NODES}. An instance keeps its tag until it leaves.
 * Further instances share one tag until a slot is free.
 *
 * <p>{@link #update} must not be called concurrently; {@link #isTagOf} is thread-safe.
 */
final class NodeTags {

    /** Every instance reports on the others, so each gauge has up to this many time series per instance. */
    static final int MAX_NODES = 32;

    private volatile Map<String, String> tagsByNode = Map.of();

    /** Assigns tags to the current node ids and returns the tags in use. */
    Set<String> update(List<String> nodes) {
        Map<String, String> tags = new HashMap<>();
        nodes.stream().filter(node -> isTagOf(node, node)).forEach(node -> tags.put(node, node));
        for (String node : nodes) {
            tags.putIfAbsent(node, tags.size() < MAX_NODES ? node : LimitedNames.OTHER);
        }
        tagsByNode = tags;
        return Set.copyOf(tags.values());
    }

    /** Whether the node id is reported under this tag. */
    boolean isTagOf(String tag, String node) {
        return tag.equals(tagsByNode.get(node));
    }
}
