package io.coordination.spring.internal.properties;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.format.support.FormattingConversionService;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

/**
 * Binds the properties under {@code coordination} and reports all invalid ones together, whereas Spring Boot stops at
 * the first property that it cannot convert. Other properties pass through unchanged.
 */
public record StrictBindHandlerAdvisor(ConfigurableEnvironment environment, ListableBeanFactory beans)
        implements ConfigurationPropertiesBindHandlerAdvisor {

    @Override
    public BindHandler apply(BindHandler parent) {
        return new RedirectingBindHandler(parent);
    }

    /**
     * A handler cannot change the sources of its binder, so this handler makes Spring Boot's binder skip the
     * coordination properties and returns the result of a second binder.
     */
    private final class RedirectingBindHandler extends AbstractBindHandler {

        private final BindHandler parent;
        private boolean isCoordinationTarget;
        private @Nullable Object boundProperties;

        RedirectingBindHandler(BindHandler parent) {
            super(parent);
            this.parent = parent;
        }

        @Override
        public <T> @Nullable Bindable<T> onStart(
                ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
            isCoordinationTarget =
                    context.getDepth() == 0 && target.getType().resolve() == CoordinationProperties.class;
            if (!isCoordinationTarget) {
                return super.onStart(name, target, context);
            }
            boundProperties = bind(target, context.getSources(), parent);
            // With null, Spring Boot would create all the default properties once more, only to discard them
            @SuppressWarnings("unchecked")
            Bindable<T> nothing = (Bindable<T>) Bindable.of(Object.class);
            return nothing;
        }

        @Override
        public @Nullable Object onSuccess(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
            return boundProperties != null ? boundProperties : super.onSuccess(name, target, context, result);
        }

        @Override
        public Object onCreate(ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
            return boundProperties != null ? boundProperties : super.onCreate(name, target, context, result);
        }

        @Override
        public @Nullable Object onFailure(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
                throws Exception {
            if (isCoordinationTarget) {
                throw error;
            }
            return super.onFailure(name, target, context, error);
        }

        @Override
        public void onFinish(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, @Nullable Object result)
                throws Exception {
            if (!isCoordinationTarget) {
                super.onFinish(name, target, context, result);
            }
        }
    }

    private Object bind(Bindable<?> target, Iterable<ConfigurationPropertySource> sources, BindHandler parent) {
        EnvironmentVariables variables = new EnvironmentVariables(sources);
        Map<ConfigurationPropertyName, String> problems = new LinkedHashMap<>(variables.problems);
        PlaceholdersResolver placeholdersResolver = placeholdersResolver(sources);
        FormattingConversionService applicationConverters = new FormattingConversionService();
        ApplicationConversionService.addBeans(applicationConverters, beans, ConfigurationPropertiesBinding.VALUE);
        BindHandler handler = new PropertyReader(
                new ValidationBindHandler(parent, new ProblemReporter(problems)),
                problems,
                placeholdersResolver,
                beans);
        return new Binder(
                        variables.sources(),
                        placeholdersResolver,
                        List.of(applicationConverters, ApplicationConversionService.getSharedInstance()),
                        null,
                        null,
                        null)
                .bindOrCreate(PropertyNames.ROOT, target, handler);
    }

    /**
     * Creates a resolver that also covers the binder's sources, because a {@code PropertySourcesPlaceholderConfigurer}
     * may have sources that the environment lacks.
     */
    private PlaceholdersResolver placeholdersResolver(Iterable<ConfigurationPropertySource> sources) {
        List<PropertySource<?>> propertySources = new ArrayList<>();
        environment.getPropertySources().forEach(propertySources::add);
        for (ConfigurationPropertySource source : sources) {
            if (source.getUnderlyingSource() instanceof PropertySource<?> additional
                    && !propertySources.contains(additional)) {
                propertySources.add(additional);
            }
        }
        return new PropertySourcesPlaceholdersResolver(propertySources);
    }

    /** Reports the collected problems. If there are none, Spring Boot validates the properties itself. */
    private record ProblemReporter(Map<ConfigurationPropertyName, String> problems) implements Validator {

        @Override
        public boolean supports(Class<?> type) {
            return type == CoordinationProperties.class && !problems.isEmpty();
        }

        @Override
        public void validate(Object properties, Errors errors) {
            problems.forEach((name, problem) -> errors.reject("invalid", name + ": " + problem));
            ((CoordinationProperties) properties).validate(properties, errors);
        }
    }
}
