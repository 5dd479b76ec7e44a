package io.coordination.spring.internal.properties;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import io.coordination.spring.settings.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Bindable.BindRestriction;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.origin.Origin;

/**
 * Collects invalid properties under {@code coordination} and continues binding with their defaults. It also rejects two
 * kinds of values that Spring Boot accepts: a duration without a unit, which would be read as milliseconds, and an
 * unresolved placeholder, which would itself become the value, for example of the secret. An empty value selects the
 * default.
 */
final class PropertyReader extends AbstractBindHandler {

    private static final Logger log = LoggerFactory.getLogger(CoordinationProperties.class);

    /**
     * Excludes environment variables and system properties, whose names may start with {@code coordination} by
     * coincidence.
     */
    private static final UnboundElementsSourceFilter STRICT_SOURCES = new UnboundElementsSourceFilter();

    private static final ConfigurationPropertyName PEERS = PropertyNames.ROOT.append("peers");
    private static final ConfigurationPropertyName APPLICATION = PropertyNames.ROOT.append("jdbc.application");

    private static final String UNRESOLVED_PLACEHOLDER_MESSAGE =
            "The value refers to a variable or property that is not set on this instance."
                    + " Set it, or provide a default: ${name:default}.";

    private final Map<ConfigurationPropertyName, String> problems;
    private final PlaceholdersResolver placeholders;
    private final ListableBeanFactory beans;
    private final NoUnboundElementsBindHandler unboundElementsHandler =
            new NoUnboundElementsBindHandler(BindHandler.DEFAULT);

