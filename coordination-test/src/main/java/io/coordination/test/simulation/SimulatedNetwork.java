package io.coordination.test.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** Simulates the links between instances, with independent delays, losses, duplicates and cuts in each direction. */
final class SimulatedNetwork {

    private static final long MILLIS = 1_000_000;

    private final EventQueue eventQueue;
    private final SplittableRandom random;
    private final Map<String, Link> links = new HashMap<>();
    private final double loss;
    private final double duplication;
    private final long typicalDelay;
    private boolean healed;
    private long messages;

    SimulatedNetwork(
            EventQueue eventQueue, SplittableRandom random, double loss, double duplication, long typicalDelay) {
        this.eventQueue = eventQueue;
        this.random = random;
        this.loss = loss;
        this.duplication = duplication;
        this.typicalDelay = typicalDelay;
    }

    void send(String from, String to, Runnable arrival) {
        messages++;
        Link link = link(from, to);
        if (!healed && (link.cut || random.nextDouble() < loss)) {
            return;
        }
        eventQueue.schedule(delay(link), arrival);
        if (!healed && random.nextDouble() < duplication) {
            eventQueue.schedule(delay(link), arrival);
        }
    }

    /** Drops all messages sent from now on. The other direction is not affected. */
    void cut(String from, String to) {
        link(from, to).cut = true;
    }

    void restore(String from, String to) {
        link(from, to).cut = false;
    }

    void slow(String from, String to, long factor) {
        link(from, to).delayFactor = factor;
    }

    /** Ends all faults, and minimizes the delay. */
    void heal() {
        healed = true;
        links.clear();
    }

    long messages() {
        return messages;
    }

    private long delay(Link link) {
        if (healed) {
            return MILLIS;
        }
        // Mostly short, with a long tail, so that messages overtake each other.
        double tail = random.nextInt(20) == 0 ? 20 : 1;
        return (long) (typicalDelay * (0.5 + random.nextDouble()) * tail * link.delayFactor);
    }

    private Link link(String from, String to) {
        return links.computeIfAbsent(from + ">" + to, name -> new Link());
    }

    private static final class Link {
        private boolean cut;
        private long delayFactor = 1;
    }
}
