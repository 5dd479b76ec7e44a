package io.coordination.spring.metrics;

import io.micrometer.core.instrument.Gauge;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Registers meters that read the current status of one source, and report one of its values. */
record StatusMeters<T, S>(Meters meters, T source, Function<T, S> status) {

    StatusMeters<T, S> with(String tag, String value) {
        return new StatusMeters<>(meters.with(tag, value), source, status);
    }

    void counter(String name, String description, ToDoubleFunction<S> count) {
        meters.counter(name, description, source, compose(status, count));
    }

    Gauge gauge(String name, String description, ToDoubleFunction<S> value) {
        return meters.gauge(name, description, source, compose(status, value));
    }

    void bytesGauge(String name, String description, ToDoubleFunction<S> bytes) {
        meters.bytesGauge(name, description, source, compose(status, bytes));
    }

    Gauge timeGauge(String name, String description, ToDoubleFunction<S> nanos) {
        return meters.timeGauge(name, description, source, compose(status, nanos));
    }

    /** Static, because a function that refers to this record would prevent the garbage collection of the source. */
    private static <T, S> ToDoubleFunction<T> compose(Function<T, S> status, ToDoubleFunction<S> value) {
        return source -> value.applyAsDouble(status.apply(source));
    }
}
