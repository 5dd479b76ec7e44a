package io.coordination.compatibility.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Starts an application on any {@link Build}. It has all auto-configurations of the starter, but only those of Spring
 * Boot that the tests need, because the others would take most of the start time.
 */
final class Application {

    private static final List<Class<?>> SPRING_BOOT = List.of(
            AopAutoConfiguration.class,
            DataSourceTransactionManagerAutoConfiguration.class,
            JacksonAutoConfiguration.class,
            TaskSchedulingAutoConfiguration.class,
            TransactionAutoConfiguration.class);

    /** The line that the README of release 0.7 asks for, and that applications keep during their update. */
    static final String DEFAULTS_OF_07 = "--coordination.defaults=v2";

    private Application() {}

    /**
     * Starts an application that has no links and creates no tables.
     *
     * @param beans beans by name, among them the result of {@link Store#connections()}
     */
    static ConfigurableApplicationContext start(
            List<Class<?>> sources, Map<String, Object> beans, String... arguments) {
        List<Class<?>> classes = new ArrayList<>(sources);
        classes.addAll(List.of(Configurations.getClasses(autoConfigurations())));
        return new SpringApplicationBuilder(classes.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .logStartupInfo(false)
                .initializers(context -> beans.forEach(context.getBeanFactory()::registerSingleton))
                .properties(
                        "spring.main.banner-mode=off",
                        "coordination.jdbc.initialize-schema=never",
                        "coordination.peers.enabled=false")
                .run(arguments);
    }

    /**
     * Starts an application of release 0.4 or later on the store of a sample.
     *
     * @param name a name that no other sample uses, because the samples share their store
     */
    static ConfigurableApplicationContext start(
            Product product, String name, List<Class<?>> sources, String... arguments) {
        Stream<String> common = Stream.of(
                "--spring.application.name=" + name,
                DEFAULTS_OF_07,
                "--coordination.node-id=box-a",
                "--coordination.store=" + (product.connections() instanceof DataSource ? "jdbc" : "redis"));
        return start(
                sources,
                Map.of("connections", connectionsFor(product)),
                Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
    }

    /** An application stops its Redis connection factory when it closes, so it gets one of its own. */
    private static Object connectionsFor(Product product) {
        if (product.connections() instanceof LettuceConnectionFactory shared) {
            LettuceConnectionFactory own = new LettuceConnectionFactory(shared.getStandaloneConfiguration());
            own.start();
            return own;
        }
        return product.connections();
    }

    private static AutoConfigurations autoConfigurations() {
        ClassLoader build = Application.class.getClassLoader();
        Stream<Class<?>> starter = ImportCandidates.load(AutoConfiguration.class, build).getCandidates().stream()
                .filter(name -> name.startsWith("io.coordination."))
                // Only an import filter keeps this one out of an ordinary application
                .filter(name -> !name.endsWith(".DisabledStarterAutoConfiguration"))
                .map(name -> ClassUtils.resolveClassName(name, build));
        return AutoConfigurations.of(
                Stream.concat(SPRING_BOOT.stream(), starter).toArray(Class<?>[]::new));
    }
}
