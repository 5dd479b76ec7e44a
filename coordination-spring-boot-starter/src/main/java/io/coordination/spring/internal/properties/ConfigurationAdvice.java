package io.coordination.spring.internal.properties;

import io.coordination.peer.PeerLeaseStore;
import io.coordination.runtime.LogText;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Binder;

/** Logs at startup what is valid in the configuration, but is probably not what the application needs. */
public record ConfigurationAdvice(Binder properties, CoordinationProperties coordination, ListableBeanFactory beans)
        implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger("io.coordination");

    private static final String PHASE_TIMEOUT_PROPERTY = "spring.lifecycle.timeout-per-shutdown-phase";

    /** Spring Boot's default timeout per shutdown phase. */
    private static final Duration DEFAULT_PHASE_TIMEOUT = Duration.ofSeconds(30);

    /** Describes each property that needs other beans than ahead-of-time processing has chosen. */
    public List<String> ignoredProperties() {
        return beans.containsBean(ProcessedSettings.BEAN_NAME)
                ? beans.getBean(ProcessedSettings.BEAN_NAME, ProcessedSettings.class)
                        .problems()
                : List.of();
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (coordination.peers().members().size() == 2
                && List.of(beans.getBeanNamesForType(PeerLeaseStore.class, true, false))
                        .contains("coordinationLeaseStore")) {
            log.warn("coordination.peers.members lists two voters. A lock needs the votes of both, so none is granted"
                    + " while one is down or restarts. Add a third voter, or keep the locks in a database or Redis.");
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
        Duration shutdownTimeout = coordination.operations().shutdown().timeout();
        Duration phaseTimeout =
                properties.bind(PHASE_TIMEOUT_PROPERTY, Duration.class).orElse(DEFAULT_PHASE_TIMEOUT);
        if (shutdownTimeout.compareTo(phaseTimeout) > 0) {
            log.warn(
                    "Operations may keep running for {} during shutdown, but Spring waits only {} and"
                            + " then stops the beans they depend on. Set {} to more than"
                            + " coordination.operations.shutdown.timeout, leaving time to roll back canceled"
                            + " operations.",
                    LogText.of(shutdownTimeout),
                    LogText.of(phaseTimeout),
                    PHASE_TIMEOUT_PROPERTY);
        }
    }
}
