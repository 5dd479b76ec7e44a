package io.coordination.lock;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;

/** The options that a manager has for each lock, and how the options of a call relate to them. Thread-safe. */
record ConfiguredOptions(
        LockOptions defaults, Map<String, LockOptions> named, UnaryOperator<String> keyOfName, WarningLimit warnings) {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    LockOptions of(Resource resource) {
        Objects.requireNonNull(resource, "resource");
        return named.isEmpty() ? defaults : named.getOrDefault(keyOfName.apply(resource.name()), defaults);
    }

    /** Returns the options that apply to a call. */
    LockOptions resolve(Resource resource, LockOptions requested) {
        LockOptions configured = of(resource);
        if (Objects.requireNonNull(requested, "options").ignores(configured) && warnings.once(resource.name())) {
            log.warn(
                    "The lock {} is acquired with LockOptions.defaults(), which ignores its configured lease{}. Start from DistributedLockManager.optionsFor instead. This is logged once.",
                    resource.name(),
                    configured.fenced() && !requested.fenced()
                            ? " and fencing, so a transaction under it can lose an update"
                            : "");
        }
        return requested.preferringOwnRetries(configured);
    }

    /** Whether the lock is configured as fenced, and has had no warning about its options. */
    boolean needsFencingWarning(Resource resource) {
        return of(resource).fenced() && warnings.isUnused(resource.name());
    }
}
