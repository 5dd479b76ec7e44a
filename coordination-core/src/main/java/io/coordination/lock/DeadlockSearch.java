package io.coordination.lock;

import io.coordination.Internal;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds deadlocks in a graph of waits and resources. A pure function whose running time is linear in the reachable part
 * of the graph.
 *
 * <p>A wait can end if any of its resources can become free. A resource can become free if all its blocked holders can
 * proceed. Everything else is stuck. A deadlock is a group of stuck waits that all reach each other, and reach no other
 * stuck wait. Waits that merely queue behind a deadlock are not part of it.
 *
 * @hidden
 */
@Internal
public final class DeadlockSearch {

    private final BiFunction<Wait, Resource, List<Hold>> holdsLookup;
    private final Map<Wait, Node> waits = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>();

    /** A wait, or a resource with the holds that block that wait. */
    private static final class Node {
        final @Nullable Wait wait;
        final List<Hold> holds;
        final List<Node> blockers = new ArrayList<>(1);
        final List<Node> blocked = new ArrayList<>(1);

        /** The number of blockers that must become free before this node does. */
        int pendingBlockers;

        Node(@Nullable Wait wait, List<Hold> holds) {
            this.wait = wait;
            this.holds = holds;
            this.pendingBlockers = wait != null ? 1 : holds.size();
        }

        void addBlocker(Node blocker) {
            blockers.add(blocker);
            blocker.blocked.add(this);
        }

        boolean isStuck() {
            return pendingBlockers > 0;
        }
    }

    private DeadlockSearch(BiFunction<Wait, Resource, List<Hold>> holdsLookup) {
        this.holdsLookup = holdsLookup;
    }

    /**
     * {@return the deadlocks that these waits are part of, or queue behind} The caller must confirm that the holds of a
     * deadlock existed at the same time.
     *
     * @param holdsLookup returns the blocked holders that keep a wait from one of its resources
     */
    public static List<Deadlock> findDeadlocks(
            Collection<Wait> waits, BiFunction<Wait, Resource, List<Hold>> holdsLookup) {
        DeadlockSearch search = new DeadlockSearch(holdsLookup);
        waits.forEach(search::getOrCreateNode);
        search.buildGraph();
        search.propagateFreeNodes();
        return search.findDeadlocks();
    }

    private Node getOrCreateNode(Wait wait) {
        return waits.computeIfAbsent(wait, key -> register(new Node(wait, List.of())));
    }

    private Node register(Node node) {
        nodes.add(node);
        return node;
    }

    private void buildGraph() {
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i);
            node.holds.forEach(hold -> node.addBlocker(getOrCreateNode(hold.holder())));
            for (Resource wanted : node.wait == null ? List.<Resource>of() : node.wait.wanted()) {
                Node resource = register(new Node(null, holdsLookup.apply(Objects.requireNonNull(node.wait), wanted)));
                node.addBlocker(resource);
                if (!resource.isStuck()) {
                    break;
                }
            }
        }
    }

    private void propagateFreeNodes() {
        Deque<Node> free = new ArrayDeque<>();
        nodes.stream().filter(node -> !node.isStuck()).forEach(free::add);
        while (!free.isEmpty()) {
            for (Node blocked : free.remove().blocked) {
                if (--blocked.pendingBlockers == 0) {
                    free.add(blocked);
                }
            }
        }
    }

    /**
     * Finds the deadlocks among the stuck nodes, using two passes as in Kosaraju's algorithm. Each deadlock contains
     * one start node of the first pass; every other start node waits behind a later one.
     */
    private List<Deadlock> findDeadlocks() {
        Set<Node> seen = new HashSet<>();
        List<Node> starts = new ArrayList<>();
        for (Node node : nodes) {
            if (!findReachable(node, current -> current.blocked, seen).isEmpty()) {
                starts.add(node);
            }
        }
        Collections.reverse(starts);
        seen.clear();
        List<Deadlock> found = new ArrayList<>();
        for (Node start : starts) {
            if (!findReachable(start, current -> current.blocked, seen).isEmpty()) {
                found.add(toDeadlock(start));
            }
        }
        return found;
    }

    private Deadlock toDeadlock(Node member) {
        Wait victim = collectReachableHolds(member).stream()
                .map(Hold::holder)
                .min(Wait.BY_DEADLINE)
                .orElseThrow();
        return new Deadlock(victim, collectReachableHolds(getOrCreateNode(victim)));
    }

    private List<Hold> collectReachableHolds(Node start) {
        return findReachable(start, current -> current.blockers, new HashSet<>()).stream()
                .flatMap(node -> node.holds.stream())
                .filter(hold -> getOrCreateNode(hold.holder()).isStuck())
                .distinct()
                .toList();
    }

    /** Returns the stuck nodes that were not seen before, nearest first, and adds them to {@code seen}. */
    private static List<Node> findReachable(Node start, Function<Node, List<Node>> edges, Set<Node> seen) {
        List<Node> reached = new ArrayList<>();
        if (start.isStuck() && seen.add(start)) {
            reached.add(start);
        }
        for (int i = 0; i < reached.size(); i++) {
            for (Node next : edges.apply(reached.get(i))) {
                if (next.isStuck() && seen.add(next)) {
                    reached.add(next);
                }
            }
        }
        return reached;
    }
}
