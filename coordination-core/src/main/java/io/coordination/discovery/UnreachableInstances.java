package io.coordination.discovery;

import io.coordination.ProcessId;
import io.coordination.channel.Member;
import io.coordination.discovery.Registry.Entry;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Detects and logs the instances that stay registered without a link. Time advances only with this process's renewals,
 * so neither a pause nor a store outage makes an instance count as unreachable.
 *
 * <p>{@link #update} must be called by one thread at a time; {@link #filterUnreachable} is thread-safe.
 */
final class UnreachableInstances {

    static final String ADVICE = "The instances share locks, but have no link for messages. Check the logs of both."
            + " They must have the same coordination.peers.secret and trust each other's certificates, if"
            + " these are set. The network must allow one to reach the port of the other, or the store must"
            + " carry their messages.";

    private static final Logger log = SanitizingLogger.named("io.coordination.discovery");

    /**
     * The number of renewal intervals before an instance counts as unreachable. A killed instance stays registered for
     * three intervals, and a new instance may need a second handshake.
     */
    private static final int GRACE_INTERVALS = 5;

    private Map<ProcessId, Duration> unlinkedDurations = Map.of();

    /**
     * The longest renewal interval so far. A killed instance may have registered when there were more instances, and
     * therefore with a longer lifetime.
     */
    private Duration maxInterval = Duration.ZERO;

    private volatile Set<String> unreachable = Set.of();

    /**
     * Updates the set of unreachable instances. Must be called after each renewal, with the entries of the other
     * instances that were just read.
     */
    void update(Collection<Entry> registered, List<Member> members, Duration interval) {
        maxInterval = interval.compareTo(maxInterval) > 0 ? interval : maxInterval;
        Duration grace = maxInterval.multipliedBy(GRACE_INTERVALS);
        Map<String, Member> byNode = members.stream().collect(Collectors.toMap(Member::node, member -> member));
        Map<ProcessId, Duration> unlinked = new HashMap<>();
        Set<String> nodes = new HashSet<>();
        for (Entry entry : registered) {
            Member member = byNode.get(entry.process().nodeId());
            if (member != null && member.linked() == null) {
                Duration previous = unlinkedDurations.get(entry.process());
                Duration time = previous == null ? Duration.ZERO : previous.plus(interval);
                unlinked.put(entry.process(), time);
                if (time.compareTo(grace) >= 0 || unreachable.contains(member.node())) {
                    nodes.add(member.node());
                }
            }
        }
        logChanges(nodes, byNode);
        unlinkedDurations = unlinked;
        unreachable = Set.copyOf(nodes);
    }

    /** Returns the instances that are unreachable and have not linked since the last update. */
    List<Member> filterUnreachable(List<Member> members) {
        return members.stream()
                .filter(member -> member.linked() == null && unreachable.contains(member.node()))
                .toList();
    }

    private void logChanges(Set<String> nodes, Map<String, Member> members) {
        for (Member member : members.values()) {
            if (nodes.contains(member.node()) && !unreachable.contains(member.node())) {
                log.warn(
                        "{} is registered, but cannot be reached: {} {}",
                        member.node(),
                        Objects.requireNonNullElse(member.problem(), "it does not respond."),
                        ADVICE);
            }
        }
        for (String node : unreachable) {
            Member member = members.get(node);
            if (member != null && member.linked() != null) {
                log.info("{} is now reachable.", node);
            } else if (!nodes.contains(node)) {
                log.info("{} could not be reached, and is no longer registered.", node);
            }
        }
    }
}
