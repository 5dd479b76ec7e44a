package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.GroupSettings;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leadership;
import io.coordination.election.LeadershipListener;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerState;
import io.coordination.runtime.SystemTimeSource;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryOneTime;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/**
 * One of three processes that elect a leader. It prints {@code READY} and {@code LEADS}, each with a reading of the
 * monotonic clock that all processes on a Linux machine share. It steps down when it reads a line, and exits with its
 * parent.
 */
final class ElectionProcess {

    static final Duration LEASE = Duration.ofSeconds(2);

    private static final String GROUP = "leader";

    private ElectionProcess() {}

    /** Makes the process give up leadership. */
    private interface StepDown {
        void run() throws Exception;
    }

    /**
     * Arguments: the election implementation, the index of this process, whether all processes are starting for the
     * first time, and the address of the other processes or of the server.
     */
    public static void main(String[] arguments) throws Exception {
        LogSilencer.silence();
        int processIndex = Integer.parseInt(arguments[1]);
        StepDown stepDown = switch (FailoverSuite.ElectionImplementation.valueOf(arguments[0])) {
            case ELECTION -> startCoordinator(processIndex, Boolean.parseBoolean(arguments[2]), arguments[3]);
            case LATCH -> startLeaderLatch(processIndex, arguments[3]);
            case INITIATOR -> startLeaderInitiator(processIndex, Integer.parseInt(arguments[3]));
        };
        printEvent("READY");
        if (System.in.read() == '\n') {
            printEvent("STOPS");
            stepDown.run();
        }
        int unused = System.in.read();
        Runtime.getRuntime().halt(0);
    }

    static void printEvent(String event) {
        System.out.println(event + " " + System.nanoTime());
    }

    private static StepDown startCoordinator(int processIndex, boolean isFirstStart, String ports)
            throws InterruptedException {
        Map<String, URI> members = new TreeMap<>();
        List<Integer> portNumbers =
                List.of(ports.split(",")).stream().map(Integer::valueOf).toList();
        for (int i = 0; i < portNumbers.size(); i++) {
            members.put("node-" + i, Loopback.address(portNumbers.get(i)));
        }
        PeerGroup group = new PeerGroup(List.copyOf(members.keySet()), LEASE, Duration.ofSeconds(1), false);
        Voters.Node node = Voters.createNode(
                "node-" + processIndex,
                portNumbers.get(processIndex),
                members,
                group,
                new SystemTimeSource(),
                transport -> transport,
                isFirstStart);
        InstanceCoordinator coordinator = new CoordinatorBuilder(node.self(), node.manager())
                .group(GROUP, GroupSettings.defaults().withLease(LEASE))
                .channel(node.channel())
                .build();
        Object unused = coordinator.watch(new LeadershipListener() {
            @Override
            public void elected(Leadership leadership) {
                printEvent("LEADS");
            }
        });
        node.channel().start();
        node.store().start();
        Await.until(() -> node.store().state() == PeerState.READY, "the voter is ready");
        coordinator.start();
        return () -> coordinator.stepDown(GROUP).toCompletableFuture().join();
    }

    private static StepDown startLeaderLatch(int processIndex, String servers) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.newClient(
                servers, (int) LEASE.toMillis(), (int) LEASE.toMillis(), new RetryOneTime(100));
        client.start();
        client.blockUntilConnected();
        LeaderLatch leaderLatch = new LeaderLatch(client, "/" + GROUP, "node-" + processIndex);
        leaderLatch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {
                printEvent("LEADS");
            }

            @Override
            public void notLeader() {}
        });
        leaderLatch.start();
        return leaderLatch::close;
    }

    private static StepDown startLeaderInitiator(int processIndex, int port) {
        LettuceConnectionFactory connection = new LettuceConnectionFactory(Loopback.host(), port);
        connection.afterPropertiesSet();
        connection.start();
        RedisLockRegistry registry = new RedisLockRegistry(connection, "leaders", LEASE.toMillis());
        LockRegistryLeaderInitiator initiator =
                new LockRegistryLeaderInitiator(registry, new DefaultCandidate("node-" + processIndex, GROUP) {
                    @Override
                    public void onGranted(Context context) {
                        printEvent("LEADS");
                    }
                });
        initiator.start();
        return initiator::stop;
    }
}
