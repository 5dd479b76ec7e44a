package io.coordination.spring.actuate;

import io.coordination.Pause;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The pause of a job or a durable listener.
 *
 * @param by who has set the pause
 * @param ignored always false, because all instances obey a pause
 */
public record PauseRow(String by, @IsoText Instant since, boolean ignored) {

    static @Nullable PauseRow of(@Nullable Pause pause) {
        return pause == null ? null : new PauseRow(pause.by(), pause.since(), pause.isIgnored());
    }
}
