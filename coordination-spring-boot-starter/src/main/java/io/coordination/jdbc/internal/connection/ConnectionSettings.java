package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.ClassUtils;

/**
 * The settings with which a pool opens its connections.
 *
 * @param driver opens a connection with the pool's URL, credentials and properties
 */
public record ConnectionSettings(
        SqlCall<Connection> driver,
        @Nullable String catalog,
        @Nullable String schema,
        List<String> initSql) {

    private static final int SETUP_TIMEOUT_MILLIS = 10_000;

    static SqlCall<Connection> createOpener(DataSource unpooled, @Nullable String user, @Nullable String password) {
        return () -> user == null ? unpooled.getConnection() : unpooled.getConnection(user, password);
    }

    static SqlCall<Connection> createOpener(
            String url,
            @Nullable String driverClass,
            Map<?, ?> driverProperties,
            @Nullable String user,
            @Nullable String password) {
        Properties properties = new Properties();
        properties.putAll(Dialect.ofUrl(url).dedicatedConnectionProperties());
        driverProperties.forEach((name, value) -> properties.setProperty(name.toString(), value.toString()));
        return () -> {
            Driver driver = driverClass == null
                    ? DriverManager.getDriver(url)
                    : BeanUtils.instantiateClass(ClassUtils.resolveClassName(driverClass, null), Driver.class);
            SimpleDriverDataSource direct = new SimpleDriverDataSource(driver, url, properties);
            direct.setUsername(user);
            direct.setPassword(password);
            return Objects.requireNonNull(direct.getConnection(), "The driver does not accept the URL of the pool.");
        };
    }

    /** Opens a connection in auto-commit mode, regardless of the pool's setting. */
    Connection open() throws SQLException {
        Connection connection = driver.run();
        try {
            Timeouts.setTimeout(connection, SETUP_TIMEOUT_MILLIS);
            connection.setAutoCommit(true);
            if (catalog != null) {
                connection.setCatalog(catalog);
            }
            if (schema != null) {
                connection.setSchema(schema);
            }
            Dialect dialect = Dialect.of(connection);
            List<String> setup = new ArrayList<>(initSql);
            setup.addAll(dialect.dedicatedConnectionSettings());
            for (String sql : setup) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(sql);
                }
            }
            dialect.inspectDedicatedConnection(connection);
            return connection;
        } catch (SQLException | RuntimeException failure) {
            JdbcUtils.closeConnection(connection);
            throw failure;
        }
    }
}
