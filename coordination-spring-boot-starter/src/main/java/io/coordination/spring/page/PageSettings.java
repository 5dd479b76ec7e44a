package io.coordination.spring.page;

import io.coordination.lock.Resource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the page that shows all instances.
 *
 * @param actions Whether the page may release locks, make a leader step down, retry rollbacks, resolve stuck
 *     operations, redeliver or discard dead letters, retire listeners, run jobs, fire or cancel timers, and pause or
 *     resume jobs and listeners on this instance.
 * @param hideData Whether the page hides keys, payloads and exception messages.
 * @param slow Hold or wait time after which a lock with waiters is reported as a problem.
 */
public record PageSettings(
        @DefaultValue("false") boolean actions,
        @DefaultValue("false") boolean hideData,
        @DefaultValue("5s") Duration slow) {
    /** The default settings. */
    public static final PageSettings DEFAULTS = new PageSettings(false, false, Duration.ofSeconds(5));

    static final String HIDDEN = "(hidden)";

    private static final int MAX_LENGTH = 512;

    /** Hides or truncates application data. */
    String display(@Nullable String data) {
        if (data == null || data.isEmpty()) {
            return "";
        } else if (hideData) {
            return HIDDEN;
        }
        return data.length() > MAX_LENGTH ? data.substring(0, MAX_LENGTH) + "…" : data;
    }

    String display(Resource resource) {
        return (resource.name() + " " + display(resource.key())).strip();
    }

    String display(Throwable failure) {
        return hideData ? failure.getClass().getName() : display(failure.toString());
    }
}
