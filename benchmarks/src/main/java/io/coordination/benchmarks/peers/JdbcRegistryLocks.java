package io.coordination.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Spring Integration's registry on PostgreSQL. Whoever waits asks again after {@link #PAUSE}, instead of 100 ms, for speed. */
final class JdbcRegistryLocks implements Locks {

    private static final Duration PAUSE = Duration.ofMillis(1);

    private final Database postgres = Database.postgres();
    private final List<JdbcLockRegistry> instances = new ArrayList<>();

    JdbcRegistryLocks() throws IOException {
        for (int i = 0; i < INSTANCES; i++) {
            HikariDataSource pool = postgres.pool();
            if (i == 0) {
                new ResourceDatabasePopulator(
                                new ClassPathResource("org/springframework/integration/jdbc/schema-postgresql.sql"))
                        .execute(pool);
            }
            DefaultLockRepository repository = new DefaultLockRepository(pool);
            repository.setTransactionManager(new DataSourceTransactionManager(pool));
            repository.afterPropertiesSet();
            repository.afterSingletonsInstantiated();
            JdbcLockRegistry instance = new JdbcLockRegistry(repository);
            instance.setIdleBetweenTries(PAUSE);
            instances.add(instance);
        }
    }

    @Override
    public long calls() {
        return postgres.calls();
    }

    @Override
    public Client client(int instance) {
        return new LockClient(instances.get(instance)::obtain);
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
