package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.coordination.spring.actuate.ConnectionRow;
import io.coordination.spring.actuate.CoordinationReport;
import io.coordination.spring.actuate.ElectionRow;
import io.coordination.spring.actuate.MessagesReport;
import io.coordination.spring.actuate.OperationsReport;
import io.coordination.spring.actuate.PeerReport;
import io.coordination.spring.actuate.StateRow;
import io.coordination.spring.autoconfigure.internal.startup.CoordinationFailureAnalyzer;
import io.coordination.spring.autoconfigure.internal.startup.StarterHints;
import io.coordination.spring.internal.properties.ProcessedSettings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.ReflectionHintsPredicates;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.javapoet.ClassName;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Verifies that an AOT-processed application runs from the generated code, and that the hints for a native image are
 * registered.
 */
@Tag("system")
class AheadOfTimeTests {

    private static final ReflectionHintsPredicates REFLECTION = RuntimeHintsPredicates.reflection();
    private static final String REQUIRED_JARS = "spring-(core|jcl|beans|context|aop|expression|messaging)"
            + "|spring-boot(-autoconfigure)?|micrometer-(observation|commons)|commons-logging|slf4j-api|logback-.*"
            + "|jspecify|jakarta.annotation-api|coordination-core|tls-channel";
    private static final String JDBC_JARS =
            "spring-(tx|jdbc)|spring-boot-(jdbc|sql|transaction|persistence)|HikariCP|h2";

    private static final RuntimeHints hints = new RuntimeHints();

    /** Without the hints for the beans of this application, which other applications may lack. */
    private static final RuntimeHints starterHints = new RuntimeHints();

    @TempDir
    static Path generatedDirectory;

    @BeforeAll
    static void generateAotCode() {
        var context = new DefaultGenerationContext(
                new NameGenerator(ClassName.get(TicketOffice.class)),
                new FileSystemGeneratedFiles(kind -> generatedDirectory),
                hints);
        new ApplicationContextAotGenerator().processAheadOfTime(unrefreshedContext(), context);
        context.writeGeneratedContent();
        new StarterHints().registerHints(starterHints, AheadOfTimeTests.class.getClassLoader());
    }

    @Test
    void applicationRunsFromGeneratedCode() throws Exception {
        List<Path> classPath = new ArrayList<>(IsolatedClassPath.testClassPath());
        classPath.add(generatedDirectory);
        compile(generatedDirectory, classPath);
        assertThat(IsolatedClassPath.call(classPath, TicketOffice.class, "useGenerated"))
                .containsExactly(
                        "reserved A12",
                        "refunded 12",
                        "no money for 12",
                        "sold 12",
                        "1 lease in jdbc",
                        "UP",
                        "[coordination.side-by-side is true, but ahead-of-time processing chose the beans while it was not set."
                                + " The change does not take effect. " + ProcessedSettings.REMEDY + "]",
                        "cached [1, 1, 2]");
    }

    @ParameterizedTest
    @ValueSource(strings = {REQUIRED_JARS, REQUIRED_JARS + "|" + JDBC_JARS})
    void applicationWithoutOptionalLibrariesRunsFromGeneratedCode(String jars, @TempDir Path folder) throws Exception {
        List<Path> classPath = new ArrayList<>(IsolatedClassPath.testClassPath());
        classPath.removeIf(entry ->
                Files.isRegularFile(entry) && !entry.getFileName().toString().matches("(" + jars + ")-\\d.*"));

        IsolatedClassPath.call(classPath, SmallApplication.class, "processAheadOfTime", folder.toString());
        classPath.addAll(List.of(folder, folder.resolve("classes"), folder.resolve("resources")));
        compile(folder, classPath);

        assertThat(IsolatedClassPath.call(classPath, SmallApplication.class, "generatedBeans"))
                .contains("coordinationLockRuntime");
        if (jars.equals(REQUIRED_JARS)) {
            assertThat(IsolatedClassPath.call(classPath, SmallApplication.class, "coordinatedCachesInNativeImage"))
                    .containsExactlyInAnyOrder(
                            "managerByInterface",
                            "managerByClass",
                            "managerBySuperclass",
                            "managerByFactory",
                            "cacheByInterface");
        }
    }

    @Test
    void propertiesHaveReflectionHints() {
        assertThat(recordTypes(
                        CoordinationProperties.class,
                        OperationProperties.class,
                        MessageProperties.class,
                        ElectionProperties.class,
                        CoordinationCacheProperties.class))
                .allSatisfy(record -> assertThat(
                                REFLECTION.onConstructorInvocation(BeanUtils.getResolvableConstructor(record)))
                        .accepts(hints))
                .flatExtracting(record -> List.of(record.getDeclaredFields()))
                .allSatisfy(field -> assertThat(REFLECTION.onFieldAccess(field)).accepts(hints));
    }

