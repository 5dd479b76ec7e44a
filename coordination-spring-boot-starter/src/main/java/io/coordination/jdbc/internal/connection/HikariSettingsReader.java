package io.coordination.jdbc.internal.connection;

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
final class HikariSettingsReader {

    /** Credentials providers exist since HikariCP 7. */
    private static final boolean CREDENTIALS_PROVIDER_PRESENT = ClassUtils.isPresent(
            "com.zaxxer.hikari.HikariCredentialsProvider", HikariSettingsReader.class.getClassLoader());

    private HikariSettingsReader() {}

    /** Returns null for a pool that gets its connections through JNDI. */
    static @Nullable ConnectionSettings of(DataSource dataSource) {
        HikariConfig config = (HikariConfig) dataSource;
        SqlCall<Connection> connectionOpener = connectionOpener(config, credentials(config));
        return connectionOpener == null
                ? null
                : new ConnectionSettings(
                        connectionOpener,
                        config.getCatalog(),
                        config.getSchema(),
                        Stream.ofNullable(config.getConnectionInitSql()).toList());
    }

    private static @Nullable SqlCall<Connection> connectionOpener(HikariConfig config, Credentials credentials) {
        DataSource unpooled = config.getDataSource();
        if (unpooled == null && config.getDataSourceClassName() != null) {
            unpooled = BeanUtils.instantiateClass(
                    ClassUtils.resolveClassName(config.getDataSourceClassName(), null), DataSource.class);
            PropertyElf.setTargetFromProperties(unpooled, config.getDataSourceProperties());
        }
        if (unpooled != null) {
            return ConnectionSettings.createOpener(unpooled, credentials.getUsername(), credentials.getPassword());
        }
        return config.getJdbcUrl() == null
                ? null
                : ConnectionSettings.createOpener(
                        config.getJdbcUrl(),
                        config.getDriverClassName(),
                        config.getDataSourceProperties(),
                        credentials.getUsername(),
                        credentials.getPassword());
    }

    /**
     * Returns the current credentials. Rotating credentials come from a provider, a setter, or a subclass that
     * overrides one of the getters.
     */
    private static Credentials credentials(HikariConfig config) {
        HikariCredentialsProvider provider = CREDENTIALS_PROVIDER_PRESENT ? config.getCredentialsProvider() : null;
        if (provider != null) {
            return provider.getCredentials();
        }
        boolean overridesCredentials =
                ClassUtils.getMethod(config.getClass(), "getCredentials").getDeclaringClass() != HikariConfig.class;
        return overridesCredentials
                ? config.getCredentials()
                : Credentials.of(config.getUsername(), config.getPassword());
    }
}
