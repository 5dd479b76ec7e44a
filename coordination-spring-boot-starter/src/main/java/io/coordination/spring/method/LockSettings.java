package io.coordination.spring.method;

import io.coordination.Internal;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.lock.LockOptions;
import io.coordination.lock.OnLost;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a lock from one source. A component is null if that source does not set it. Components that are not
 * described here have the same meaning as in {@link LockOptions}.
 *
 * @param whenBusy what happens to a call when the lock is busy
 * @param onStoreFailure what happens to a call when the store does not respond
 * @hidden
 */
@Internal
public record LockSettings(
        @Nullable Duration lease,
        @Nullable Duration waitAtMost,
        @Nullable Duration retryInterval,
        @Nullable Integer maxRetries,
        @Nullable Duration maximumHold,
        @Nullable OnLost onLost,
        @Nullable Boolean renew,
        @Nullable Duration minimumHold,
        @Nullable WhenBusy whenBusy,
        @Nullable OnStoreFailure onStoreFailure,
        @Nullable Integer permits,
        @Nullable Boolean fenced) {

    static final LockSettings NONE = new LockSettings(null, null, null, null, null, null, null, null, null, null);

    /** Creates settings that leave fencing unset. */
    public LockSettings(
            @Nullable Duration lease,
            @Nullable Duration waitAtMost,
            @Nullable Duration retryInterval,
            @Nullable Integer maxRetries,
            @Nullable Duration maximumHold,
            @Nullable OnLost onLost,
            @Nullable Boolean renew,
            @Nullable Duration minimumHold,
            @Nullable WhenBusy whenBusy,
            @Nullable OnStoreFailure onStoreFailure,
            @Nullable Integer permits) {
        this(
                lease,
                waitAtMost,
                retryInterval,
                maxRetries,
                maximumHold,
                onLost,
                renew,
                minimumHold,
                whenBusy,
                onStoreFailure,
                permits,
                null);
    }

    /** Creates settings that leave the number of permits unset. */
    public LockSettings(
            @Nullable Duration lease,
            @Nullable Duration waitAtMost,
            @Nullable Duration retryInterval,
            @Nullable Integer maxRetries,
            @Nullable Duration maximumHold,
            @Nullable OnLost onLost,
            @Nullable Boolean renew,
            @Nullable Duration minimumHold,
            @Nullable WhenBusy whenBusy,
            @Nullable OnStoreFailure onStoreFailure) {
        this(
                lease,
                waitAtMost,
                retryInterval,
                maxRetries,
                maximumHold,
                onLost,
                renew,
                minimumHold,
                whenBusy,
                onStoreFailure,
                null);
    }

    /** Returns these settings, with unset values taken from more general settings. */
    LockSettings withDefaults(LockSettings fallback) {
        return new LockSettings(
                firstNonNull(lease, fallback.lease),
                definesWait() ? waitAtMost : fallback.waitAtMost,
                firstNonNull(retryInterval, fallback.retryInterval),
                firstNonNull(maxRetries, fallback.maxRetries),
                firstNonNull(maximumHold, fallback.maximumHold),
                firstNonNull(onLost, fallback.onLost),
                firstNonNull(renew, fallback.renew),
                firstNonNull(minimumHold, fallback.minimumHold),
                firstNonNull(whenBusy, fallback.whenBusy),
                firstNonNull(onStoreFailure, fallback.onStoreFailure),
                firstNonNull(permits, fallback.permits),
                firstNonNull(fenced, fallback.fenced));
    }

    // Retry settings from this source take precedence over waitAtMost from a more general source
    private boolean definesWait() {
        return waitAtMost != null || retryInterval != null || maxRetries != null;
    }

    public LockOptions withDefaults(LockOptions defaults) {
        return new LockOptions(
                lease == null ? defaults.lease() : lease,
                definesWait() ? waitAtMost : defaults.waitAtMost(),
                retryInterval == null ? defaults.retryInterval() : retryInterval,
                maxRetries == null ? defaults.maxRetries() : maxRetries,
                maximumHold == null ? defaults.maximumHold() : maximumHold,
                onLost == null ? defaults.onLost() : onLost,
                renew == null ? defaults.renew() : renew,
                minimumHold == null ? defaults.minimumHold() : minimumHold,
                permits == null ? defaults.permits() : permits,
                fenced == null ? defaults.fenced() : fenced);
    }

    private static <T> @Nullable T firstNonNull(@Nullable T specific, @Nullable T fallback) {
        return specific == null ? fallback : specific;
    }
}
