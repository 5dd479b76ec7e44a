package io.coordination.lock;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The options that a manager has for each lock. Thread-safe. */
final class ConfiguredOptions {

    private final LockOptions defaults;
    private final Map<String, LockOptions> named = new HashMap<>();
    private final UnaryOperator<String> keyOfName;

    ConfiguredOptions(LockOptions defaults, Map<String, LockOptions> named, UnaryOperator<String> keyOfName) {
        this.defaults = defaults.asConfigured();
        named.forEach(
                (name, options) -> this.named.put(name, options.orElse(defaults).asConfigured()));
        this.keyOfName = keyOfName;
    }

    LockOptions of(Resource resource) {
        Objects.requireNonNull(resource, "resource");
        return named.isEmpty() ? defaults : named.getOrDefault(keyOfName.apply(resource.name()), defaults);
    }

    /** Returns the options that apply to a call. */
    LockOptions resolve(Resource resource, LockOptions requested) {
        return Objects.requireNonNull(requested, "options").orElse(of(resource));
    }
}
