package io.coordination.spring.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Registers meters that share a name prefix and common tags. A gauge does not prevent its source from being garbage
 * collected.
 */
record Meters(MeterRegistry registry, String prefix, Tags tags) {

    Meters(MeterRegistry registry, String prefix) {
        this(registry, prefix, Tags.empty());
    }

    Meters with(String tag, String value) {
        return new Meters(registry, prefix, tags.and(tag, value));
    }

    /** Removes the meters with this prefix and these tags. */
    void remove() {
        Search.in(registry)
                .name(name -> name.startsWith(prefix))
                .tags(tags)
                .meters()
                .forEach(registry::remove);
    }

    Counter counter(String name, String description) {
        return Counter.builder(prefix + name)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    /** Registers a function counter for a source that maintains its own count. */
    <T> void counter(String name, String description, T source, ToDoubleFunction<T> count) {
        FunctionCounter.builder(prefix + name, source, count)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    Timer timer(String name, String description) {
        return Timer.builder(prefix + name).description(description).tags(tags).register(registry);
    }

    <T> Gauge gauge(String name, String description, T source, ToDoubleFunction<T> value) {
        return Gauge.builder(prefix + name, source, value)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    <T> void bytesGauge(String name, String description, T source, ToDoubleFunction<T> bytes) {
        Gauge.builder(prefix + name, source, bytes)
                .description(description)
                .tags(tags)
                .baseUnit("bytes")
                .register(registry);
    }

    <T> Gauge timeGauge(String name, String description, T source, ToDoubleFunction<T> nanos) {
        return TimeGauge.builder(prefix + name, source, TimeUnit.NANOSECONDS, nanos)
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
