package io.coordination.spring.internal.transaction;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Like {@link ObservedDataSource}, but below the pool, so that the application gets the pool's own connections. */
public final class ObservedDriver implements Driver {

    public static final ThreadLocal<Consumer<String>> LISTENER = ThreadLocal.withInitial(() -> sql -> {});

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        return new ObservedDataSource(new DriverManagerDataSource(url, properties), LISTENER).getConnection();
    }

    @Override
    public boolean acceptsURL(String url) {
        return true;
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getGlobal();
    }
}
