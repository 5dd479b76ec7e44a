package io.coordination.linkage;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.util.ClassUtils;

/**
 * The product is compiled against Spring Boot 4, so the compiler accepts types and members that Spring Boot 3.5 lacks.
 * This test finds them.
 */
class LinkageTests {

    private static final JavaClasses PRODUCT_CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.coordination");

    /**
     * Each line names one of our classes, followed by the type or member that it uses. Add a line only if that code
     * never runs on Spring Boot 3.5.
     */
    private static final String GUARDED_USAGES = """
            CoordinationHealthAutoConfiguration org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator
            CoordinationHealthAutoConfiguration org.springframework.boot.health.contributor.HealthIndicator
            CoordinationHealthIndicator org.springframework.boot.health.contributor.AbstractHealthIndicator
            CoordinationHealthIndicator org.springframework.boot.health.contributor.Health$Builder
            CoordinationLockRegistry org.springframework.integration.support.locks.DistributedLock
            HibernateCompatibility org.hibernate.Filter.getParameterValue
            HibernateCompatibility org.hibernate.engine.spi.SessionImplementor.findMultiple
            HibernateCompatibility org.hibernate.type.descriptor.jdbc.JdbcType.isJson
            HikariSettingsReader com.zaxxer.hikari.HikariConfig.getCredentialsProvider
            HikariSettingsReader com.zaxxer.hikari.HikariCredentialsProvider
            SideBySideRegistry org.springframework.integration.support.locks.DistributedLock
            SideBySideRegistry org.springframework.integration.support.locks.RenewableLockRegistry.renewLock
            """;

    @Test
    void oldestSpringBootProvidesEverythingUsed() {
        List<String> missing = PRODUCT_CLASSES.stream()
                .flatMap(type -> Stream.concat(findMissingTypes(type), findMissingMembers(type))
                        // Other system tests run applications without Jackson 3
                        .filter(name -> !name.startsWith("tools.jackson."))
                        // Only the compiler reads this annotation
                        .filter(name -> !name.endsWith(".ConfigurationPropertiesSource"))
                        .map(name -> outermostName(type) + " " + name))
                .distinct()
                .sorted()
                .toList();

        assertThat(SpringBootVersion.getVersion()).isEqualTo("3.5.0");
        assertThat(missing)
                .containsExactlyInAnyOrderElementsOf(GUARDED_USAGES.lines().toList());
    }

    /**
     * Spring Boot 3.5 responds with 400 if a request omits a parameter that is annotated only with JSpecify's
     * {@code Nullable}.
     */
    @Test
    void nullableEndpointParametersAreOptional() {
        assertThat(PRODUCT_CLASSES.stream()
                        .filter(type -> type.isMetaAnnotatedWith(Endpoint.class))
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> Stream.of(ReadOperation.class, WriteOperation.class, DeleteOperation.class)
                                .anyMatch(method::isAnnotatedWith))
                        .flatMap(method -> Stream.of(method.reflect().getParameters()))
                        .filter(parameter -> parameter.getAnnotatedType().isAnnotationPresent(Nullable.class)))
                .isNotEmpty()
                .allMatch(parameter -> parameter.isAnnotationPresent(org.springframework.lang.Nullable.class));
    }

    private static Stream<String> findMissingTypes(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                .map(Dependency::getTargetClass)
                .map(JavaClass::getBaseComponentType)
                .filter(used -> !isOnClassPath(used))
                .map(JavaClass::getName);
    }

    private static Stream<String> findMissingMembers(JavaClass type) {
        return type.getAccessesFromSelf().stream()
                .map(JavaAccess::getTarget)
                .filter(member -> isLibraryType(member.getOwner())
                        && member.resolveMember().isEmpty()
                        // The compiler names an interface as the owner of these methods of Object
                        && !member.getName().matches("getClass|equals|hashCode|toString"))
                .map(member -> member.getOwner().getName() + "." + member.getName());
    }

    private static boolean isLibraryType(JavaClass type) {
        return !type.isArray() && !type.getName().matches("(java|io\\.coordination)\\..*") && isOnClassPath(type);
    }

    private static boolean isOnClassPath(JavaClass type) {
        return type.isPrimitive()
                || ClassLoader.getSystemResource(ClassUtils.convertClassNameToResourcePath(type.getName()) + ".class")
                        != null;
    }

    private static String outermostName(JavaClass type) {
        return type.getName().replaceAll("^.*\\.|\\$.*", "");
    }
}
