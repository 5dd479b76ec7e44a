package io.coordination.redis;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.NodeIdReservations.Reservation;
import io.coordination.discovery.RegistrationReader;
import io.coordination.discovery.RegistrationReader.StoredRegistration;
import io.coordination.discovery.Registry;
import io.coordination.discovery.Registry.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Registers instances in one Redis hash, which expires with its last entry. Each reserved node id has a separate key.
 *
 * @hidden
 */
@Internal
public final class RedisRegistry implements Registry, NodeIdReservations {
    private static final Script REGISTER = Script.read("register");
    private static final Script UNREGISTER = Script.read("unregister");
    private static final Script INSTANCES = Script.read("instances");
    private static final Script RESERVE = Script.read("reserve-node-id");
    private static final Script RELEASE = Script.read("release-node-id");

    /** Larger than any valid registration. */
    private static final int MAXIMUM_BYTES = 4 * RegistrationReader.MAXIMUM_LENGTH;

    private final RedisDriver redis;
    private final String key;
    private final String reservationKeyPrefix;
    private final RegistrationReader reader;

    /** Creates a registry. Instances discover each other if they use the same prefix and cluster. */
    public RedisRegistry(RedisConnectionFactory connections, String prefix, String cluster) {
        this.redis = DedicatedRedisConnections.of(connections).mainDriver();
        this.key = prefix + ":instances:" + cluster;
        this.reservationKeyPrefix = prefix + ":node-id:" + cluster + ":";
        this.reader = new RegistrationReader("the hash " + key);
    }

    @Override
    public void put(String id, ProcessId process, String details, Duration lifetime) {
        redis.call(REGISTER, List.of(key), id, process + "\n" + details, Long.toString(lifetime.toMillis()));
    }

    @Override
    public void remove(String id) {
        redis.call(UNREGISTER, List.of(key), id);
    }

    @Override
    public List<Entry> list() {
        List<?> reply = redis.call(
                INSTANCES,
                List.of(key),
                Integer.toString(RegistrationReader.MAXIMUM_COUNT),
                Integer.toString(MAXIMUM_BYTES));
        List<StoredRegistration> registrations = new ArrayList<>();
        for (int i = 0; i + 1 < reply.size(); i += 2) {
            // A later version may add lines
            String[] lines = Arrays.copyOf(String.valueOf(reply.get(i + 1)).split("\n"), 4);
            registrations.add(
                    new StoredRegistration(String.valueOf(reply.get(i)), lines[2], lines[3], lines[0], lines[1]));
        }
        return reader.read(registrations);
    }

    @Override
    public Reservation reserve(String nodeId, String claimant, Duration lifetime) {
        List<?> reply = redis.call(
                RESERVE, List.of(reservationKeyPrefix + nodeId), claimant, Long.toString(lifetime.toMillis()));
        return new Reservation(String.valueOf(reply.get(0)), Long.parseLong(String.valueOf(reply.get(1))));
    }

    @Override
    public void release(String nodeId, String claimant) {
        redis.call(RELEASE, List.of(reservationKeyPrefix + nodeId), claimant);
    }
}
