package io.coordination.spring.internal.message;

import io.coordination.causal.Subscriber;
import io.coordination.channel.Member;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Warns about listeners that run once per node id if the application has, or will have, several node ids. Each listener
 * has its own logger, so that users can turn off the warning where this behavior is intended.
 *
 * @param members the other instances that are known at startup
 * @param isEmbedded whether the database is embedded, so that its data does not outlive this process
 */
public record ExactlyOnceWarnings(
        CoordinationProperties properties,
        Set<String> durableTopics,
        List<Member> members,
        BooleanSupplier isEmbedded) {

    private static final String LOGGER_PREFIX = "io.coordination.exactly-once.";

    public void warnAbout(Subscriber<?> listener) {
        boolean isDurable = durableTopics.contains(listener.topic());
        String reason = reason(isDurable);
        if (reason != null) {
            String loggerName = LOGGER_PREFIX + listener.name();
            LoggerFactory.getLogger(loggerName)
                    .warn(
                            "The listener \"{}\" has exactlyOnce, which means once for each node id."
                                    + " {} To handle each message once in the whole application, use"
                                    + " @CausalListener(oncePerApplication = true) instead."
                                    + " If every instance must handle each message, give each instance a stable"
                                    + " coordination.node-id, and turn this warning off with"
                                    + " logging.level.{}=error.",
                            listener.name(),
                            reason,
                            loggerName);
        }
    }

    private @Nullable String reason(boolean isDurable) {
        if (!members.isEmpty()) {
            return "The other instances, such as " + members.get(0).node() + ", handle the same messages again.";
        }
        boolean mayHaveOtherInstances =
                properties.effectiveStore() != Store.LOCAL || (isDurable && !isEmbedded.getAsBoolean());
        return properties.nodeId() == null && mayHaveOtherInstances
                ? "The node id is the host name, so an additional instance, or a replacement with a"
                        + " different host name, handles messages again."
                : null;
    }
}
