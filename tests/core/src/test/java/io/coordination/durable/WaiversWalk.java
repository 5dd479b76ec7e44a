package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.durable.internal.WaiverNotice;
import io.coordination.durable.internal.Waivers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Runs the {@link Waivers} of three processes over links that lose, repeat and delay their notices, while subscribers
 * come and go, processes restart, and newcomers that no publisher knows join through them. No process may skip the
 * broadcast for a subscriber whose subscription has returned.
 */
final class WaiversWalk {

    private static final String TOPIC = "sales";
    private static final long STEP_NANOS = Duration.ofMillis(100).toNanos();
    private static final ProcessId NEWCOMER = new ProcessId("new", 1);
    private static final long RELAY_NANOS = Duration.ofSeconds(15).toNanos();
    private static final int STEPS = 1_500;
    private static final int HEALTHY_STEPS = 400;

    private record Packet(ProcessId from, int to, WaiverNotice notice, long arrival) {}

    private final SplittableRandom random;
    private final Node[] nodes = new Node[3];
    private final List<Packet> packets = new ArrayList<>();
    private final double lossRate;
    private long now;
    private long incarnations;
    private boolean isHealthy;

    private final class Node {
        final ProcessId self;
        final Waivers waivers;
        final long log;

        /** The origin of each monotonic clock is arbitrary. */
        final long clockOrigin = random.nextLong(-1_000 * STEP_NANOS, 1_000 * STEP_NANOS);

        long nextTickAt = now;
        boolean hasSubscriber;
        boolean hasSubscribed;
        boolean hasNewcomer;

        /** Until then, publishers may reach the newcomer only through this process. */
        long relaysUntil = Long.MIN_VALUE;

        Node(int index, long log) {
            self = new ProcessId("n" + index, ++incarnations);
            waivers = new Waivers(self);
            this.log = log;
            waivers.onLogKnown(TOPIC, log);
        }

        long time() {
            return clockOrigin + now;
        }
    }

    private WaiversWalk(long seed) {
        random = new SplittableRandom(seed);
        lossRate = random.nextDouble(0.6);
        Arrays.setAll(nodes, index -> new Node(index, 1));
    }

    static void run(long seed) {
        WaiversWalk walk = new WaiversWalk(seed);
        for (int step = 0; step < STEPS; step++) {
            walk.act(walk.random.nextInt(walk.nodes.length));
            walk.advance();
        }
        walk.heal();
    }

    private void act(int index) {
        Node node = nodes[index];
        int choice = random.nextInt(300);
        if (choice == 0) {
            nodes[index] = new Node(index, random.nextInt(5) == 0 ? 2 : 1);
        } else if (choice == 299 && random.nextInt(4) == 0) {
            node.hasNewcomer = true;
        } else if (choice < 8 && !node.hasSubscriber) {
            node.hasSubscriber = true;
            node.waivers.addSubscriber(TOPIC);
            sendToAll(node);
        } else if (choice < 30 && node.hasSubscribed) {
            node.hasSubscriber = false;
            node.hasSubscribed = false;
            node.waivers.removeSubscriber(TOPIC);
        }
    }

    private void advance() {
        now += STEP_NANOS;
        List<Packet> arrived =
                packets.stream().filter(packet -> packet.arrival() <= now).toList();
        packets.removeIf(packet -> packet.arrival() <= now);
        arrived.forEach(this::deliver);
        for (Node node : nodes) {
            if (node.nextTickAt <= now) {
                node.nextTickAt = now + Waivers.RENEWAL_INTERVAL_NANOS;
                node.waivers.tick(node.time());
                sendToAll(node);
            }
            if (node.hasNewcomer && node.waivers.admit(NEWCOMER, node.time())) {
                node.hasNewcomer = false;
                node.relaysUntil = now + RELAY_NANOS;
            }
            node.hasSubscribed |= node.hasSubscriber && node.waivers.revocationEndsAt() <= node.time();
        }
        for (Node publisher : nodes) {
            for (Node receiver : nodes) {
                boolean relays = now < receiver.relaysUntil && !publisher.equals(receiver);
                if ((receiver.hasSubscribed || relays) && skipsBroadcast(publisher, receiver)) {
                    throw new AssertionError("a subscriber misses a message");
                } else if (receiver.log != publisher.log && skipsBroadcast(publisher, receiver)) {
                    throw new AssertionError("an instance with another log misses a message");
                }
            }
        }
    }

    private static boolean skipsBroadcast(Node publisher, Node receiver) {
        return publisher.waivers.isWaived(
                TOPIC, publisher.equals(receiver) ? List.of() : List.of(receiver.self), publisher.time());
    }

    private void deliver(Packet packet) {
        Node node = nodes[packet.to()];
        if (node.waivers.onNotice(packet.from(), packet.notice(), node.time())) {
            IntStream.range(0, nodes.length)
                    .filter(index -> nodes[index].self.equals(packet.from()))
                    .forEach(index -> send(node, index));
        }
    }

    private void sendToAll(Node from) {
        IntStream.range(0, nodes.length)
                .filter(index -> !nodes[index].equals(from))
                .forEach(index -> send(from, index));
    }

    private void send(Node from, int to) {
        WaiverNotice notice = from.waivers.noticeFor(nodes[to].self, from.time());
        for (int copies = isHealthy ? 1 : random.nextDouble() < lossRate ? 0 : 1 + random.nextInt(2);
                copies > 0;
                copies--) {
            long delay = isHealthy || random.nextInt(4) > 0 ? 0 : random.nextLong(100 * STEP_NANOS);
            packets.add(new Packet(from.self, to, notice, now + delay));
        }
    }

    /** Without faults and subscribers, the broadcast ends and stays unused. */
    private void heal() {
        isHealthy = true;
        for (Node node : nodes) {
            if (node.hasSubscriber) {
                node.waivers.removeSubscriber(TOPIC);
            }
            node.hasSubscriber = false;
            node.hasSubscribed = false;
        }
        for (int step = 0; step < 2 * HEALTHY_STEPS; step++) {
            advance();
            for (Node receiver : nodes) {
                if (step >= HEALTHY_STEPS && receiver.log == nodes[0].log && !skipsBroadcast(nodes[0], receiver)) {
                    throw new AssertionError("the broadcast is used without need");
                }
            }
        }
    }
}
