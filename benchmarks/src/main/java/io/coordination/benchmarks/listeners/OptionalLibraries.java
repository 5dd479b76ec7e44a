package io.coordination.benchmarks.listeners;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/** Disables Spring Modulith and JPA in every benchmark application that does not enable them explicitly. */
final class OptionalLibraries implements AutoConfigurationImportFilter, EnvironmentAware {

    static final String MODULITH = "benchmark.modulith";
    static final String JPA = "benchmark.jpa";

    private static final Map<String, String> PACKAGES =
            Map.of(MODULITH, "org.springframework.modulith.", JPA, "org.springframework.boot.hibernate.");

    private List<String> disabledPackages = List.of();

    @Override
    public void setEnvironment(Environment environment) {
        disabledPackages = PACKAGES.entrySet().stream()
                .filter(library -> !environment.getProperty(library.getKey(), Boolean.class, false))
                .map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            String name = classes[i];
            matches[i] = name == null || disabledPackages.stream().noneMatch(name::startsWith);
        }
        return matches;
    }
}
