package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Permit;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.support.server.FreePort;
import io.coordination.time.Moment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.connection.ClusterSlotHashUtil;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.embedded.RedisServer;

/** Tests a Redis Cluster of two masters, while one fails or a hash slot moves. */
@Timeout(120)
class ClusterOutageTests {

    private static final int SLOTS = 16_384;

    private final List<Integer> ports = List.of(FreePort.find(), FreePort.find());
    private final List<RedisServer> servers = new ArrayList<>();
    private final RedisClusterConfiguration cluster =
            new RedisClusterConfiguration().clusterNode("127.0.0.1", ports.get(0));
    private final LettuceConnectionFactory lettuce = new LettuceConnectionFactory(cluster);
    private final JedisConnectionFactory jedis = new JedisConnectionFactory(cluster);
    private DedicatedRedisConnections connections;
    private LeaseBatches batches;

    @BeforeEach
    void startCluster(@TempDir Path folder) throws IOException {
        for (int masterIndex = 0; masterIndex < 2; masterIndex++) {
            servers.add(startMaster(folder, ports.get(masterIndex), masterIndex));
        }
        runClusterCommand(ports.get(0), "MEET", "127.0.0.1", "" + ports.get(1));
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> ports.stream()
                        .allMatch(port -> runClusterCommand(port, "INFO").contains("cluster_state:ok")));
        lettuce.start();
        jedis.start();
    }

    private void connect(String client) {
        connections = new DedicatedRedisConnections(client.equals("Jedis") ? jedis : lettuce);
        batches = new RedisLeaseStore(connections, "shop", 0).batches();
    }

    @AfterEach
    void stopCluster() throws IOException {
        connections.close();
        lettuce.destroy();
        jedis.destroy();
        for (RedisServer server : servers) {
            server.stop();
        }
    }

    @Test
    void leasesOnTheSurvivingMasterAreStillRenewed() throws Exception {
        connect("Lettuce");
        List<LeaseRequest> requests = IntStream.range(0, 100)
                .mapToObj(seat -> request(seat, seat + 1))
                .toList();
        assertThat(batches.acquire(requests))
                .map(CompletableFuture::join)
                .hasOnlyElementsOfType(AcquireAnswer.Granted.class);
        List<Boolean> isOnFirstMaster =
                requests.stream().map(request -> slot(request) < SLOTS / 2).toList();

        servers.get(1).stop();

        for (int round = 0; round < 3; round++) {
            assertThat(batches.renew(requests))
                    .map(answer -> answer.handle((renewed, failure) -> renewed instanceof RenewAnswer.Renewed)
                            .join())
                    .isEqualTo(isOnFirstMaster)
                    .contains(true, false);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Lettuce", "Jedis"})
    void lockIsBusyButNotGrantedWhileItsSlotMoves(String client) throws Exception {
        connect(client);
        LeaseRequest holder = acquireAndBeginToMove();

        assertThat(acquire(request(7, 2))).isInstanceOf(AcquireAnswer.Busy.class);

        release(holder.resource(), holder);
        assertThatThrownBy(() -> acquire(request(7, 2))).hasMessageContaining("until its hash slot has moved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Lettuce", "Jedis"})
    void otherPermitsAreGrantedWhileTheSlotOfOneMoves(String client) throws Exception {
        connect(client);
        LeaseRequest holder = acquireAndBeginToMove();
        Permit moving = new Permit(holder.resource(), 0, 3);

        assertGranted(search(moving, 2), 1);
        assertGranted(search(moving, 3), 2);
        assertThat(acquire(search(moving, 4))).isInstanceOf(AcquireAnswer.NoFreePermit.class);

        release(holder.resource(), holder);
        assertThatThrownBy(() -> acquire(search(moving, 4))).hasMessageContaining("until its hash slot has moved");

        release(moving.withNumber(1).resource(), search(moving, 2));
        assertGranted(search(moving.withNumber(2), 4), 1);
    }

    private LeaseRequest acquireAndBeginToMove() throws Exception {
        LeaseRequest holder = request(7, 1);
        assertThat(acquire(holder)).isInstanceOf(AcquireAnswer.Granted.class);
        int slot = slot(holder);
        int source = ports.get(slot < SLOTS / 2 ? 0 : 1);
        int target = ports.get(slot < SLOTS / 2 ? 1 : 0);
        runClusterCommand(target, "SETSLOT", "" + slot, "IMPORTING", runClusterCommand(source, "MYID"));
        runClusterCommand(source, "SETSLOT", "" + slot, "MIGRATING", runClusterCommand(target, "MYID"));
        try (Jedis redis = new Jedis("127.0.0.1", source)) {
            redis.migrate("127.0.0.1", target, "shop:lock:4:seat:7", 0, 60_000);
        }
        return holder;
    }

    private AcquireAnswer acquire(LeaseRequest request) throws Exception {
        return batches.acquire(List.of(request)).get(0).join();
    }

    private void release(Resource lock, LeaseRequest request) throws Exception {
        batches.release(List.of(new LeaseRelease(lock, request.ticket())))
                .get(0)
                .join();
    }

    private void assertGranted(LeaseRequest search, int number) throws Exception {
        assertThat(acquire(search))
                .isInstanceOfSatisfying(
                        AcquireAnswer.PermitGranted.class,
                        granted -> assertThat(granted.permit().number()).isEqualTo(number));
    }

    private static LeaseRequest search(Permit first, int ticket) {
        LeaseRequest plain = request(7, ticket);
        return new LeaseRequest(first.resource(), plain.ticket(), plain.lease(), plain.holder(), plain.sentAt(), first);
    }

    private static int slot(LeaseRequest request) {
        return ClusterSlotHashUtil.calculateSlot(
                "shop:lock:4:seat:" + request.resource().key());
    }

    private static RedisServer startMaster(Path folder, int port, int masterIndex) throws IOException {
        RedisServer server = RedisServer.newRedisServer()
                .port(port)
                .setting("save \"\"")
                .setting("cluster-enabled yes")
                .setting("cluster-node-timeout 120000")
                .setting("cluster-config-file " + folder.resolve(port + ".conf"))
                .build();
        server.start();
        runClusterCommand(
                port,
                Stream.concat(
                                Stream.of("ADDSLOTS"),
                                IntStream.range(masterIndex * SLOTS / 2, (masterIndex + 1) * SLOTS / 2)
                                        .mapToObj(Integer::toString))
                        .toArray(String[]::new));
        return server;
    }

    private static String runClusterCommand(int port, String... arguments) {
        try (Jedis redis = new Jedis("127.0.0.1", port, 60_000)) {
            return new String((byte[]) redis.sendCommand(Protocol.Command.CLUSTER, arguments), StandardCharsets.UTF_8);
        }
    }

    private static LeaseRequest request(int seat, int ticket) {
        ProcessId self = new ProcessId("a", 1);
        return new LeaseRequest(
                Resource.of("seat", "" + seat),
                new Ticket(ticket, self),
                Duration.ofHours(1),
                new Holder(self, "main"),
                new Moment(0, 0));
    }
}
