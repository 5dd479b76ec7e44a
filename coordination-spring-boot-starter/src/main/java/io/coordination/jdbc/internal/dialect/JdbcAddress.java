package io.coordination.jdbc.internal.dialect;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

/**
 * The address of a database for which the application has no DataSource.
 *
 * @param properties the driver properties
 * @param driverClass the driver class name, or null to derive it from the URL
 */
public record JdbcAddress(
        String url,
        Map<String, String> properties,
        @Nullable String user,
        @Nullable String password,
        @Nullable String driverClass) {

    /** Returns an exception that fails startup. It does not include the URL, which may contain a password. */
    public static InvalidConfigurationPropertyValueException configurationError(String reason) {
        return new SetupException("coordination.store", "jdbc", reason);
    }

    /** Returns an unpooled data source, because the lock store manages its few connections itself. */
    public DataSource dataSource() {
        Properties driverProperties = new Properties();
        driverProperties.putAll(Dialect.ofUrl(url).loginTimeouts());
        driverProperties.putAll(properties);
        SimpleDriverDataSource dataSource = new SimpleDriverDataSource(driver(), url, driverProperties);
        dataSource.setUsername(user);
        dataSource.setPassword(password);
        return dataSource;
    }

    private Driver driver() {
        if (driverClass != null) {
            return load(driverClass, "that contains " + driverClass);
        }
        for (DatabaseProduct product : DatabaseProduct.values()) {
            if (url.startsWith("jdbc:" + product.id() + ":")) {
                return load(product.driverClass, product.driverDependency);
            }
        }

        try {
            return DriverManager.getDriver(url);
        } catch (SQLException unknown) {
            throw configurationError("No JDBC driver accepts spring.datasource.url. Set it to a URL such as"
                    + " jdbc:postgresql://host/database, or add its driver.");
        }
    }

    private static Driver load(String className, String dependency) {
        if (!ClassUtils.isPresent(className, null)) {
            throw configurationError(
                    "Locks use JDBC alongside R2DBC, but the JDBC driver is missing. Add the dependency " + dependency
                            + ".");
        }
        return BeanUtils.instantiateClass(ClassUtils.resolveClassName(className, null), Driver.class);
    }

    @Override
    public String toString() {
        return "JdbcAddress[hidden]";
    }
}
