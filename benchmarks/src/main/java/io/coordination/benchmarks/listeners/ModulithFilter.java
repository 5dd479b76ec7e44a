package io.coordination.benchmarks.listeners;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Disables Spring Modulith in every benchmark application that does not enable it explicitly. Modulith has no such
 * switch of its own.
 */
final class ModulithFilter implements AutoConfigurationImportFilter, EnvironmentAware {

    static final String PROPERTY = "benchmark.modulith";

    private boolean isEnabled;

    @Override
    public void setEnvironment(Environment environment) {
        isEnabled = environment.getProperty(PROPERTY, Boolean.class, false);
    }

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            String name = classes[i];
            matches[i] = isEnabled || name == null || !name.startsWith("org.springframework.modulith.");
        }
        return matches;
    }
}
