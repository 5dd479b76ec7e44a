package io.coordination.spring.internal.store;

import io.coordination.CoordinationException;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.internal.link.ClusterName;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Thrown if an application without a name would share its locks, messages and other data with all others without one. */
public final class MissingNameException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    private static final String MESSAGE = """
            spring.application.name must be set, because other applications can reach %s. \
            Applications without a name would share their locks, jobs and states, and get each other's messages.

            Give all instances of this application one name:

                spring.application.name: shop

            If the application has already run without a name, also add the following. It then keeps its stored data, \
            and its locks still exclude the running instances. Only one application of a store may do that.

                coordination:
                  jdbc.application: "%s"
                  redis.prefix: "%s"
                  peers.cluster: "%s"
            """;

    private MissingNameException(String message) {
        super(message, null);
    }

    /**
     * Throws this exception unless the application has a name.
     *
     * @param store the store, as the object of a sentence
     * @param isShared tells whether other applications can reach the store
     * @param nameInStore the property that replaces the application's name in this store
     */
    public static void requireName(
            String store,
            BooleanSupplier isShared,
            @Nullable String nameInStore,
            CoordinationProperties properties,
            Environment environment) {
        if (nameInStore == null
                && !StringUtils.hasText(environment.getProperty("spring.application.name"))
                && isShared.getAsBoolean()) {
            throw new MissingNameException(MESSAGE.formatted(
                    store,
                    Objects.requireNonNullElse(properties.jdbc().application(), ""),
                    properties.redis().effectivePrefix(environment),
                    ClusterName.of(properties, environment)));
        }
    }
}
