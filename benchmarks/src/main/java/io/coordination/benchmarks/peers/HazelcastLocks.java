package io.coordination.benchmarks.peers;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.Loopback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Hazelcast map with three members in this JVM. The owner of a name's partition grants the lock and notifies a
 * backup.
 */
final class HazelcastLocks implements Locks {

    private final List<HazelcastInstance> instances = new ArrayList<>();

    /**
     * Prepended to each name, so that the last instance owns {@link LockComparison#LOCK_NAME} and the first instance
     * must make a remote call.
     */
    private final String namePrefix;

    HazelcastLocks() throws IOException, InterruptedException {
        System.setProperty("hazelcast.logging.type", "none");
        List<String> members = new ArrayList<>();
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < INSTANCES; i++) {
            int port = Loopback.freePort();
            ports.add(port);
            members.add(Loopback.host() + ":" + port);
        }
        for (int port : ports) {
            instances.add(Hazelcast.newHazelcastInstance(config(port, members)));
        }
        for (HazelcastInstance instance : instances) {
            Await.until(instance.getPartitionService()::isClusterSafe, "the partition migration has finished");
        }
        namePrefix = findNamePrefix();
    }

    private String findNamePrefix() {
        HazelcastInstance last = instances.get(INSTANCES - 1);
        int number = 0;
        while (!last.getCluster()
                .getLocalMember()
                .equals(last.getPartitionService()
                        .getPartition(number + LockComparison.LOCK_NAME)
                        .getOwner())) {
            number++;
        }
        return Integer.toString(number);
    }

    private static Config config(int port, List<String> members) {
        Config config = new Config();
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(Loopback.host());
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(members);
        config.getMetricsConfig().setEnabled(false);
        return config;
    }

    @Override
    public Client client(int instance) {
        return new MapClient(instances.get(instance), namePrefix);
    }

    @Override
    public void close() {
        instances.forEach(HazelcastInstance::shutdown);
    }

    private static final class MapClient implements Client {

        private final IMap<String, String> map;
        private final String namePrefix;
        private @Nullable String heldName;

        MapClient(HazelcastInstance instance, String namePrefix) {
            this.namePrefix = namePrefix;
            this.map = instance.getMap("locks");
        }

        @Override
        public void acquire(String name) {
            heldName = namePrefix + name;
            map.lock(heldName);
        }

        @Override
        public void release() {
            String name = heldName;
            if (name != null) {
                map.unlock(name);
            }
        }
    }
}
