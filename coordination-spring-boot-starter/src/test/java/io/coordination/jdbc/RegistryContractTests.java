package io.coordination.jdbc;

import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.redis.RedisRegistry;
import io.coordination.support.server.RealRedis;
import io.coordination.test.RegistryContract;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS"})
@Tag("integration")
class RegistryContractTests extends RegistryContract {

    private static final LockTable TABLE = new LockTable("registry_contract");

    private final String store;

    RegistryContractTests(String store) {
        this.store = store;
        if (!store.equals("REDIS")) {
            RealDatabase.runScript(
                    RealDatabase.valueOf(store).dataSource(),
                    LockTable.SCRIPT,
                    sql -> sql.replace(LockTable.DEFAULT_NAME, TABLE.name()));
        }
    }

    @Override
    protected Registry registry(String cluster) {
        return store.equals("REDIS")
                ? new RedisRegistry(RealRedis.connections(), "contract", cluster)
                : new JdbcRegistry(RealDatabase.valueOf(store).dataSource(), TABLE, cluster, Duration.ofMinutes(1));
    }

    @Override
    protected NodeIdReservations reservations(String cluster) {
        return (NodeIdReservations) registry(cluster);
    }
}
