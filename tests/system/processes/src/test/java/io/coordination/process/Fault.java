package io.coordination.process;

import java.util.List;
import java.util.Random;

/** A temporary fault that can be injected into a cluster. */
enum Fault {
    KILL {
        @Override
        void begin(Cluster cluster, String node, Random random) {
            cluster.child(node).kill();
        }

        @Override
        void end(Cluster cluster, String node) {
            cluster.start(node);
        }
    },
    RESTART {
        @Override
        void begin(Cluster cluster, String node, Random random) {
            cluster.child(node).terminate();
        }

        @Override
        void end(Cluster cluster, String node) {
            cluster.start(node);
        }
    },
    STOP {
        @Override
        void begin(Cluster cluster, String node, Random random) {
            cluster.child(node).pause();
        }

        @Override
        void end(Cluster cluster, String node) {
            cluster.child(node).resume();
        }
    },
    /** Pauses the process and then kills it. Leases that it lost while it was paused are therefore never reported. */
    STOP_AND_KILL {
        @Override
        void begin(Cluster cluster, String node, Random random) {
            cluster.child(node).pause();
        }

        @Override
        void end(Cluster cluster, String node) {
            cluster.child(node).kill();
            cluster.start(node);
        }
    },
    CUT {
        @Override
        void begin(Cluster cluster, String node, Random random) {
            cluster.wires().cut(node, randomOtherNode(node, random));
        }

        @Override
        void end(Cluster cluster, String node) {
            cluster.wires().heal();
        }
    },
    /** Drops the traffic in one direction only. */
    ONE_WAY_CUT {
        @Override
        void begin(Cluster cluster, String node, Random random) {
            cluster.wires().silence(randomOtherNode(node, random), node);
        }

        @Override
        void end(Cluster cluster, String node) {
            cluster.wires().heal();
        }
    },
    BLACK_HOLE {
        @Override
        void begin(Cluster cluster, String node, Random random) {
            cluster.wires().silence(node);
        }

        @Override
        void end(Cluster cluster, String node) {
            cluster.wires().heal();
        }
    };

    abstract void begin(Cluster cluster, String node, Random random);

    /** Ends the fault. Afterwards the instance is running and reachable, or soon will be. */
    abstract void end(Cluster cluster, String node);

    private static String randomOtherNode(String node, Random random) {
        List<String> others =
                Cluster.NODES.stream().filter(other -> !other.equals(node)).toList();
        return others.get(random.nextInt(others.size()));
    }
}
