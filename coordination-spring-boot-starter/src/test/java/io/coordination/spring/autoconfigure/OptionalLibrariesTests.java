package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts complete applications, each on its own classpath that lacks the jars of some libraries. For every ordered pair
 * of Actuator, Micrometer, JDBC, web, Reactor and Jackson, some application lacks the first library and has the second.
 * Each is also processed ahead of time, which inspects more members of the beans than a startup does.
 */
@Tag("integration")
class OptionalLibrariesTests {

    private static final List<String> ACTUATOR = List.of("spring-boot-actuator", "spring-boot-health");
    private static final List<String> MICROMETER =
            List.of("micrometer-core", "micrometer-jakarta9", "spring-boot-micrometer");
    private static final List<String> OBSERVATION = List.of("micrometer-observation", "micrometer-commons");
    private static final List<String> JDBC = List.of(
            "spring-jdbc",
            "spring-boot-jdbc",
            "spring-boot-sql",
            "spring-boot-r2dbc",
            "spring-r2dbc",
            "r2dbc-spi",
            "spring-tx",
            // It requires spring-tx
            "spring-data-redis",
            "spring-boot-transaction",
            "HikariCP",
            "h2-",
            "postgresql-");
    private static final List<String> WEB = List.of(
            "spring-web",
            "spring-boot-web",
            "spring-boot-tomcat",
            "spring-boot-servlet",
            "spring-boot-http",
            "tomcat-embed-core",
            "tomcat-embed-websocket");
    private static final List<String> REACTOR = List.of("reactor-", "reactive-streams");
    private static final List<String> JACKSON = List.of("jackson-", "spring-boot-jackson");
    private static final List<String> CONTEXT_PROPAGATION = List.of("context-propagation");
    private static final List<String> VALIDATION =
            List.of("jakarta.validation", "hibernate-validator", "spring-boot-validation");
    private static final List<String> CACHES = List.of("spring-context-support", "caffeine-", "jcache-", "cache-api");
    private static final List<String> ADAPTERS = List.of("shedlock-", "spring-integration-");

    @TempDir
    Path generated;

    @Test
    @Tag("system")
    void startsWithoutActuatorMicrometerJdbcAndValidation() throws Exception {
        assertThat(runWithoutLibraries(List.of(ACTUATOR, MICROMETER, JDBC, VALIDATION)))
                .contains("coordinationObservedOperations", "coordinationPropagatedContext")
                .doesNotContain("coordinationEndpoint", "coordinationLockMeters", "coordinationJdbcFencingGuard");
    }

    @Test
    @Tag("system")
    void startsWithoutActuatorWebJacksonAndContextPropagation() throws Exception {
        assertThat(runWithoutLibraries(List.of(ACTUATOR, WEB, JACKSON, CONTEXT_PROPAGATION)))
                .contains(
                        "coordinationLockMeters",
                        "coordinationMessageMeters",
                        "coordinationObservedOperations",
                        "coordinationPayloadCodec",
                        "coordinationJdbcInbox")
                .doesNotContain(
                        "coordinationHealthIndicator",
                        "coordinationEndpoint",
                        "coordinationLockHistory",
                        "coordinationPropagatedContext");
    }

    @Test
    @Tag("system")
    void startsWithoutMicrometerWebReactorAndAdapterLibraries() throws Exception {
        assertThat(runWithoutLibraries(List.of(MICROMETER, WEB, REACTOR, ADAPTERS)))
                .contains(
                        "coordinationEndpoint",
                        "coordinationHealthIndicator",
                        "coordinationMessagesView",
                        "coordinationJdbcFencingGuard")
                .doesNotContain("coordinationLockMeters");
    }

    @Test
    @Tag("system")
    void startsWithoutJdbcJacksonReactorAndRelatedLibraries() throws Exception {
        assertThat(runWithoutLibraries(List.of(JDBC, VALIDATION, JACKSON, CONTEXT_PROPAGATION, REACTOR, ADAPTERS)))
                .contains("coordinationEndpoint", "coordinationLockMeters")
                .doesNotContain(
                        "coordinationJdbcFencingGuard",
                        "coordinationFenceTableInitializer",
                        "coordinationJdbcInbox",
                        "coordinationInboxTableInitializer");
    }

    @Test
    void startsWithoutAnyOptionalLibrary() throws Exception {
        assertThat(runWithoutLibraries(List.of(
                        ACTUATOR,
                        MICROMETER,
                        OBSERVATION,
                        JDBC,
                        WEB,
                        REACTOR,
                        JACKSON,
                        CONTEXT_PROPAGATION,
                        VALIDATION,
                        CACHES,
                        ADAPTERS)))
                .contains(
                        "coordinationLockRuntime",
                        "coordinationOperationRuntime",
                        "coordinationOperationLogKeys",
                        "coordinationMessageRuntime")
                .doesNotContain("coordinationObservedOperations");
    }

    /** Returns the bean names after the application has acquired a lock, run an operation and handled a message. */
    private List<String> runWithoutLibraries(List<List<String>> libraries) throws Exception {
        List<Path> classPath = new ArrayList<>(IsolatedClassPath.testClassPath());
        libraries.stream()
                .flatMap(List::stream)
                .forEach(jar -> assertThat(classPath.removeIf(
                                entry -> entry.getFileName().toString().startsWith(jar)))
                        .as("a jar name starts with %s", jar)
                        .isTrue());
        IsolatedClassPath.call(classPath, SmallApplication.class, "processAheadOfTime", generated.toString());
        return IsolatedClassPath.call(classPath, SmallApplication.class, "beans");
    }
}
