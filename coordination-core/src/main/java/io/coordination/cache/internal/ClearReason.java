package io.coordination.cache.internal;

import java.util.Locale;

/** Why a cache is cleared. The ordinals are sent to other instances. Of two reasons, the later one is reported. */
public enum ClearReason {
    REQUESTED,
    TOO_MANY_KEYS,
    UNSUPPORTED_KEY,
    UNKNOWN_COMMIT,
    MISSED_EVICTIONS,
    UNREACHABLE,
    PAUSED,
    INSTANCE_LOST;

    /** The name in meters and on the dashboard. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
