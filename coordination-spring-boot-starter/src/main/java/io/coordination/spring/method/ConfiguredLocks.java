package io.coordination.spring.method;

import io.coordination.lock.LockOptions;
import io.coordination.spring.settings.VariableNames;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings of locks in the configuration.
 *
 * @param all for every lock, unless there is a more specific setting
 * @param names for the locks of a name; they go before everything else
 * @param variables those of {@code names} that only environment variables give
 */
public record ConfiguredLocks(LockSettings all, Map<String, LockSettings> names, VariableNames variables) {

    public ConfiguredLocks {
        names = Map.copyOf(names);
    }

    /** Creates settings whose names are all exact. */
    public ConfiguredLocks(LockSettings all, Map<String, LockSettings> names) {
        this(all, names, VariableNames.NONE);
    }

    /** Uses one component only: Spring looks for beans by their hash while it starts, and that of a large record takes long to link. */
    @Override
    public int hashCode() {
        return names.keySet().hashCode();
    }

    /** {@return the options of locks that have settings of their own, for calls without options} */
    public Map<String, LockOptions> namedOptions() {
        Map<String, LockOptions> options = new HashMap<>();
        names.keySet()
                .forEach(name ->
                        options.put(name, settings(name, LockSettings.NONE).over(LockOptions.defaults())));
        return options;
    }

    /** Settings for this name go before the annotation, and both before the settings for all locks. */
    LockSettings settings(String name, LockSettings annotated) {
        return names.getOrDefault(variables.entryFor(name), LockSettings.NONE).over(annotated.over(all));
    }
}
