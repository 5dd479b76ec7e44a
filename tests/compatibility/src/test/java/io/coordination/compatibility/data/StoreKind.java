package io.coordination.compatibility.data;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.zaxxer.hikari.HikariDataSource;
import io.coordination.support.server.MariaDb;
import io.coordination.support.server.Postgres;
import io.coordination.support.server.RealRedis;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * The kinds of stores in which the starter keeps data. Each server starts when its first store is created, and stops
 * when the tests end.
 */
enum StoreKind {
    H2("H2", "h2.sql") {
        @Override
        Store create(int number) {
            return new Tables(pool("jdbc:h2:mem:data" + number + ";DB_CLOSE_DELAY=-1"), "'");
        }
    },
    POSTGRESQL("PostgreSQL", "postgresql.sql") {
        @Override
        Store create(int number) {
            return new Tables(pool(Postgres.start().getURL() + "&user=postgres"), "'");
        }
    },
    MARIADB("MariaDB", "mariadb.sql") {
        @Override
        Store create(int number) {
            return new Tables(pool(MariaDb.start().getUrl()), "'\\");
        }
    },
    REDIS("Redis", "redis.txt") {
        @Override
        Store create(int number) {
            int port = RealRedis.connections().getPort();
            RedisStandaloneConfiguration settings = new RedisStandaloneConfiguration("localhost", port);
            settings.setDatabase(number);
            LettuceConnectionFactory connections = new LettuceConnectionFactory(settings);
            connections.afterPropertiesSet();
            connections.start();
            return new RedisKeys(connections);
        }
    },
    DATA_DIRECTORY("the data directory", "data-directory") {
        @Override
        Store create(int number) throws Exception {
            return new DirectoryStore(Files.createTempDirectory(Path.of("target"), "data"));
        }
    };

    static {
        // Until an application starts, Logback would print every statement
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.INFO);
    }

    /** The name of the sample file or folder within the samples of a format. */
    final String sample;

    private final String label;
    private int createdCount;

    StoreKind(String label, String sample) {
        this.label = label;
        this.sample = sample;
    }

    private static DataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMinimumIdle(0);
        return pool;
    }

    /**
     * Creates an empty store with the given number.
     *
     * @param number a number that is unique among the stores of this kind
     */
    abstract Store create(int number) throws Exception;

    /** Creates an empty store. */
    Store create() throws Exception {
        return create(createdCount++);
    }

    @Override
    public String toString() {
        return label;
    }
}
