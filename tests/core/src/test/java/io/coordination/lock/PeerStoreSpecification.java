package io.coordination.lock;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The sequential specification for a single requesting process: only one acquisition at a time holds a resource. */
public class PeerStoreSpecification {

    private final Map<Integer, Integer> holders = new HashMap<>();

    public String acquire(int ticket, int resource) {
        return holders.computeIfAbsent(resource, free -> ticket) == ticket ? "granted" : "busy";
    }

    public String renew(int ticket, int resource) {
        return Integer.valueOf(ticket).equals(holders.get(resource)) ? "renewed" : "not held";
    }

    public void release(int ticket, int resource) {
        holders.remove(resource, ticket);
    }

    public String read() {
        TreeMap<String, Integer> leasedResources = new TreeMap<>();
        holders.forEach((resource, ticket) -> leasedResources.put("A-" + (resource + 1), ticket));
        return leasedResources.keySet().toString();
    }
}
