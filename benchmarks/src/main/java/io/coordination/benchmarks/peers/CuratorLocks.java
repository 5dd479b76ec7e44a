package io.coordination.benchmarks.peers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.jspecify.annotations.Nullable;

/**
 * Curator's mutex on an ensemble of three ZooKeeper servers in this JVM. A client reuses the mutex for each path, as
 * Curator's documentation recommends.
 */
final class CuratorLocks implements Locks {

    private final ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(ZooKeeperEnsemble.DEFAULT_TICK);
    private final List<CuratorFramework> instances = new ArrayList<>();

    CuratorLocks() throws Exception {
        for (int i = 0; i < INSTANCES; i++) {
            CuratorFramework instance = CuratorFrameworkFactory.newClient(ensemble.address(), new RetryOneTime(1_000));
            instance.start();
            instance.blockUntilConnected();
            instances.add(instance);
        }
    }

    @Override
    public Client client(int instance) {
        return new MutexClient(instances.get(instance));
    }

    @Override
    public void close() throws IOException {
        instances.forEach(CuratorFramework::close);
        ensemble.close();
    }

    private static final class MutexClient implements Client {

        private final CuratorFramework instance;
        private final Map<String, InterProcessMutex> mutexes = new HashMap<>();
        private @Nullable InterProcessMutex heldMutex;

        MutexClient(CuratorFramework instance) {
            this.instance = instance;
        }

        @Override
        public void acquire(String name) throws Exception {
            InterProcessMutex mutex =
                    mutexes.computeIfAbsent(name, path -> new InterProcessMutex(instance, "/locks/" + path));
            mutex.acquire();
            heldMutex = mutex;
        }

        @Override
        public void release() throws Exception {
            InterProcessMutex mutex = heldMutex;
            if (mutex != null) {
                mutex.release();
            }
        }
    }
}
