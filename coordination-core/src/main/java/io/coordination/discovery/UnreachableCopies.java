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
 * Finds and logs the copies that stay registered without a link. Time advances only with the renewals of this process, so a pause or an
 * outage of the store makes no copy unreachable.
 *
 * <p>Threads: one at a time for {@link #update}, any for {@link #among}.
 */
final class UnreachableCopies {

    static final String ADVICE = "The copies share locks, but have no link for messages."
            + " Read the logs of both. They must have the same coordination.peers.secret and trust each other's certificates, if these are set."
            + " The network must let one reach the port of the other, or the store must carry their messages.";

    private static final Logger log = SanitizingLogger.named("io.coordination.discovery");

    /** A killed copy stays registered for three intervals, and a new copy may need a second handshake. */
    private static final int GRACE_INTERVALS = 5;

    private Map<ProcessId, Duration> unlinkedFor = Map.of();

    /** A killed copy may have registered when there were more copies, and so for a longer time. */
    private Duration longestInterval = Duration.ZERO;

    private volatile Set<String> unreachable = Set.of();

    /** To be called after each renewal, with the entries of other nodes that were just read. */
    void update(Collection<Entry> registered, List<Member> members, Duration interval) {
        longestInterval = interval.compareTo(longestInterval) > 0 ? interval : longestInterval;
        Duration grace = longestInterval.multipliedBy(GRACE_INTERVALS);
        Map<String, Member> byNode = members.stream().collect(Collectors.toMap(Member::node, member -> member));
        Map<ProcessId, Duration> unlinked = new HashMap<>();
        Set<String> nodes = new HashSet<>();
        for (Entry entry : registered) {
            Member member = byNode.get(entry.process().nodeId());
            if (member != null && member.linked() == null) {
                Duration before = unlinkedFor.get(entry.process());
                Duration time = before == null ? Duration.ZERO : before.plus(interval);
                unlinked.put(entry.process(), time);
                if (time.compareTo(grace) >= 0 || unreachable.contains(member.node())) {
                    nodes.add(member.node());
                }
            }
        }
        logChanges(nodes, byNode);
        unlinkedFor = unlinked;
        unreachable = Set.copyOf(nodes);
    }

    /** Returns the members that are unreachable, and have not linked since the last update. */
    List<Member> among(List<Member> members) {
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
                        Objects.requireNonNullElse(member.problem(), "it is silent."),
                        ADVICE);
            }
        }
        for (String node : unreachable) {
            Member member = members.get(node);
            if (member != null && member.linked() != null) {
                log.info("{} is reached now.", node);
            } else if (!nodes.contains(node)) {
                log.info("{} could not be reached, and is no longer registered.", node);
            }
        }
    }
}
