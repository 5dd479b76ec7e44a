package io.coordination.jdbc.internal.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.util.ClassUtils;

/** The supported databases. */
public enum DatabaseProduct {
    POSTGRESQL("PostgreSQL", "org.postgresql.Driver", "org.postgresql:postgresql"),
    MARIADB("MariaDB", "org.mariadb.jdbc.Driver", "org.mariadb.jdbc:mariadb-java-client"),
    MYSQL("MySQL", "com.mysql.cj.jdbc.Driver", "com.mysql:mysql-connector-j"),
    H2("H2", "org.h2.Driver", "com.h2database:h2");

    /** For error messages. */
    public static final String NAMES = "PostgreSQL, MariaDB, MySQL or H2";

    private static final List<DatabaseProduct> ALL = List.of(values());

    final String driverClass;
    final String driverDependency;
    private final String productName;

    DatabaseProduct(String productName, String driverClass, String driverDependency) {
        this.productName = productName;
        this.driverClass = driverClass;
        this.driverDependency = driverDependency;
    }

    /** Asks the driver, which sends no statement. Empty for any other database. */
    public static Optional<DatabaseProduct> of(Connection connection) throws SQLException {
        return named(connection.getMetaData().getDatabaseProductName());
    }

    static Optional<DatabaseProduct> named(String productName) {
        for (DatabaseProduct product : ALL) {
            if (product.productName.equals(productName)) {
                return Optional.of(product);
            }
        }
        return Optional.empty();
    }

    /** Also recognizes the URL of a driver that wraps another, such as {@code jdbc:p6spy:mysql:}. */
    public static Optional<DatabaseProduct> ofUrl(String url) {
        return ALL.stream()
                .filter(product -> url.contains(":" + product.id() + ":"))
                .findFirst();
    }

    public static boolean isInMemory(String url) {
        return url.startsWith("jdbc:h2:mem:");
    }

    /** Whether the URL names an H2, in memory or in a file, that no other process can open. */
    public static boolean isPrivate(String url) {
        return url.matches("(?is)jdbc:(\\w+:)?h2:(?!tcp:|ssl:|.*;AUTO_SERVER=TRUE).*");
    }

    public static boolean isUnsupportedInMemory(String url) {
        return url.matches("(?is)jdbc:(\\w+:)?(hsqldb:mem:|derby:memory:|sqlite:.*(:memory:|mode=memory)).*");
    }

    /** Returns the name in JDBC URLs and in the paths of the scripts. */
    public String id() {
        return productName.toLowerCase(Locale.ROOT);
    }

    /** Whether the database can notify connections. That also needs {@link #hasNotificationDriver}. */
    public boolean hasNotifications() {
        return this == POSTGRESQL;
    }

    public static boolean hasNotificationDriver() {
        return ClassUtils.isPresent("org.postgresql.PGConnection", DatabaseProduct.class.getClassLoader());
    }
}
