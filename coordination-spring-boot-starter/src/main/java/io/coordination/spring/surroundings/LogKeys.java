package io.coordination.spring.surroundings;

import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Puts the id and the name of an operation into the MDC while its code runs. */
public final class LogKeys implements OperationSurroundings {

    public static final String ID = "operation.id";

    public static final String NAME = "operation.name";

    @Override
    public Surrounding of(String id, Operation<?> operation) {
        String name = operation.name();
        return () -> {
            String previousId = MDC.get(ID);
            String previousName = MDC.get(NAME);
            MDC.put(ID, id);
            MDC.put(NAME, name);
            return () -> {
                restore(ID, previousId);
                restore(NAME, previousName);
            };
        };
    }

    private static void restore(String key, @Nullable String previousValue) {
        if (previousValue == null) {
            MDC.remove(key);
        } else {
            MDC.put(key, previousValue);
        }
    }
}
