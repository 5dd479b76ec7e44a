package io.coordination.jdbc.internal.dialect;

import java.io.File;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the options of an R2DBC connection for the JDBC driver. Each option is translated, ignored because it is
 * known not to affect locks, or rejected. Locks therefore never connect with weaker TLS than the application, or to a
 * different schema.
 */
public final class R2dbcUrl {

    /** Options that only tune the pool or the R2DBC driver. */
    private static final Set<String> IGNORED_OPTIONS = Set.of("""
            acquireRetry backgroundEvictionInterval initialSize maxAcquireTime maxCreateConnectionTime maxIdleTime maxLifeTime
            maxSize maxValidationTime minIdle poolName registerJmx validationDepth validationQuery
            connectTimeout lockWaitTimeout statementTimeout socketTimeout loopResources tcpAbortiveClose tcpKeepAlive tcpNoDelay
            applicationName autodetectExtensions compatibilityMode errorResponseLogLevel extensions fetchSize forceBinary
            maxMessageSize noticeLogLevel preferAttachedBuffers preparedStatementCacheQueries timeZone
            allowMultiQueries allowPipelining autocommit collation connectionAttributes isolationLevel maxAllowedPacket
            prepareCacheSize timezone tinyInt1isBit useServerPrepStmts
            allowLoadLocalInfileInPath compressionAlgorithms connectionTimeZone forceConnectionTimeZoneToSession localInfileBufferSize
            metrics preserveInstants queryCacheSize serverZoneId useServerPrepareStatement zeroDate zstdCompressionLevel
            """.split("\\s+"));

    private static final Map<String, String> POSTGRES_MODES = Map.of(
            "disable", "disable",
            "allow", "allow",
            "prefer", "prefer",
            "require", "require",
            "verify-ca", "verify-ca",
            "verify-full", "verify-full");

    private static final Map<String, String> MARIADB_MODES = Map.of(
            "disable", "disable",
            "disabled", "disable",
            "trust", "trust",
            "required", "trust",
            "verify-ca", "verify-ca",
            "verify-full", "verify-full",
            "verify-identity", "verify-full");

    private static final Map<String, String> MYSQL_MODES = Map.of(
            "disabled", "DISABLED",
            "preferred", "PREFERRED",
            "required", "REQUIRED",
            "verify-ca", "VERIFY_CA",
            "verify-identity", "VERIFY_IDENTITY");

    /** The options that have not been translated yet. */
    private final Map<String, Object> remaining;

    private final Map<String, String> properties = new HashMap<>();

    private R2dbcUrl(Map<String, Object> options) {
        remaining = new TreeMap<>(options);
        remaining.keySet().removeAll(IGNORED_OPTIONS);
        // Spring Boot leaves the protocol empty when it removes "pool" from the URL
        remaining.remove("protocol", "");
    }

    public static JdbcAddress translate(Map<String, Object> options) {
        return new R2dbcUrl(options).toJdbcAddress();
    }

    public static RuntimeException createTranslationError(String reason) {
        return JdbcAddress.configurationError("Locks use JDBC alongside R2DBC, but the JDBC URL cannot be derived: "
                + reason + ". Set spring.datasource.url, spring.datasource.username and spring.datasource.password for"
                + " the same database, including its schema and TLS options."
                + " Spring Boot does not create a DataSource bean from them.");
    }

    private JdbcAddress toJdbcAddress() {
        String driver = String.valueOf(takeOption("driver"));
        String user = takeOption("user");
        String password = takeOption("password");
        String url = switch (driver) {
            case "postgresql", "postgres" -> buildPostgresUrl();
            case "mariadb" -> buildMariaDbUrl();
            case "mysql" -> buildMySqlUrl();
            case "h2" -> buildH2Url();
            default -> throw createTranslationError("the R2DBC driver \"" + driver + "\" is unknown");
        };
        if (!remaining.isEmpty()) {
            throw createTranslationError(
                    "these R2DBC options cannot be translated: " + String.join(", ", remaining.keySet()));
        }
        return new JdbcAddress(url, properties, user, password, null);
    }

