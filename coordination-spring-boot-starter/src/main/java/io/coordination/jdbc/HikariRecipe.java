package io.coordination.jdbc;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.PropertyElf;
import java.sql.Connection;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/**
 * Reads the settings with which a HikariCP pool opens its connections. This is a separate class because HikariCP is
 * optional.
 */
final class HikariRecipe {

    /** Credentials providers exist since HikariCP 7. */
    private static final boolean CREDENTIALS_PROVIDER_PRESENT =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariCredentialsProvider", HikariRecipe.class.getClassLoader());

    private HikariRecipe() {}

    /** Returns null for a pool that gets its connections through JNDI. */
    static @Nullable ConnectionSettings of(DataSource dataSource) {
        HikariConfig pool = (HikariConfig) dataSource;
        SqlCall<Connection> driver = driver(pool, credentials(pool));
        return driver == null
                ? null
                : new ConnectionSettings(
                        driver,
                        pool.getCatalog(),
                        pool.getSchema(),
                        Stream.ofNullable(pool.getConnectionInitSql()).toList());
    }

    private static @Nullable SqlCall<Connection> driver(HikariConfig pool, Credentials login) {
        DataSource unpooled = pool.getDataSource();
        if (unpooled == null && pool.getDataSourceClassName() != null) {
            unpooled = BeanUtils.instantiateClass(
                    ClassUtils.resolveClassName(pool.getDataSourceClassName(), null), DataSource.class);
            PropertyElf.setTargetFromProperties(unpooled, pool.getDataSourceProperties());
        }
        if (unpooled != null) {
            return ConnectionSettings.opener(unpooled, login.getUsername(), login.getPassword());
        }
        return pool.getJdbcUrl() == null
                ? null
                : ConnectionSettings.opener(
                        pool.getJdbcUrl(),
                        pool.getDriverClassName(),
                        pool.getDataSourceProperties(),
                        login.getUsername(),
                        login.getPassword());
    }

    /**
     * Returns the current credentials. Rotating credentials come from a provider, a setter, or a subclass that
     * overrides one of the getters.
     */
    private static Credentials credentials(HikariConfig pool) {
        HikariCredentialsProvider provider = CREDENTIALS_PROVIDER_PRESENT ? pool.getCredentialsProvider() : null;
        if (provider != null) {
            return provider.getCredentials();
        }
        boolean overridesCredentials =
                ClassUtils.getMethod(pool.getClass(), "getCredentials").getDeclaringClass() != HikariConfig.class;
        return overridesCredentials ? pool.getCredentials() : Credentials.of(pool.getUsername(), pool.getPassword());
    }
}
