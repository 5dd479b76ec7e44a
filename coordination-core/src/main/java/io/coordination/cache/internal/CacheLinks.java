package io.coordination.cache.internal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How evictions reach the other instances.
 *
 * @param channel null if the application has only one instance
 * @param voters the listed instances, which forward messages between the others; empty without a member list
 * @param knowsAllMembers false while new instances cannot be discovered
 */
public record CacheLinks(
        ProcessId self, @Nullable Channel channel, Set<String> voters, BooleanSupplier knowsAllMembers) {

    static final Destination DESTINATION = new Destination("caches");

    List<String> members() {
        return channel == null
                ? List.of()
                : channel.members().stream().map(Member::node).toList();
    }

    boolean isWorker(String node) {
        return !voters.isEmpty() && !voters.contains(node);
    }

    void send(String node, Body body) {
        if (channel != null && channel.hasReceiver(node, DESTINATION)) {
            channel.send(node, Lane.DATA, DESTINATION, body);
        }
    }
}
