package io.coordination.spring.internal.properties;

import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Logs at startup what is valid in the configuration, but is probably not what the application needs. */
public final class ConfigurationAdvice implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger("io.coordination");

    private final Binder properties;

    public ConfigurationAdvice(Environment environment) {
        this.properties = Binder.get(environment);
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (DefaultsTable.configuredVersion(properties).isEmpty()) {
            log.info(
                    "Coordination uses the defaults v1. Set coordination.defaults=v2 for safer defaults and a lighter start, or v1 to keep these without this message.");
        }
        for (String probe : List.of("liveness", "readiness")) {
            String group = "management.endpoint.health.group." + probe;
            if (includesCoordination(group + ".include") && !includesCoordination(group + ".exclude")) {
                log.warn(
                        "The health group {} includes coordination, which is DOWN on all instances while the store is unavailable. A probe would then restart or drain all of them. Add coordination to {}.exclude.",
                        probe,
                        group);
            }
        }
    }

    private boolean includesCoordination(String property) {
        return Stream.of(properties.bind(property, String[].class).orElseGet(() -> new String[0]))
                .anyMatch(name -> name.equals("coordination") || name.equals("*"));
    }
}
