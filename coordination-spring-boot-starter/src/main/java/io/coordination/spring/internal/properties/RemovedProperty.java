package io.coordination.spring.internal.properties;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/**
 * A property that no longer exists. The metadata for IDEs has the same list.
 *
 * @param acceptedValues the values that ask for today's behavior
 * @param upgradeStep what to do if the property has another value
 */
public record RemovedProperty(ConfigurationPropertyName name, Set<String> acceptedValues, String upgradeStep) {

    private static final Set<String> TRUE_VALUES = Set.of("true", "yes", "on", "1");

    public static final List<RemovedProperty> ALL = List.of(
            of(
                    "defaults",
                    Set.of("v2"),
                    "There is one set of defaults. Follow the upgrade steps from 0.7 in the changelog, and delete the property."),
            of(
                    "strict-types",
                    TRUE_VALUES,
                    "A listener gets only the types that it declares. Give its class the name of the messages with @MessageType, and delete this property and coordination.defaults."),
            of("on-demand", TRUE_VALUES, "Links and tables are set up when a feature needs them. Delete the property."),
            of(
                    "messages.follow-durable-topics",
                    TRUE_VALUES,
                    "A topic that is durable on one instance is durable on all. Delete the property."),
            of(
                    "messages.strict-transactions",
                    TRUE_VALUES,
                    "Startup fails if a listener's transaction cannot record its message. Correct the listeners that the log has warned of, and delete the property."),
            of(
                    "jdbc.require-tables",
                    TRUE_VALUES,
                    "Each feature in use needs its tables. Run their scripts, or set coordination.jdbc.initialize-schema=always, and delete the property."),
            of(
                    "jobs.own-threads",
                    TRUE_VALUES,
                    "Each run of a job has its own thread. Name a scheduler in @Scheduled for jobs that need one, and delete the property."),
            of(
                    "operations.release-slot-on-lock-wait",
                    TRUE_VALUES,
                    "An operation frees its slot while it waits for a lock. Give one key to operations that must not overlap, and delete the property."),
            of(
                    "peers.ssl.legacy-cipher",
                    Setting.FALSE_VALUES,
                    "Discovered instances always link with TLS. Delete the property."));

    private static RemovedProperty of(String name, Set<String> acceptedValues, String upgradeStep) {
        return new RemovedProperty(PropertyNames.ROOT.append(name), acceptedValues, upgradeStep);
    }

    /** Whether the properties show that the listeners of release 0.7 got only the types that they declared. */
    public static boolean showsStrictTypes(Environment environment) {
        return Setting.of("coordination.defaults").matches(environment)
                || Setting.of("coordination.strict-types").matches(environment);
    }

    /** An empty value counts as not set. */
    boolean accepts(String value) {
        return value.isBlank() || acceptedValues.contains(value.strip().toLowerCase(Locale.ROOT));
    }
}
