package io.coordination.spring.internal.lock;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Detects methods that use the same lock name with different numbers of permits. The larger number would violate the
 * other method's limit.
 */
public final class PermitCountValidator {
    private record Usage(String location, int permits) {}

    private final Map<String, Usage> firstUsages = new HashMap<>();

    public void check(String name, int permits, String location, List<String> problems) {
        Usage first = firstUsages.putIfAbsent(name, new Usage(location, permits));
        if (first != null && first.permits() != permits) {
            problems.add("the lock \"" + name + "\" has permits = " + permits + " here, but permits = "
                    + first.permits() + " on " + first.location()
                    + ". All uses of a name must have the same number. Change one of them, or set coordination.locks.names["
                    + name + "].permits.");
        }
    }

    public int permitsFor(String name) {
        return Objects.requireNonNull(firstUsages.get(name)).permits();
    }
}
