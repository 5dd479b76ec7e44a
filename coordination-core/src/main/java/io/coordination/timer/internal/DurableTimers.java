package io.coordination.timer.internal;

import io.coordination.runtime.LogText;
import io.coordination.time.TimeSource;
import io.coordination.timer.PendingTimer;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the application's calls, and passes them to the {@link TimerService}. */
public final class DurableTimers implements Timers {

    private final Supplier<TimerService> services;
    private final TimeSource clock;
    private volatile @Nullable TimerService known;

    /** @param services supplies the service, or throws an exception that says why there is none */
    public DurableTimers(Supplier<TimerService> services, TimeSource clock) {
        this.services = services;
        this.clock = clock;
    }

    @Override
    public void publishAt(String topic, String id, Object payload, Instant time, Map<String, String> headers) {
        TimerName name = new TimerName(topic, id);
        DueTime due = DueTime.at(time, Instant.EPOCH.plus(clock.micros(), ChronoUnit.MICROS));
        serviceFor(name).set(name, due, payload, headers);
    }

    @Override
    public void publishAfter(String topic, String id, Object payload, Duration delay, Map<String, String> headers) {
        TimerName name = new TimerName(topic, id);
        DueTime due = DueTime.after(delay);
        serviceFor(name).set(name, due, payload, headers);
    }

    @Override
    public boolean cancel(String topic, String id) {
        TimerName name = new TimerName(topic, id);
        return serviceFor(name).store.cancel(name);
    }

    @Override
    public Optional<PendingTimer> find(String topic, String id) {
        TimerName name = new TimerName(topic, id);
        return serviceFor(name).store.find(List.of(name)).stream()
                .findAny()
                .map(timer -> new PendingTimer(topic, id, timer.dueAt()));
    }

    private TimerService serviceFor(TimerName name) {
        TimerService service = Objects.requireNonNullElseGet(known, services);
        known = service;
        if (!service.topics.publisher().isDurable(name.topic())) {
            throw new IllegalArgumentException("The " + name + " cannot be used, because its topic is not durable."
                    + " Set coordination.messages.topics[" + LogText.of(name.topic())
                    + "].publish=durable, or give the topic a listener with oncePerApplication.");
        }
        service.activate();
        return service;
    }
}
