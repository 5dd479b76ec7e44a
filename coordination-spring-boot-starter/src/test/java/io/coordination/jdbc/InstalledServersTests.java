package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.support.server.RealRedis;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.redis.connection.RedisConnection;

/**
 * Verifies that the fixtures connect to the servers named on the compatibility page. Otherwise the system tests could
 * pass on the embedded servers.
 */
@Tag("system")
class InstalledServersTests {

    @ParameterizedTest
    @CsvSource({"MYSQL, MySQL 8.4., MySQL Connector/J", "POSTGRESQL, PostgreSQL 18., PostgreSQL JDBC Driver"})
    void databaseHasDocumentedVersionAndDriver(RealDatabase database, String product, String driver)
            throws SQLException {
        try (Connection connection = database.dataSource().getConnection()) {
            DatabaseMetaData server = connection.getMetaData();

            assertThat(server.getDatabaseProductName() + " " + server.getDatabaseProductVersion())
                    .startsWith(product);
            assertThat(server.getDriverName()).isEqualTo(driver);
        }
    }

    @Test
    void valkeyReplacesRedis() {
        try (RedisConnection connection = RealRedis.connections().getConnection()) {
            assertThat(connection.serverCommands().info("server").getProperty("valkey_version"))
                    .startsWith("9.");
        }
    }
}
