package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.loopback.Loopback;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingCluster;
import org.springframework.util.FileSystemUtils;

/** Three ZooKeeper servers in this JVM. They keep their log in memory where possible and do not wait for the disk. */
final class ZooKeeperEnsemble implements Closeable {

    static final int DEFAULT_TICK = -1;

    private static final int SERVER_COUNT = 3;
    private static final Path RAM_DISK = Path.of("/dev/shm");

    private final Path directory;
    private final TestingCluster ensemble;

    /**
     * Starts the servers.
     *
     * @param tickMillis the tick length; a session lasts at least two ticks
     */
    ZooKeeperEnsemble(int tickMillis) throws Exception {
        System.setProperty("zookeeper.forceSync", "no");
        System.setProperty("zookeeper.admin.enableServer", "false");
        directory = Files.isWritable(RAM_DISK)
                ? Files.createTempDirectory(RAM_DISK, "zookeeper-")
                : Files.createTempDirectory("zookeeper-");
        List<InstanceSpec> specs = new ArrayList<>();
        for (int i = 0; i < SERVER_COUNT; i++) {
            File data = Files.createDirectory(directory.resolve("server-" + i)).toFile();
            specs.add(new InstanceSpec(
                    data, Loopback.freePort(), Loopback.freePort(), Loopback.freePort(), true, i + 1, tickMillis, -1));
        }
        ensemble = new TestingCluster(specs);
        ensemble.start();
    }

    String address() {
        return ensemble.getConnectString();
    }

    @Override
    public void close() throws IOException {
        ensemble.close();
        FileSystemUtils.deleteRecursively(directory);
    }
}
