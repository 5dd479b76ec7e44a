package io.coordination.test.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** Simulates the links between instances, with independent delays, losses, duplicates and cuts in each direction. */
final class SimulatedNetwork {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final EventQueue eventQueue;
    private final SplittableRandom random;
    private final Map<String, Link> links = new HashMap<>();
    private final SimulationSettings settings;
    private boolean healed;
    private long messageCount;

    SimulatedNetwork(EventQueue eventQueue, SplittableRandom random, SimulationSettings settings) {
        this.eventQueue = eventQueue;
        this.random = random;
        this.settings = settings;
    }

    void send(String from, String to, Runnable delivery) {
        messageCount++;
        Link link = link(from, to);
        if (!healed && (link.cut || random.nextDouble() < settings.lossRate())) {
            return;
        }
        eventQueue.schedule(delay(link), delivery);
        if (!healed && random.nextDouble() < settings.duplicationRate()) {
            eventQueue.schedule(delay(link), delivery);
        }
    }

    /** Drops all messages sent from now on. The other direction is not affected. */
    void cut(String from, String to) {
        link(from, to).cut = true;
    }

    void restore(String from, String to) {
        link(from, to).cut = false;
    }

    void setDelayFactor(String from, String to, long factor) {
        link(from, to).delayFactor = factor;
    }

    /** Ends all faults, and minimizes the delay. */
    void heal() {
        healed = true;
        links.clear();
    }

    long messageCount() {
        return messageCount;
    }

    private long delay(Link link) {
        if (healed) {
            return NANOS_PER_MILLI;
        }
        // Mostly short, with a long tail, so that messages overtake each other.
        double tailFactor = random.nextInt(20) == 0 ? 20 : 1;
        long typicalDelay = NANOS_PER_MILLI * settings.delayMillis();
        return (long) (typicalDelay * (0.5 + random.nextDouble()) * tailFactor * link.delayFactor);
    }

    private Link link(String from, String to) {
        return links.computeIfAbsent(from + ">" + to, name -> new Link());
    }

    private static final class Link {
        private boolean cut;
        private long delayFactor = 1;
    }
}
