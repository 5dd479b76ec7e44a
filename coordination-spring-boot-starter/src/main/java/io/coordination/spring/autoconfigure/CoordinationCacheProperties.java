package io.coordination.spring.autoconfigure;

import java.util.List;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code coordination.caches}.
 *
 * @param names Names of the Spring caches that are kept consistent across instances, or "*" for all. Must be the same on all instances.
 * @param local Caches of an unknown provider of which each instance has its own entries, or "*" for all such caches.
 * @param shared Caches of an unknown provider whose entries all instances share, or "*" for all such caches.
 */
public record CoordinationCacheProperties(
        @DefaultValue List<String> names,
        @DefaultValue List<String> local,
        @DefaultValue List<String> shared) {

    @ConstructorBinding
    public CoordinationCacheProperties {
        names = stripped(names);
        local = stripped(local);
        shared = stripped(shared);
    }

    public CoordinationCacheProperties(List<String> names) {
        this(names, List.of(), List.of());
    }

    private static List<String> stripped(List<String> names) {
        return names.stream().map(String::strip).filter(name -> !name.isEmpty()).toList();
    }
}