    private String buildPostgresUrl() {
        translateSslMode("sslmode", POSTGRES_MODES, "verify-full");
        copyOption("currentSchema", "currentSchema");
        copyOption("schema", "currentSchema");
        copyOption("channel_binding", "channelBinding");
        copyOption("channelBinding", "channelBinding");
        properties.computeIfPresent("channelBinding", (name, value) -> value.toLowerCase(Locale.ROOT));
        // R2DBC also searches the class path for the certificate, but JDBC does not
        if (remaining.get("sslRootCert") instanceof String path && new File(path).isFile()) {
            copyOption("sslRootCert", "sslrootcert");
        } else if (properties.getOrDefault("sslmode", "").startsWith("verify")) {
            // R2DBC uses the JVM's trust store, whereas JDBC would read ~/.postgresql/root.crt
            properties.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
        }
        Object settings = remaining.remove("options");
        if (settings != null) {
            properties.put("options", convertServerSettings(settings));
        }
        return "jdbc:postgresql://" + takeHostAndPort() + "/"
                + URLEncoder.encode(takeDatabase(), StandardCharsets.UTF_8);
    }

    /** Converts the R2DBC format, a map or "a=1;b=2", to the server format "-c a=1 -c b=2". */
    private static String convertServerSettings(Object settings) {
        Stream<String> entries = settings instanceof Map<?, ?> map
                ? map.entrySet().stream().map(setting -> setting.getKey() + "=" + setting.getValue())
                : Arrays.stream(settings.toString().split(";"));
        return entries.filter(setting -> !setting.isBlank())
                .map(setting -> "-c " + setting.strip().replaceAll("[\\\\\\s]", "\\\\$0"))
                .collect(Collectors.joining(" "));
    }

    private String buildMariaDbUrl() {
        translateSslMode("sslMode", MARIADB_MODES, "verify-full");
        copyOption("serverSslCert", "serverSslCert");
        copyOption("tlsProtocol", "enabledSslProtocols");
        return buildMySqlStyleUrl("jdbc:mariadb://");
    }

    private String buildMySqlUrl() {
        translateSslMode("sslMode", MYSQL_MODES, "VERIFY_IDENTITY");
        copyOption("tlsVersion", "tlsVersions");
        copyOption("serverRSAPublicKeyFile", "serverRSAPublicKeyFile");
        return buildMySqlStyleUrl("jdbc:mysql://");
    }

    private String buildMySqlStyleUrl(String prefix) {
        Stream.of("allowPublicKeyRetrieval", "createDatabaseIfNotExist", "sessionVariables")
                .forEach(name -> copyOption(name, name));
        return prefix + takeHostAndPort() + "/" + takeDatabase();
    }

    private String buildH2Url() {
        String protocol = takeOption("protocol");
        if (!"mem".equals(protocol) && !"file".equals(protocol)) {
            throw createTranslationError("the H2 database is neither in memory nor in a file");
        }
        String options = Objects.requireNonNullElse(takeOption("options"), "");
        if ("mem".equals(protocol) && !options.toUpperCase(Locale.ROOT).contains("DB_CLOSE_DELAY")) {
            // Otherwise H2 would drop the tables when the connection that created them closes
            properties.put("DB_CLOSE_DELAY", "-1");
        }
        return "jdbc:h2:" + protocol + ":" + takeDatabase() + (options.isEmpty() ? "" : ";" + options);
    }

    /**
     * Translates the SSL mode into the given JDBC property.
     *
     * @param modes maps R2DBC modes to the modes of the JDBC driver
     * @param secureMode the mode for an r2dbcs URL that does not specify one
     */
    private void translateSslMode(String property, Map<String, String> modes, String secureMode) {
        if (Boolean.parseBoolean(takeOption("ssl"))) {
            properties.put(property, secureMode);
        }
        for (String option : new String[] {"sslmode", "sslMode"}) {
            String mode = modes.get(String.valueOf(remaining.get(option))
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-'));
            if (mode != null) {
                remaining.remove(option);
                properties.put(property, mode);
            }
        }
    }

    private String takeHostAndPort() {
        String host = takeOption("host");
        if (host == null) {
            throw createTranslationError("the R2DBC URL has no host");
        }
        String port = takeOption("port");
        boolean isBareIpv6 = !host.startsWith("[") && !host.contains(",") && host.contains(":");
        return (isBareIpv6 ? "[" + host + "]" : host) + (port == null ? "" : ":" + port);
    }

    private String takeDatabase() {
        return Objects.requireNonNullElse(takeOption("database"), "");
    }

    private void copyOption(String option, String property) {
        String value = takeOption(option);
        if (value != null) {
            properties.put(property, value);
        }
    }

    /**
     * Removes and returns an option. Returns null if the option is missing or is not a plain value, such as a password
     * supplier, in which case it is not removed.
     */
    private @Nullable String takeOption(String option) {
        Object value = remaining.get(option);
        boolean isPlain = value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Enum<?>;
        return isPlain ? String.valueOf(remaining.remove(option)) : null;
    }
}
