package io.coordination.durable;

import io.coordination.Pause;
import io.coordination.runtime.SanitizingLogger;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Logs when one listener is paused, is resumed, or falls behind. Used only by the heartbeat. */
final class ListenerWarnings {

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");
    private static final long MAX_LAG_MICROS = TimeUnit.MINUTES.toMicros(1);
    private static final long REPEAT_AFTER_MICROS = TimeUnit.MINUTES.toMicros(10);

    private final ListenerName name;
    private final String node;
    private @Nullable Pause knownPause;

    /** The head of the log when the listener was last seen to keep up, and the time by which it should get there. */
    private long awaitedPosition;

    private long warnAt;

    /** Whether a call has failed on this instance since then. Set by any thread. */
    volatile boolean hasFailed;

    ListenerWarnings(ListenerName name, String node) {
        this.name = name;
        this.node = node;
    }

    void check(TopicProgress progress) {
        Pause pause = progress.findPause(name.name()).orElse(null);
        if (!Objects.equals(pause, knownPause)) {
            knownPause = pause;
            logChange(pause);
        }
        if (pause != null || handledPosition(progress) >= Math.min(awaitedPosition, progress.head())) {
            awaitedPosition = progress.head();
            hasFailed = false;
            warnAt = progress.now() + MAX_LAG_MICROS;
        } else if (progress.now() >= warnAt) {
            warnAt = progress.now() + REPEAT_AFTER_MICROS;
            log.warn(
                    "The listener \"{}\" of the topic \"{}\" is more than a minute behind. {}",
                    name.name(),
                    name.topic(),
                    hasFailed
                            ? "Its calls have failed, as logged above. Correct the cause of those failures."
                            : "Unless another instance logs its failures, it hangs, is too slow, or waits for connections of a full pool.");
        }
    }

    private long handledPosition(TopicProgress progress) {
        return progress.find(name.name(), node)
                .filter(instance -> instance.kind() == Cursor.Kind.READER)
                .map(Cursor::position)
                .or(() -> progress.find(name.name(), "").map(progress::handledPosition))
                .orElse(progress.head());
    }

    private void logChange(@Nullable Pause pause) {
        if (pause == null) {
            log.info("The listener \"{}\" is no longer paused.", name.name());
        } else {
            log.info(
                    "The listener \"{}\" was paused by {} at {}. Its messages wait.",
                    name.name(),
                    pause.by(),
                    pause.since());
        }
    }
}