    /**
     * Transfers control from {@link #onStart} to {@link #onFailure}, the only handler method that can supply a missing
     * value.
     */
    private static final class EmptyValueException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Creates a handler.
     *
     * @param problems collects the problems by property; complete by the time {@code parent} is notified that binding
     *     has finished
     */
    PropertyReader(
            BindHandler parent,
            Map<ConfigurationPropertyName, String> problems,
            PlaceholdersResolver placeholders,
            ListableBeanFactory beans) {
        super(parent);
        this.problems = problems;
        this.placeholders = placeholders;
        this.beans = beans;
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        unboundElementsHandler.onStart(name, target, context);
        ConfigurationProperty property = find(name, context);
        if (property == null && typeOf(target) == Store.class) {
            // Spring Boot would bind the declared default without calling this handler
            throw new EmptyValueException();
        }
        if (property == null || context.getDepth() == 0 || !shouldUseDefault(property, typeOf(target))) {
            return super.onStart(name, target, context);
        }
        markAsBound(name, target, context);
        boolean hasNestedProperties = PropertyValues.isSection(typeOf(target))
                && sources(context)
                        .anyMatch(source -> source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
        if (!hasNestedProperties) {
            throw new EmptyValueException();
        }
        return super.onStart(name, target.withBindRestrictions(BindRestriction.NO_DIRECT_PROPERTY), context);
    }

    private boolean shouldUseDefault(ConfigurationProperty property, Class<?> type) {
        if (type != String.class) {
            // Spring Boot already handles an empty list
            return type != List.class && textOf(property).isBlank();
        }
        // An empty application name is a valid value, and a member without an address must not be dropped silently
        ConfigurationPropertyName name = property.getName();
        return textOf(property).isEmpty()
                && !name.equals(APPLICATION)
                && !NamedSection.MEMBERS.prefix().isAncestorOf(name);
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        unboundElementsHandler.onSuccess(name, target, context, result);
        ConfigurationProperty property = context.getConfigurationProperty();
        if (property != null && property.getName().equals(name)) {
            check(property, result);
        }
        if (context.getDepth() > 0 && PropertyValues.isSection(typeOf(target))) {
            warnOfIgnoredValue(name, context);
        }
        return resolveAutomaticStore(super.onSuccess(name, target, context, result));
    }

    /**
     * Binds {@code coordination.store=auto} as the database or Redis that the auto-configuration has chosen, so that
     * the instance behaves as if that store were named. The value stays {@code auto} if neither was chosen.
     */
    private @Nullable Object resolveAutomaticStore(@Nullable Object value) {
        if (value != Store.AUTO) {
            return value;
        }
        if (beans.containsBeanDefinition("coordinationJdbcLeaseStore")) {
            return Store.JDBC;
        }
        return beans.containsBeanDefinition("coordinationRedisLeaseStore") ? Store.REDIS : value;
    }

    /** Spring Boot ignores the value of a section if any source has a property under it. */
    private void warnOfIgnoredValue(ConfigurationPropertyName section, BindContext context) {
        ConfigurationProperty property = find(section, context);
        if (property != null && !textOf(property).isBlank()) {
            log.warn(
                    "{} is a section, so its value is ignored. Set the properties under it, such as {}.",
                    section,
                    PropertyNames.exampleUnder(section));
        }
    }

    /** Checks a bound value. Values that versions 0.1 and 0.2 accepted at startup only cause a warning. */
    private void check(ConfigurationProperty property, Object result) {
        ConfigurationPropertyName name = property.getName();
        String text = textOf(property);
        if (result instanceof Duration && Quantities.isMissingUnit(text)) {
            if (text.equals(property.getValue().toString())) {
                addProblem(
                        name,
                        property,
                        "The duration must have a unit. Write " + text + "s, or " + text
                                + "ms if you mean milliseconds.");
            } else {
                log.warn("{} is {} without a unit, and is read as {}ms. Add the unit.", name, text, text);
            }
        } else if (result instanceof Integer && property.getValue() instanceof Double) {
            log.warn("{} has a decimal point, and is read as {}. Write a whole number with digits only.", name, result);
        } else if (result instanceof String string && string.contains("${")) {
            addProblem(name, property, UNRESOLVED_PLACEHOLDER_MESSAGE);
        } else if (result instanceof String string && !string.equals(string.strip())) {
            log.warn("{} has leading or trailing whitespace, which is treated as part of its value.", name);
        }
    }

    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        if (context.getDepth() == 0) {
            return super.onFailure(name, target, context, error);
        } else if (error instanceof EmptyValueException) {
            checkEmptyStore(name, target, context);
            return typeOf(target) == Store.class ? resolveAutomaticStore(Store.AUTO) : defaultOf(name, target);
        }
        markAsBound(name, target, context);
        ConfigurationProperty property = find(name, context);
        String text = property == null ? "" : textOf(property);
        if (error instanceof UnboundConfigurationPropertiesException) {
            addProblem(
                    name,
                    context.getConfigurationProperty(),
                    "All elements of a list must come from one property source, starting at [0]:"
                            + " elements from several sources are not merged.");
        } else if (text.contains("${")) {
            addProblem(name, property, UNRESOLVED_PLACEHOLDER_MESSAGE);
        } else {
            try {
                return PropertyValues.parse(name, text, typeOf(target), error);
            } catch (IllegalArgumentException unreadable) {
                addProblem(name, property, String.valueOf(unreadable.getMessage()));
            }
        }
        return null;
    }

    /**
     * Rejects an empty {@code coordination.store} value that overrides a configured store. With the default store,
     * instances that were meant to share their locks would not exclude each other.
     */
    private void checkEmptyStore(ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
        if (typeOf(target) == Store.class) {
            findAll(name, sources(context))
                    .filter(overridden -> !textOf(overridden).isBlank())
                    .findFirst()
                    .ifPresent(overridden -> addProblem(
                            name,
                            find(name, context),
                            "The value is empty and overrides \"" + textOf(overridden) + "\" from "
                                    + overridden.getOrigin()
                                    + ". Remove the empty value, or specify a store. "
                                    + PropertyValues.describeAllowedValues(Store.class)));
        }
    }

