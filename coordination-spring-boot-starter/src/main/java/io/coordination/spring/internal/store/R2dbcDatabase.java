package io.coordination.spring.internal.store;

import io.coordination.jdbc.internal.dialect.JdbcAddress;
import io.coordination.jdbc.internal.dialect.R2dbcUrl;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.r2dbc.OptionsCapableConnectionFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Locates the database of an R2DBC application, for which Spring Boot creates no DataSource. Loaded only if R2DBC is
 * present.
 */
final class R2dbcDatabase {

    private R2dbcDatabase() {}

    /**
     * Creates a DataSource for the database. A JDBC URL takes precedence over the R2DBC options. As in Spring Boot,
     * connection details override properties.
     */
    static DataSource createDataSource(ListableBeanFactory beans, Environment environment) {
        return fromConnectionDetails(beans)
                .or(() -> fromProperties(Binder.get(environment)))
                .orElseGet(() -> R2dbcUrl.translate(options(beans)))
                .dataSource();
    }

    /**
     * Reads the address from the connection details that Testcontainers and Docker Compose provide. Their type is
     * looked up by name, because it has moved in Spring Boot 4.
     */
    private static Optional<JdbcAddress> fromConnectionDetails(ListableBeanFactory beans) {
        return Stream.of(
                        "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails",
                        "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails")
                .filter(name -> ClassUtils.isPresent(name, null))
                .<Object>flatMap(
                        name -> Stream.ofNullable(beans.getBeanProvider(ClassUtils.resolveClassName(name, null))
                                .getIfUnique()))
                .findFirst()
                .map(BeanWrapperImpl::new)
                .map(details -> new JdbcAddress(
                        Objects.requireNonNull(readString(details, "jdbcUrl")),
                        Map.of(),
                        readString(details, "username"),
                        readString(details, "password"),
                        readString(details, "driverClassName")));
    }

    private static @Nullable String readString(BeanWrapper details, String property) {
        return (String) details.getPropertyValue(property);
    }

    private static Optional<JdbcAddress> fromProperties(Binder binder) {
        String url = readString(binder, "url");
        if (url == null || url.isBlank()) {
            return Optional.empty();
        }
        rejectPoolSettings(binder);
        return Optional.of(new JdbcAddress(
                url,
                Map.of(),
                readString(binder, "username"),
                readString(binder, "password"),
                readString(binder, "driver-class-name")));
    }

    private static @Nullable String readString(Binder binder, String name) {
        return binder.bind("spring.datasource." + name, String.class).orElse(null);
    }

    /** Rejects pool settings that can affect the schema or TLS, because there is no pool to apply them. */
    private static void rejectPoolSettings(Binder binder) {
        List<String> ignored = Stream.of("schema", "catalog", "connection-init-sql", "data-source-properties")
                .map(name -> "spring.datasource.hikari." + name)
                .filter(name -> name.endsWith("properties")
                        ? binder.bind(name, Bindable.mapOf(String.class, String.class))
                                .isBound()
                        : binder.bind(name, String.class).isBound())
                .toList();
        if (!ignored.isEmpty()) {
            throw JdbcAddress.configurationError("With R2DBC there is no JDBC pool, so the locks would ignore "
                    + String.join(" and ", ignored) + ". Move these settings into spring.datasource.url.");
        }
    }

    /**
     * Returns the options from which Spring Boot built the factory: those from properties or connection details, and
     * those from customizers.
     */
    private static Map<String, Object> options(ListableBeanFactory beans) {
        ConnectionFactory factory =
                beans.getBeanProvider(ConnectionFactory.class).getIfUnique();
        if (factory == null) {
            throw R2dbcUrl.createTranslationError("there are several ConnectionFactory beans, and none is primary");
        }
        OptionsCapableConnectionFactory optionsCapable = OptionsCapableConnectionFactory.unwrapFrom(factory);
        if (optionsCapable == null) {
            throw R2dbcUrl.createTranslationError("the ConnectionFactory bean does not expose its options");
        }
        ConnectionFactoryOptions options = optionsCapable.getOptions();
        Map<String, Object> byName = new HashMap<>();
        // The options cannot be iterated directly, so collect them through the filter of Builder.from()
        ConnectionFactoryOptions.builder().from(options, option -> {
            byName.put(option.name(), options.getRequiredValue(option));
            return false;
        });
        return byName;
    }
}
