package io.coordination.jdbc;

import io.coordination.support.server.Databases;
import io.coordination.support.server.ServerProgram;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Supplies the stores for a parameterized test. {@code mvn verify} runs the test on the embedded servers, which do not
 * include MySQL. The system tests run it again on the {@linkplain ServerProgram installed servers}, which do not
 * include H2 and MariaDB. The tests of Spring start applications, so their {@link Databases} may be reduced.
 */
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(StoreSource.Provider.class)
@Tag("servers")
public @interface StoreSource {

    /** The store names. Each may be followed by further arguments, separated by a comma and a space. */
    String[] value() default {"H2", "POSTGRESQL", "MARIADB", "MYSQL"};

    /** The stores that the system tests leave out, because their installed version cannot fail this test differently. */
    String[] embeddedOnly() default {};

    final class Provider extends AnnotationBasedArgumentsProvider<StoreSource> {

        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, StoreSource source) {
            List<String> excluded = ServerProgram.isEnabled()
                    ? Stream.concat(Stream.of("H2", "MARIADB"), Stream.of(source.embeddedOnly()))
                            .toList()
                    : List.of("MYSQL");
            boolean startsApplications =
                    context.getRequiredTestClass().getName().startsWith("io.coordination.spring.");
            boolean isReduced = startsApplications
                    && Databases.areReduced()
                    && Stream.of(source.value()).anyMatch(row -> row.startsWith("POSTGRESQL"));
            return Stream.of(source.value())
                    .map(row -> row.split(", "))
                    .filter(row -> !excluded.contains(row[0]))
                    .filter(row -> !isReduced || !List.of("H2", "MARIADB").contains(row[0]))
                    .map(row -> Arguments.of((Object[]) row));
        }
    }
}
