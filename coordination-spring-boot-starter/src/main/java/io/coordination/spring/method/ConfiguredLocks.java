package io.coordination.spring.method;

import io.coordination.Internal;
import io.coordination.job.HoldLimits;
import io.coordination.lock.LockOptions;
import io.coordination.spring.settings.VariableNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The lock settings from the configuration.
 *
 * @param all the settings for every lock, unless a more specific setting exists
 * @param names the settings by lock name, which take precedence over all others
 * @param variables the entries of {@code names} that are defined only by environment variables
 * @param jobMaximumHold the maximum hold of a job that does not set one
 * @hidden
 */
@Internal
public record ConfiguredLocks(
        LockSettings all, Map<String, LockSettings> names, VariableNames variables, Duration jobMaximumHold) {

    public ConfiguredLocks {
        names = Map.copyOf(names);
    }

    /**
     * Uses only one record component: Spring hashes beans during startup, and the generated {@code hashCode} of a large
     * record is slow on its first call.
     */
    @Override
    public int hashCode() {
        return names.keySet().hashCode();
    }

    /** {@return the options of the locks that have their own settings} */
    public Map<String, LockOptions> namedOptions() {
        Map<String, LockOptions> options = new HashMap<>();
        names.forEach((name, settings) -> options.put(name, settings.options()));
        return options;
    }

    /**
     * Merges the settings for a lock. The settings for its name take precedence over the annotation, and both take
     * precedence over the settings for all locks.
     */
    public LockSettings resolveSettings(String name, LockSettings annotated) {
        return ownSettings(name, annotated).orElse(all);
    }

    /** Like {@link #resolveSettings}, for the lock of a job. */
    public LockSettings resolveJobSettings(String name, LockSettings annotated) {
        LockSettings jobs = new LockSettings(LockOptions.defaults().withMaximumHold(jobMaximumHold), null, null);
        return resolveSettings(name, annotated.orElse(jobs));
    }

    /** {@return the options for the lock of a job that has no annotation} */
    public LockOptions jobOptions(String name) {
        return resolveJobSettings(name, LockSettings.NONE).options();
    }

    /** Like {@link #resolveSettings}, without the settings for all locks. */
    public LockSettings ownSettings(String name, LockSettings annotated) {
        return names.getOrDefault(variables.entryFor(name), LockSettings.NONE).orElse(annotated);
    }

    /** {@return the limits of a job whose lock has the given options} */
    public static HoldLimits jobLimits(LockOptions options) {
        Duration maximum = options.renew() ? options.maximumHold() : options.lease();
        Duration minimum = options.minimumHold();
        return new HoldLimits(minimum, maximum.compareTo(minimum) < 0 ? minimum : maximum);
    }
}
