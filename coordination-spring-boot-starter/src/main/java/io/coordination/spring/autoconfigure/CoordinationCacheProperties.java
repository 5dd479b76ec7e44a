package io.coordination.spring.autoconfigure;

import java.util.List;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code coordination.caches}.
 *
 * @param names Names of the Spring caches that are kept consistent across instances, or "*" for all. Must be the same on all instances.
 */
public record CoordinationCacheProperties(@DefaultValue List<String> names) {

    public CoordinationCacheProperties {
        names = names.stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
