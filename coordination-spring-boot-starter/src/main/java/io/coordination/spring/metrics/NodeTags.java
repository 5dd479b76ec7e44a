package io.coordination.spring.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the nodes with a tag of their own to {@value #MAX_NODES}. A node keeps its tag until it leaves. Further nodes share one tag until
 * a place is free.
 *
 * <p>Threads: one at a time for {@link #update}, any for {@link #covers}.
 */
final class NodeTags {

    /** Every instance reports the others, so an application has this number of series for each instance and gauge. */
    static final int MAX_NODES = 32;

    private volatile Map<String, String> tagsByNode = Map.of();

    /** Takes the present nodes, and returns their tags. */
    Set<String> update(List<String> nodes) {
        Map<String, String> tags = new HashMap<>();
        nodes.stream().filter(node -> covers(node, node)).forEach(node -> tags.put(node, node));
        for (String node : nodes) {
            tags.putIfAbsent(node, tags.size() < MAX_NODES ? node : LimitedNames.OTHER);
        }
        tagsByNode = tags;
        return Set.copyOf(tags.values());
    }

    /** Whether the node is reported under this tag. */
    boolean covers(String tag, String node) {
        return tag.equals(tagsByNode.get(node));
    }
}
