package io.coordination.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

/** Creates applications that are configured with a YAML file and environment variables. */
final class ConfiguredApplications {

    private ConfiguredApplications() {}

    /**
     * Creates a context runner with the given configuration, above a local store.
     *
     * @param variables the environment variables, each in the form {@code NAME=value}
     */
    static ApplicationContextRunner application(String yaml, String... variables) {
        Map<String, Object> base = Map.of("coordination.store", "local");
        return configuredOnlyBy(yaml, variables)
                .withInitializer(context ->
                        context.getEnvironment().getPropertySources().addLast(new MapPropertySource("base", base)));
    }

    /** Creates a context runner that has no other properties. */
    static ApplicationContextRunner configuredOnlyBy(String yaml, String... variables) {
        Map<String, Object> environment = new LinkedHashMap<>();
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        CoordinationAutoConfiguration.class, AnnotatedMethodsAutoConfiguration.class))
                .withInitializer(context -> {
                    MutablePropertySources sources = context.getEnvironment().getPropertySources();
                    sources.remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
                    sources.replace(name, new SystemEnvironmentPropertySource(name, environment));
                    try {
                        new YamlPropertySourceLoader()
                                .load("application.yml", new ByteArrayResource(yaml.getBytes(UTF_8)))
                                .forEach(sources::addLast);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    static CoordinationProperties boundProperties(ApplicationContextRunner application) {
        CoordinationProperties[] boundProperties = new CoordinationProperties[1];
        application.run(startedContext -> boundProperties[0] = startedContext.getBean(CoordinationProperties.class));
        return boundProperties[0];
    }

    /** Returns the message with which the application fails to start. */
    static String startupFailure(ApplicationContextRunner application) {
        StringBuilder message = new StringBuilder();
        application.run(startedContext -> {
            assertThat(startedContext).hasFailed();
            message.append(NestedExceptionUtils.getMostSpecificCause(startedContext.getStartupFailure())
                    .getMessage());
        });
        return message.toString();
    }
}
