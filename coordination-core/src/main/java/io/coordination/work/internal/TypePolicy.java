package io.coordination.work.internal;

import io.coordination.runtime.SanitizingLogger;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Decides whether a problem with the type of a payload, argument or result is refused or logged. Thread-safe. */
public final class TypePolicy {

    private static final Logger log = SanitizingLogger.named("io.coordination.types");
    private static final int MAX_WARNINGS = 1_000;

    private final boolean isStrict;
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    public TypePolicy(boolean isStrict) {
        this.isStrict = isStrict;
    }

    public boolean isStrict() {
        return isStrict;
    }

    /**
     * Reports a problem.
     *
     * @param subject the listener, topic or operation, which the warning begins with
     * @throws IllegalArgumentException with the problem as its message, if types are strict
     */
    public void report(String subject, String problem) {
        if (isStrict) {
            throw new IllegalArgumentException(problem);
        }
        warnOnce(subject + ": " + problem + " With coordination.strict-types, this is refused.");
    }

    /** Logs each text once. After 1,000 different ones, the list starts over. */
    public void warnOnce(String warning) {
        if (warnings.add(warning)) {
            log.warn("{}", warning);
            if (warnings.size() > MAX_WARNINGS) {
                warnings.clear();
            }
        }
    }
}
