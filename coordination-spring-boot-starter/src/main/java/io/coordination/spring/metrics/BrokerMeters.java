package io.coordination.spring.metrics;

import io.coordination.spring.websocket.SpanningBroker;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The meters of a simple broker that spans the instances. */
public final class BrokerMeters {
    private BrokerMeters() {}

    /** Registers them. */
    public static void bind(SpanningBroker broker, MeterRegistry registry) {
        Map<String, ToDoubleFunction<SpanningBroker>> frames = Map.of(
                "sent",
                it -> it.counts().sent(),
                "received",
                it -> it.counts().received(),
                "dropped",
                it -> it.counts().dropped());
        frames.forEach((outcome, count) -> FunctionCounter.builder("coordination.websocket.frames", broker, count)
                .description("Frames for browsers between this instance and others")
                .tag("outcome", outcome)
                .register(registry));
        FunctionCounter.builder(
                        "coordination.websocket.subscriptions.refused",
                        broker,
                        it -> it.counts().refusedSubscriptions())
                .description("Subscriptions that other instances were not told of")
                .register(registry);
    }
}
