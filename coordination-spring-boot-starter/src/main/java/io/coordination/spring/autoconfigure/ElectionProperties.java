package io.coordination.spring.autoconfigure;

import io.coordination.election.GroupSettings;
import io.coordination.election.GroupSettings.Preference;
import java.time.Duration;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code coordination.election}.
 *
 * @param groups Election groups by name, each with one leader at a time. Must be the same on all instances.
 */
public record ElectionProperties(@DefaultValue Map<String, Group> groups) {

    public ElectionProperties {
        groups = Map.copyOf(groups);
    }

    /**
     * How this instance takes part in the elections of one group.
     *
     * @param priority Priority of this instance, from -1000 to 1000; the highest wins.
     * @param mayLead Whether this instance can be elected. If not, it only tracks the current leader.
     * @param prefer Whether a leader stays until it shuts down, or hands over to an instance with a higher priority.
     * @param window How long candidates have to respond. An election ends sooner if all of them have responded.
     * @param lease Time after which the leadership of a crashed leader expires. Must be the same on all instances.
     * @param stopWithin How long a leader that steps down waits for its work to stop before it releases the lease
     *     anyway.
     */
    @ConfigurationPropertiesSource
    public record Group(
            @DefaultValue("0") int priority,
            @DefaultValue("true") boolean mayLead,
            @DefaultValue("sticky") Preference prefer,
            @DefaultValue("500ms") Duration window,
            @DefaultValue("10s") Duration lease,
            @DefaultValue("30s") Duration stopWithin) {

        /**
         * Rejects a group that is configured with a plain value instead of nested properties.
         *
         * @param text the configured value
         * @return never returns normally
         */
        public static Group valueOf(String text) {
            throw new IllegalArgumentException(
                    "A group must have at least one nested property, such as priority: 0, but was \"" + text + "\".");
        }

        GroupSettings settings() {
            return new GroupSettings(priority, mayLead, prefer, window, lease, stopWithin);
        }
    }
}
