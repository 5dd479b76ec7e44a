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
 * @param groups Groups of which one instance at a time is the leader, by their names; the same on all instances.
 */
public record ElectionProperties(@DefaultValue Map<String, Group> groups) {

    public ElectionProperties {
        groups = Map.copyOf(groups);
    }

    /**
     * How this instance takes part in the elections of one group.
     *
     * @param priority Priority of this instance, from -1000 to 1000; the highest wins.
     * @param mayLead Whether this instance can be elected. If not, it only knows who leads.
     * @param prefer Whether a leader stays until it ends, or hands over to an instance with a higher priority.
     * @param window How long candidates have to answer; an election is over sooner if all have.
     * @param lease How long leadership outlives a leader that has died; the same on all instances.
     * @param stopWithin How long a leader that steps down waits for its work to end before it releases the lease anyway.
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
         * Refuses a group that has a value in place of properties.
         *
         * @param text what stands there
         * @return never
         */
        public static Group valueOf(String text) {
            throw new IllegalArgumentException(
                    "A group has at least one property of its own, such as priority: 0, but was \"" + text + "\".");
        }

        GroupSettings settings() {
            return new GroupSettings(priority, mayLead, prefer, window, lease, stopWithin);
        }
    }
}
