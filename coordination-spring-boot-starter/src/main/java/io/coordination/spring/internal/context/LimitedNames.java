package io.coordination.spring.internal.context;

import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.WarningLimit;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of distinct names in meter tags to {@value #MAX_NAMES}; all further names share one tag value. This
 * keeps an application that derives names from data from flooding its registry. Thread-safe.
 */
public final class LimitedNames {

    public static final int MAX_NAMES = 1000;
    public static final String OTHER = "(other)";

    private static final Logger log = LoggerFactory.getLogger(LimitedNames.class);

    private final String kind;
    private final Set<String> knownNames = ConcurrentHashMap.newKeySet();
    private final WarningLimit warning = new WarningLimit();

    /**
     * Creates an empty set of names.
     *
     * @param kind the kind of object that the names identify, used in the warning
     */
    public LimitedNames(String kind) {
        this.kind = kind;
    }

    public String toTagValue(String name) {
        if (knownNames.contains(name) || (knownNames.size() < MAX_NAMES && tryAdd(name))) {
            return name;
        }
        if (warning.once()) {
            log.warn(
                    "More than {} {} names are in use: the meters of \"{}\" and of all further names are"
                            + " reported under \"{}\". Use the name for a category, and the key to identify an"
                            + " individual item.",
                    MAX_NAMES,
                    kind,
                    LogText.of(name),
                    OTHER);
        }
        return OTHER;
    }

    private boolean tryAdd(String name) {
        synchronized (knownNames) {
            return (knownNames.size() < MAX_NAMES && knownNames.add(name)) || knownNames.contains(name);
        }
    }

    /** Makes room for another name. */
    public void remove(String name) {
        knownNames.remove(name);
    }
}
