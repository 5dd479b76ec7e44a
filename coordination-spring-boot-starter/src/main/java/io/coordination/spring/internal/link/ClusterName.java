package io.coordination.spring.internal.link;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Resolves the cluster name. Instances connect to each other only if they are in the same cluster. The default is the
 * application name. With discovery, the lock namespace takes precedence: the Redis prefix or
 * {@code coordination.jdbc.application}.
 */
public final class ClusterName {
    private static final Logger log = LoggerFactory.getLogger(ClusterName.class);
    private static final String DEFAULT = "default";

    private ClusterName() {}

    public static String of(CoordinationProperties properties, Environment environment) {
        String name = findConfiguredName(properties, environment);
        return name == null ? DEFAULT : name;
    }

    /**
     * Warns if no name is configured. This matters when instances discover each other in a store that other
     * applications may also use.
     */
    public static void warnIfMissing(CoordinationProperties properties, Environment environment) {
        if (findConfiguredName(properties, environment) != null) {
            return;
        }
        String risk = ", so this instance joins the cluster \"default\"."
                + " It links with every other unnamed application in the same store, and they receive"
                + " each other's messages.";
        if (properties.store() == Store.JDBC && properties.jdbc().application() != null) {
            log.warn("coordination.jdbc.application is empty{} Set coordination.peers.cluster.", risk);
        } else {
            log.warn(
                    "spring.application.name is not set{} Set spring.application.name, which also gives the application its own locks. To keep"
                            + " sharing locks with running instances, set coordination.peers.cluster instead.",
                    risk);
        }
    }

    private static @Nullable String findConfiguredName(CoordinationProperties properties, Environment environment) {
        String explicitName = properties.peers().cluster();
        if (StringUtils.hasText(explicitName)) {
            return explicitName;
        }
        String application = environment.getProperty("spring.application.name");
        if (!properties.isDiscoveryEnabled()) {
            return application;
        }
        String lockNamespace = properties.store() == Store.REDIS
                ? properties.redis().prefix()
                : properties.jdbc().application();
        String name = lockNamespace != null ? lockNamespace : application;
        return StringUtils.hasText(name) ? name : null;
    }
}
