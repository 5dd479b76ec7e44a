package io.coordination.spring.method;

import io.coordination.Internal;
import io.coordination.job.HoldLimits;
import io.coordination.lock.LockOptions;
import io.coordination.spring.settings.VariableNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The lock settings from the configuration.
 *
 * @param all the settings for every lock, unless a more specific setting exists
 * @param names the settings by lock name, which take precedence over all others
 * @param variables the entries of {@code names} that are defined only by environment variables
 * @param jobMaximumHold the maximum hold of a job that does not set one; null to use that of all locks
 * @hidden
 */
@Internal
public record ConfiguredLocks(
        LockSettings all,
        Map<String, LockSettings> names,
        VariableNames variables,
        @Nullable Duration jobMaximumHold) {

    public ConfiguredLocks {
        names = Map.copyOf(names);
    }

    /** Creates settings in which jobs have the maximum hold of all locks. */
    public ConfiguredLocks(LockSettings all, Map<String, LockSettings> names, VariableNames variables) {
        this(all, names, variables, null);
    }

    /** Creates settings in which no lock name comes from an environment variable. */
    public ConfiguredLocks(LockSettings all, Map<String, LockSettings> names) {
        this(all, names, VariableNames.NONE);
    }

    /**
     * Uses only one record component: Spring hashes beans during startup, and the generated {@code hashCode} of a large
     * record is slow on its first call.
     */
    @Override
    public int hashCode() {
        return names.keySet().hashCode();
    }

    /** {@return the options of the locks that have their own settings, for calls that pass no options} */
    public Map<String, LockOptions> namedOptions() {
        Map<String, LockOptions> options = new HashMap<>();
        names.keySet()
                .forEach(name -> options.put(
                        name, resolveSettings(name, LockSettings.NONE).withDefaults(LockOptions.defaults())));
        return options;
    }

    /**
     * Merges the settings for a lock. The settings for its name take precedence over the annotation, and both take
     * precedence over the settings for all locks.
     */
    public LockSettings resolveSettings(String name, LockSettings annotated) {
        return names.getOrDefault(variables.entryFor(name), LockSettings.NONE)
                .withDefaults(annotated.withDefaults(all));
    }

    /** Like {@link #resolveSettings}, for the lock of a job. */
    public LockSettings resolveJobSettings(String name, LockSettings annotated) {
        LockSettings jobs = new LockSettings(null, null, null, null, jobMaximumHold, null, null, null, null, null);
        return resolveSettings(name, annotated.withDefaults(jobs));
    }

    /** {@return the options for the lock of a job that has no annotation} */
    public LockOptions jobOptions(String name) {
        return resolveJobSettings(name, LockSettings.NONE).withDefaults(LockOptions.defaults());
    }

    /** {@return the limits of a job that has no annotation} */
    public HoldLimits jobLimits(String name) {
        return jobLimits(name, LockSettings.NONE, jobOptions(name));
    }

    /**
     * Returns the limits of a job whose lock has the given options. A run counts as crashed at its maximum hold, unless
     * that is only the default of ordinary locks.
     */
    public HoldLimits jobLimits(String name, LockSettings annotated, LockOptions options) {
        Duration maximum = options.renew() ? options.maximumHold() : options.lease();
        boolean isConfigured = jobMaximumHold != null
                || ownSettings(name, annotated).maximumHold() != null
                || !options.renew()
                || !maximum.equals(LockOptions.defaults().maximumHold());
        Duration minimum = options.minimumHold();
        return new HoldLimits(minimum, maximum.compareTo(minimum) < 0 ? minimum : maximum, isConfigured);
    }

    /** Like {@link #resolveSettings}, without the settings for all locks. */
    public LockSettings ownSettings(String name, LockSettings annotated) {
        return names.getOrDefault(variables.entryFor(name), LockSettings.NONE).withDefaults(annotated);
    }
}
