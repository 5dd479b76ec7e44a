package io.coordination.spring.metrics;

import io.coordination.runtime.internal.Mutex;
import io.coordination.spring.internal.context.LimitedNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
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
    private final Supplier<M> metersFactory;
    private final BiConsumer<M, Meters> registrar;
    private final ConcurrentHashMap<String, M> byName = new ConcurrentHashMap<>();
    private final Mutex registrationLock = new Mutex();
    private volatile @Nullable Meters boundMeters;

    /**
     * Creates an empty holder.
     *
     * @param registrar registers the meters of one name; receives a {@link Meters} that has the name as the value of
     *     {@code tag}
     */
    MetersByName(String kind, String tag, Supplier<M> metersFactory, BiConsumer<M, Meters> registrar) {
        this.kind = kind;
        this.names = new LimitedNames(kind);
        this.tag = tag;
        this.metersFactory = metersFactory;
        this.registrar = registrar;
    }

    /**
     * Registers the meters of all current and future names.
     *
     * @throws IllegalStateException if the meters are already bound to a registry
     */
    void bindTo(Meters target) {
        registrationLock.run(() -> {
            if (boundMeters != null) {
                throw new IllegalStateException("The " + kind
                        + " meters are already registered. Use a composite registry to publish them to several"
                        + " registries.");
            }
            boundMeters = target;
            byName.forEach((tagValue, meters) -> registrar.accept(meters, target.with(tag, tagValue)));
        });
    }

    /** Returns the name itself, or the shared name if there are too many names. */
    String tagValue(String name) {
        return names.toTagValue(name);
    }

    /** Returns the meters for a name, or the shared meters if there are too many names. */
    M getOrCreate(String name) {
        M existing = byName.get(name);
        if (existing != null) {
            return existing;
        }
        String tagValue = tagValue(name);
        M shared = byName.get(tagValue);
        return shared != null ? shared : add(tagValue);
    }

    private M add(String tagValue) {
        return registrationLock.call(() -> {
            M existing = byName.get(tagValue);
            if (existing != null) {
                return existing;
            }
            M added = metersFactory.get();
            Meters target = boundMeters;
            if (target != null) {
                registrar.accept(added, target.with(tag, tagValue));
            }
            byName.put(tagValue, added);
            return added;
        });
    }

    static void increment(@Nullable Counter meter) {
        if (meter != null) {
            meter.increment();
        }
    }

    static void recordTime(@Nullable Timer meter, Duration duration) {
        if (meter != null) {
            meter.record(duration);
        }
    }
}
