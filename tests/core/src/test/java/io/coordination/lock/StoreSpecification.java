package io.coordination.lock;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * The sequential specification of {@link LeaseStore} while no time passes, written from its Javadoc without reference
 * to any implementation. It tracks the holders, the waiters and the fencing token base of the last grant, with each
 * request identified by a ticket number that determines its position in the queue.
 */
public class StoreSpecification {

    private final Map<Integer, Integer> owners = new HashMap<>();
    private final Map<Integer, Long> tokenBases = new HashMap<>();
    private final Map<Integer, TreeSet<Integer>> queues = new HashMap<>();
    private long lastTokenBase;

    public String acquire(int ticket, int resource) {
        TreeSet<Integer> queue = queue(resource);
        Integer owner = owners.get(resource);
        boolean isFree = owner == null;
        if (isFree && (queue.isEmpty() || queue.first() >= ticket)) {
            queue.remove(ticket);
            owners.put(resource, ticket);
            tokenBases.put(resource, ++lastTokenBase);
            return StoreResponses.granted(lastTokenBase, !queue.isEmpty());
        }
        if (!isFree && owner == ticket) {
            return StoreResponses.granted(tokenBases.get(resource), !queue.isEmpty());
        }
        queue.add(ticket);
        return StoreResponses.busy(isFree ? null : owner);
    }

    public String renew(int ticket, int resource) {
        Integer owner = owners.get(resource);
        return owner != null && owner == ticket
                ? StoreResponses.renewed(!queue(resource).isEmpty())
                : StoreResponses.NOT_HELD;
    }

    public String release(int ticket, int resource) {
        queue(resource).remove(ticket);
        owners.remove(resource, ticket);
        return StoreResponses.RELEASED;
    }

    private TreeSet<Integer> queue(int resource) {
        return queues.computeIfAbsent(resource, key -> new TreeSet<>());
    }
}