    @Test
    void endpointResponsesHaveReflectionHints() {
        assertThat(recordTypes(
                        CoordinationReport.class,
                        PeerReport.class,
                        OperationsReport.class,
                        MessagesReport.class,
                        ElectionRow.class,
                        StateRow.class,
                        ConnectionRow.class))
                .flatExtracting(record -> List.of(record.getRecordComponents()))
                .allSatisfy(component -> assertThat(REFLECTION.onMethodInvocation(component.getAccessor()))
                        .accepts(hints));
    }

    @Test
    void scriptsHaveResourceHints() throws IOException {
        Path resources = Path.of("src/main/resources");
        try (Stream<Path> scripts = Files.walk(resources.resolve("io")).filter(Files::isRegularFile)) {
            assertThat(scripts.map(resources::relativize).map(Path::toString))
                    .isNotEmpty()
                    .allSatisfy(
                            name -> assertThat(RuntimeHintsPredicates.resource().forResource(name))
                                    .accepts(hints));
        }
    }

    @Test
    void classesThatAreFoundByNameHaveReflectionHints() throws IOException {
        Pattern lookup = Pattern.compile("ClassUtils\\.(isPresent|forName|resolveClassName)\\(|Class\\.forName\\(");
        Pattern className = Pattern.compile("\"((?:[a-z]\\w*\\.)+[A-Z][\\w$]*)\"");
        List<String> names = new ArrayList<>();
        for (String folder : List.of("src/main/java", "../coordination-core/src/main/java")) {
            try (Stream<Path> files = Files.walk(Path.of(folder)).filter(Files::isRegularFile)) {
                for (Path file : files.toList()) {
                    String source = Files.readString(file);
                    if (lookup.matcher(source).find()) {
                        className.matcher(source).results().forEach(match -> names.add(match.group(1)));
                    }
                }
            }
        }
        // These are never loaded by name, except Mockito, which does not work in a native image
        names.removeIf(name ->
                name.matches(".*\\.(ExecutableValidator|Flow|Flux|Mockito|Shutdown|Transactional|Unit|Wrapped)"));
        assertThat(names)
                .filteredOn(name -> ClassUtils.isPresent(name, null))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(REFLECTION.onType(TypeReference.of(name)))
                        .as(name)
                        .accepts(starterHints));
    }

    @ParameterizedTest
    @CsvSource({
        "java.lang.Runnable, run",
        "org.springframework.cache.interceptor.SimpleKey, equals",
        "org.springframework.orm.jpa.JpaTransactionManager, createEntityManagerForTransaction",
        "org.springframework.orm.jpa.JpaTransactionManager, getDataSource",
        "org.springframework.orm.jpa.JpaDialect, beginTransaction",
        "org.springframework.jdbc.support.SQLExceptionTranslator, translate",
        "org.springframework.jdbc.datasource.DataSourceTransactionManager, getDataSource",
        "org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory, getConnection",
        "com.zaxxer.hikari.HikariDataSource, getHikariPoolMXBean",
        "com.zaxxer.hikari.pool.HikariPool, getThreadsAwaitingConnection",
        "org.apache.tomcat.jdbc.pool.PoolProperties, getDbProperties",
        "org.postgresql.jdbc.PgConnection, getTransactionState",
        "org.mariadb.jdbc.client.context.BaseContext, getServerStatus"
    })
    void methodsThatAreFoundByNameHaveReflectionHints(Class<?> type, String name) {
        var method = ReflectionUtils.findMethod(type, name, (Class<?>[]) null);
        assertThat(REFLECTION.onMethodInvocation(method)).accepts(starterHints);
    }

    @Test
    void cacheManagerInterfaceHasProxyHint() {
        assertThat(RuntimeHintsPredicates.proxies()
                        .forInterfaces(AopProxyUtils.completeJdkProxyInterfaces(CacheManager.class)))
                .accepts(starterHints);
    }

    @Test
    void failureAnalyzerHasReflectionHints() {
        assertThat(REFLECTION
                        .onType(CoordinationFailureAnalyzer.class)
                        .withMemberCategory(MemberCategory.INVOKE_DECLARED_CONSTRUCTORS))
                .accepts(hints);
    }

    /** Returns the application context after its bean definitions are loaded but before any bean is created. */
    private static GenericApplicationContext unrefreshedContext() {
        SpringApplicationRunListener abandoningListener = new SpringApplicationRunListener() {
            @Override
            public void contextLoaded(ConfigurableApplicationContext context) {
                throw new AbandonedRunException(context);
            }
        };
        AbandonedRunException abandoned = catchThrowableOfType(
                AbandonedRunException.class,
                () -> SpringApplication.withHook(application -> abandoningListener, (Runnable) TicketOffice::start));
        return (GenericApplicationContext) abandoned.getApplicationContext();
    }

    private static void compile(Path folder, List<Path> classPath) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", folder.toString(), "-cp"));
        arguments.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        try (Stream<Path> files = Files.walk(folder)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    private static List<Class<?>> recordTypes(Class<?>... types) {
        return Stream.of(types)
                .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getDeclaredClasses())))
                .filter(Class::isRecord)
                .toList();
    }
}
