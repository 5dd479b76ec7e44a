package io.coordination.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** ShedLock on PostgreSQL. It does not wait: whoever is refused asks again after a millisecond. */
final class ShedLocks implements Locks {

    private static final Duration LONGEST = Duration.ofSeconds(10);

    private final Database postgres = Database.postgres();
    private final List<LockProvider> instances = new ArrayList<>();

    ShedLocks() throws IOException {
        for (int i = 0; i < INSTANCES; i++) {
            HikariDataSource pool = postgres.pool();
            JdbcTemplate jdbc = new JdbcTemplate(pool);
            if (i == 0) {
                jdbc.execute(
                        "create table shedlock (name varchar(64) not null primary key, lock_until timestamp not null,"
                                + " locked_at timestamp not null, locked_by varchar(255) not null)");
            }
            instances.add(new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                    .withJdbcTemplate(jdbc)
                    .usingDbTime()
                    .build()));
        }
    }

    @Override
    public long calls() {
        return postgres.calls();
    }

    @Override
    public Client client(int instance) {
        return clientOf(instances.get(instance));
    }

    static Client clientOf(LockProvider provider) {
        return new Client() {

            private @Nullable SimpleLock held;

            @Override
            public void take(String name) {
                Optional<SimpleLock> lock =
                        provider.lock(new LockConfiguration(ClockProvider.now(), name, LONGEST, Duration.ZERO));
                while (lock.isEmpty()) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                    lock = provider.lock(new LockConfiguration(ClockProvider.now(), name, LONGEST, Duration.ZERO));
                }
                held = lock.get();
            }

            @Override
            public void giveBack() {
                SimpleLock lock = held;
                if (lock != null) {
                    lock.unlock();
                }
            }
        };
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
