package io.coordination.spring.internal.link;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Resolves the cluster name. Instances connect to each other only if they are in the same cluster. The default is the
 * application name. With discovery, the lock namespace takes precedence: the Redis prefix or
 * {@code coordination.jdbc.application}.
 */
public final class ClusterName {
    private static final String DEFAULT = "default";

    private ClusterName() {}

    public static String of(CoordinationProperties properties, Environment environment) {
        String name = findConfiguredName(properties, environment);
        return name == null ? DEFAULT : name;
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

    /**
     * Returns the cluster that this application had without a store, if its name in the database now selects another
     * one. Otherwise returns null.
     */
    public static @Nullable String findFormer(CoordinationProperties properties, Environment environment) {
        String former = environment.getProperty("spring.application.name", DEFAULT);
        boolean isChosen = StringUtils.hasText(properties.peers().cluster());
        return isChosen || !StringUtils.hasText(former) || former.equals(of(properties, environment)) ? null : former;
    }
}
