package io.coordination.spring.internal.properties;

import io.coordination.lock.LocalLeaseStore;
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
import org.springframework.util.ClassUtils;

/** Logs at startup what is valid in the configuration, but is probably not what the application needs. */
public record ConfigurationAdvice(Binder properties, CoordinationProperties coordination, ListableBeanFactory beans)
        implements SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger("io.coordination");

    private static final String PHASE_TIMEOUT_PROPERTY = "spring.lifecycle.timeout-per-shutdown-phase";

    /** Spring Boot's default timeout per shutdown phase. */
    private static final Duration DEFAULT_PHASE_TIMEOUT = Duration.ofSeconds(30);

    /** By name, because their libraries are optional. */
    private static final List<String> SHARED_STORE_TYPES = List.of(
            "javax.sql.DataSource",
            "io.r2dbc.spi.ConnectionFactory",
            "org.springframework.data.redis.connection.RedisConnectionFactory");

    public static final String LOCAL_LOCKS =
            "Coordination is limited to this JVM, so two instances can hold the same lock.";

    public static final String LOCAL_LOCKS_REMEDY =
            "Set coordination.defaults=v2, which keeps the locks in the application's database or Redis, and fences them."
                    + " If there is only one instance, set coordination.store=local.";

    /** Whether locks are local only because no property selects a store, although there is a database or Redis. */
    public boolean ignoresSharedStore() {
        return isLocalByDefault() && SHARED_STORE_TYPES.stream().anyMatch(this::hasBean);
    }

    /** Describes each property that needs other beans than ahead-of-time processing has chosen. */
    public List<String> ignoredProperties() {
        return beans.containsBean(ProcessedSettings.BEAN_NAME)
                ? beans.getBean(ProcessedSettings.BEAN_NAME, ProcessedSettings.class)
                        .problems()
                : List.of();
    }

    private boolean isLocalByDefault() {
        return coordination.store() == null && isStartersStore(LocalLeaseStore.class);
    }

    private boolean isStartersStore(Class<?> type) {
        return List.of(beans.getBeanNamesForType(type, true, false)).contains("coordinationLeaseStore");
    }

    private boolean hasBean(String type) {
        ClassLoader loader = getClass().getClassLoader();
        return ClassUtils.isPresent(type, loader)
                && beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false).length > 0;
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (isLocalByDefault()) {
            log.warn(
                    "{} {}{}",
                    LOCAL_LOCKS,
                    LOCAL_LOCKS_REMEDY,
                    ignoresSharedStore()
                            ? ""
                            : " Without a database or Redis, list the instances in coordination.peers.members.");
        } else if (DefaultsTable.configuredVersion(properties).isEmpty()) {
            log.info(
                    "Coordination uses the defaults v1. Set coordination.defaults=v2 for safer defaults and a lighter start, or v1 to keep these without this message.");
        }
        if (coordination.peers().members().size() == 2 && isStartersStore(PeerLeaseStore.class)) {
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
