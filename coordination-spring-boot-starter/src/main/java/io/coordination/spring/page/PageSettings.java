package io.coordination.spring.page;

import io.coordination.lock.Resource;
import io.coordination.spring.internal.monitoring.DataFilter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the dashboard that shows all instances.
 *
 * @param actions Whether the dashboard may release locks, make a leader step down, retry rollbacks, resolve stuck
 *     operations, redeliver or discard dead letters, retire listeners, run jobs, fire or cancel timers, and pause or
 *     resume jobs and listeners on this instance.
 * @param hideData Whether the dashboard, the health details and the starter's other Actuator endpoints hide keys,
 *     ids of operations and timers, payloads, headers and exception messages.
 * @param slow Hold or wait time after which a lock with waiters is reported as a problem.
 */
public record PageSettings(
        @DefaultValue("false") boolean actions,
        @DefaultValue("false") boolean hideData,
        @DefaultValue("5s") Duration slow) {
    /** The default settings. */
    public static final PageSettings DEFAULTS = new PageSettings(false, false, Duration.ofSeconds(5));

    private static final int MAX_LENGTH = 512;

    DataFilter filter() {
        return DataFilter.of(hideData);
    }

    /** Hides or truncates application data. */
    String display(@Nullable String data) {
        return data == null ? "" : truncate(filter().text(data));
    }

    String display(Resource resource) {
        return (resource.name() + " " + display(resource.key())).strip();
    }

    String display(Throwable failure) {
        return truncate(filter().failure(failure));
    }

    private static String truncate(String text) {
        return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text;
    }
}
