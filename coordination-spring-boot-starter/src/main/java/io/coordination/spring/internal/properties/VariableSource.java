package io.coordination.spring.internal.properties;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;

/**
 * A view of the environment variables in which some are exposed under different names.
 *
 * @param hidden the names that are not looked up in {@code original}, including their descendants
 * @param added the properties that replace the hidden variables
 */
record VariableSource(
        IterableConfigurationPropertySource original,
        List<ConfigurationPropertyName> hidden,
        Map<ConfigurationPropertyName, ConfigurationProperty> added)
        implements IterableConfigurationPropertySource {

    @Override
    public @Nullable ConfigurationProperty getConfigurationProperty(ConfigurationPropertyName name) {
        return isHidden(name) ? added.get(name) : original.getConfigurationProperty(name);
    }

    @Override
    public Stream<ConfigurationPropertyName> stream() {
        return Stream.concat(original.stream().filter(name -> !isHidden(name)), added.keySet().stream());
    }

    @Override
    public ConfigurationPropertyState containsDescendantOf(ConfigurationPropertyName name) {
        if (added.keySet().stream().anyMatch(name::isAncestorOf)) {
            return ConfigurationPropertyState.PRESENT;
        }
        return isHidden(name) ? ConfigurationPropertyState.ABSENT : original.containsDescendantOf(name);
    }

    @Override
    public @Nullable Object getUnderlyingSource() {
        return original.getUnderlyingSource();
    }

    private boolean isHidden(ConfigurationPropertyName name) {
        for (ConfigurationPropertyName hiddenName : hidden) {
            if (hiddenName.equals(name) || hiddenName.isAncestorOf(name)) {
                return true;
            }
        }
        return false;
    }
}
