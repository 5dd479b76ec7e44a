package io.coordination.spring.method;

import io.coordination.Internal;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.lock.LockOptions;
import io.coordination.lock.OnLost;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a lock from one source, such as an annotation or the properties for its name.
 *
 * @param options the options that this source sets
 * @param whenBusy what happens to a call when the lock is busy; null if not set
 * @param onStoreFailure what happens to a call when the store does not respond; null if not set
 * @hidden
 */
@Internal
public record LockSettings(
        LockOptions options,
        @Nullable WhenBusy whenBusy,
        @Nullable OnStoreFailure onStoreFailure) {

    static final LockSettings NONE = new LockSettings(LockOptions.defaults(), null, null);

    /** Returns the settings of a source. An argument is null if the source does not set it. */
    public static LockSettings of(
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
        LockOptions options = LockOptions.defaults();
        // A retry interval, like a number of retries, replaces the wait of a more general source
        options = waitAtMost == null && retryInterval == null ? options : options.withWaitAtMost(waitAtMost);
        options = lease == null ? options : options.withLease(lease);
        options = retryInterval == null ? options : options.withRetryInterval(retryInterval);
        options = maxRetries == null ? options : options.withMaxRetries(maxRetries);
        options = maximumHold == null ? options : options.withMaximumHold(maximumHold);
        options = onLost == null ? options : options.withOnLost(onLost);
        options = renew == null ? options : options.withRenew(renew);
        options = minimumHold == null ? options : options.withMinimumHold(minimumHold);
        options = permits == null ? options : options.withPermits(permits);
        options = fenced == null ? options : options.withFenced(fenced);
        return new LockSettings(options, whenBusy, onStoreFailure);
    }

    /** Returns these settings, with unset values taken from more general settings. */
    LockSettings orElse(LockSettings fallback) {
        return new LockSettings(
                options.orElse(fallback.options),
                whenBusy == null ? fallback.whenBusy : whenBusy,
                onStoreFailure == null ? fallback.onStoreFailure : onStoreFailure);
    }
}
