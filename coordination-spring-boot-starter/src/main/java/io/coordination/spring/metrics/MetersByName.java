package io.coordination.spring.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the meters for each name. They are created when the name is first used, and registered as soon as a registry is
 * available. Thread-safe.
 *
 * @param <M> the meters for one name
 */
final class MetersByName<M> {

    private final String kind;
    private final LimitedNames names;
    private final String tag;
    private final Supplier<M> create;
    private final BiConsumer<M, Meters> register;
    private final ConcurrentHashMap<String, M> byName = new ConcurrentHashMap<>();
    private final ReentrantLock registrationLock = new ReentrantLock();
    private volatile @Nullable Meters bound;

    /**
     * Creates an empty holder.
     *
     * @param registrar registers the meters of one name; receives a {@link Meters} that has the name as the value of
     *     {@code tag}
     */
    MetersByName(String kind, String tag, Supplier<M> create, BiConsumer<M, Meters> register) {
        this.kind = kind;
        this.names = new LimitedNames(kind);
        this.tag = tag;
        this.create = create;
        this.register = register;
    }

    /**
     * Registers the meters of all current and future names.
     *
     * @throws IllegalStateException if the meters are already bound to a registry
     */
    void bindTo(Meters target) {
        registrationLock.lock();
        try {
            if (bound != null) {
                throw new IllegalStateException("The " + kind
                        + " meters are already registered. Use a composite registry to publish them to several"
                        + " registries.");
            }
            bound = target;
            byName.forEach((label, meters) -> register.accept(meters, target.with(tag, label)));
        } finally {
            registrationLock.unlock();
        }
    }

    /** Returns the name itself, or the shared name if there are too many names. */
    String label(String name) {
        return names.of(name);
    }

    /** Returns the meters for a name, or the shared meters if there are too many names. */
    M of(String name) {
        M existing = byName.get(name);
        if (existing != null) {
            return existing;
        }
        String label = label(name);
        M shared = byName.get(label);
        return shared != null ? shared : add(label);
    }

    private M add(String label) {
        registrationLock.lock();
        try {
            M existing = byName.get(label);
            if (existing != null) {
                return existing;
            }
            M added = create.get();
            Meters target = bound;
            if (target != null) {
                register.accept(added, target.with(tag, label));
            }
            byName.put(label, added);
            return added;
        } finally {
            registrationLock.unlock();
        }
    }

    static void increment(@Nullable Counter registered) {
        if (registered != null) {
            registered.increment();
        }
    }

    static void time(@Nullable Timer registered, Duration duration) {
        if (registered != null) {
            registered.record(duration);
        }
    }
}
