package io.coordination.process;

import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.schema.TableUpgrade;
import java.io.File;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * One version of the starter that instances can run.
 *
 * @param classPath the classpath of the instances
 * @param scripts the location of its SQL scripts
 * @param arguments the arguments for the instances
 */
record Product(String name, String classPath, String scripts, List<String> arguments) {

    private static final String SCRIPTS = "io/coordination/jdbc/";

    /** Returns the version that this process runs. */
    static Product today(List<String> arguments) {
        return new Product("today", System.getProperty("java.class.path"), "classpath:" + SCRIPTS, arguments);
    }

    /** Returns a released version, with the libraries of this process. */
    static Product released(Path jars) {
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*/coordination-(core|spring-boot-starter)/target/.*"))
                .collect(Collectors.joining(File.pathSeparator));
        Path starter = jars.resolve("coordination-spring-boot-starter.jar").toAbsolutePath();
        return new Product(
                String.valueOf(jars.getFileName()),
                jars + "/*" + File.pathSeparator + libraries,
                "jar:" + starter.toUri() + "!/" + SCRIPTS,
                List.of("--process.product=" + jars.getFileName()));
    }

    void createTables(String url) {
        ResourceDatabasePopulator populator = new ResourceDatabasePopulator();
        // MariaDB executes some statements that look like comments
        populator.setBlockCommentStartDelimiter("/*-");
        for (String script : List.of("schema.sql", "lock.sql", "inbox.sql", "state.sql")) {
            populator.addScript(new DefaultResourceLoader().getResource(scripts + script));
        }
        DataSource database = new DriverManagerDataSource(url);
        populator.execute(database);
        try (Connection connection = database.getConnection()) {
            new TableUpgrade(
                            TableChange.ALL.stream()
                                    .filter(change -> change.table().equals(Feature.FENCE.defaultName))
                                    .toList(),
                            new TableSet(Feature.FENCE, Feature.FENCE.defaultName))
                    .run(connection);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
