package io.coordination.spring.internal.properties;

import java.time.Duration;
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

    private static final String PHASE_TIMEOUT_PROPERTY = "spring.lifecycle.timeout-per-shutdown-phase";

    /** Spring Boot's default timeout per shutdown phase. */
    private static final Duration DEFAULT_PHASE_TIMEOUT = Duration.ofSeconds(30);

    private final Binder properties;
    private final Duration shutdownTimeout;

    public ConfigurationAdvice(Environment environment, Duration shutdownTimeout) {
        this.shutdownTimeout = shutdownTimeout;
        this.properties = Binder.get(environment);
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (DefaultsTable.configuredVersion(properties).isEmpty()) {
            log.info(
                    "Coordination uses the defaults v1. Set coordination.defaults=v2 for safer defaults and a lighter start, or v1 to keep these without this message.");
        }
        warnIfPhaseTimeoutTooShort();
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

    private void warnIfPhaseTimeoutTooShort() {
        Duration phaseTimeout =
                properties.bind(PHASE_TIMEOUT_PROPERTY, Duration.class).orElse(DEFAULT_PHASE_TIMEOUT);
        if (shutdownTimeout.compareTo(phaseTimeout) > 0) {
            log.warn(
                    "Operations may keep running for {} during shutdown, but Spring waits only {} and"
                            + " then stops the beans they depend on. Set {} to more than"
                            + " coordination.operations.shutdown.timeout, leaving time to roll back canceled"
                            + " operations.",
                    shutdownTimeout,
                    phaseTimeout,
                    PHASE_TIMEOUT_PROPERTY);
        }
    }
}