    /** Returns the default value if there is one, so that a group whose properties are all empty is still created. */
    private @Nullable Object defaultOf(ConfigurationPropertyName name, Bindable<?> target) {
        if (typeOf(target).isRecord()) {
            return new Binder().bindOrCreate(name, target, null);
        }
        DefaultValue defaultValue = target.getAnnotation(DefaultValue.class);
        return defaultValue == null || defaultValue.value().length == 0
                ? null
                : defaultValue.value()[0];
    }

    /** Marks a property as bound, because Spring Boot rejects unbound properties. */
    private void markAsBound(ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
        ConfigurationProperty property = find(name, context);
        Object rawValue = property == null ? "" : property.getValue();
        unboundElementsHandler.onSuccess(name, target, context, rawValue);
        super.onSuccess(name, target, context, rawValue);
    }

    @Override
    public void onFinish(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, @Nullable Object result)
            throws Exception {
        if (result instanceof CoordinationProperties properties) {
            BracketNotationValidator.check(context.getSources(), problems);
            if (!properties.peers().enabled()) {
                problems.keySet().removeIf(PEERS::isAncestorOf);
            }
            if (!properties.peers().members().isEmpty()) {
                MemberListValidator.check(context.getSources(), problems);
            }
            checkRemovedProperties(context);
            checkNames(target, context);
        }
        super.onFinish(name, target, context, result);
    }

    private void checkRemovedProperties(BindContext context) {
        for (RemovedProperty removed : RemovedProperty.ALL) {
            ConfigurationProperty property = find(removed.name(), context);
            if (property != null) {
                markAsBound(removed.name(), Bindable.of(String.class), context);
                if (!removed.accepts(textOf(property))) {
                    addProblem(removed.name(), property, "The property was removed. " + removed.upgradeStep());
                }
            }
        }
    }

    private void checkNames(Bindable<?> target, BindContext context) throws Exception {
        try {
            unboundElementsHandler.onFinish(PropertyNames.ROOT, target, context, null);
        } catch (UnboundConfigurationPropertiesException failure) {
            failure.getUnboundProperties().stream()
                    .filter(property -> !problems.containsKey(property.getName()))
                    .forEach(this::reportUnbound);
        }
    }

    private void reportUnbound(ConfigurationProperty property) {
        ConfigurationPropertyName name = property.getName();
        String closestMatch = PropertyNames.closestMatch(name);
        ConfigurationPropertySource source = property.getSource();
        if (source == null || STRICT_SOURCES.apply(source)) {
            addProblem(name, property, "There is no such property. Did you mean " + closestMatch + "?");
        } else if (PropertyNames.isMisspelled(name, closestMatch)) {
            log.warn(
                    "{} is ignored because there is no such property. Did you mean {}?",
                    property.getOrigin(),
                    closestMatch);
        }
    }

    private void addProblem(ConfigurationPropertyName name, @Nullable ConfigurationProperty property, String problem) {
        Origin origin = property == null ? null : property.getOrigin();
        problems.put(name, origin == null ? problem : problem + " (" + origin + ")");
    }

    private String textOf(ConfigurationProperty property) {
        return String.valueOf(placeholders.resolvePlaceholders(property.getValue()));
    }

    private static Class<?> typeOf(Bindable<?> target) {
        return target.getBoxedType().resolve(Object.class);
    }

    private static @Nullable ConfigurationProperty find(ConfigurationPropertyName name, BindContext context) {
        return findAll(name, sources(context)).findFirst().orElse(null);
    }

    private static Stream<ConfigurationProperty> findAll(
            ConfigurationPropertyName name, Stream<ConfigurationPropertySource> sources) {
        return sources.map(source -> source.getConfigurationProperty(name)).filter(Objects::nonNull);
    }

    private static Stream<ConfigurationPropertySource> sources(BindContext context) {
        return StreamSupport.stream(context.getSources().spliterator(), false);
    }
}
