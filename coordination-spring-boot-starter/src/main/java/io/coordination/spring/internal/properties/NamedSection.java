package io.coordination.spring.internal.properties;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The map-valued properties, whose keys are chosen by the user. */
public enum NamedSection {
    LOCKS("coordination.locks.names", "A lock name", "-"),
    TOPICS("coordination.messages.topics", "A topic", "-"),
    GROUPS("coordination.election.groups", "The name of a group", "-"),
    // Joined with dots, as in releases 0.1 and 0.2, because instances of all releases must agree on node ids
    MEMBERS("coordination.peers.members", "A node id", ".");

    @SuppressWarnings("ImmutableEnumChecker") // ConfigurationPropertyName only caches its text and hash code
    private final ConfigurationPropertyName prefix;

    /** Describes the kind of key for the start of an error message, such as "A lock name". */
    final String keyDescription;

    /** Joins the words of a key that appears only in an environment variable. */
    final String separator;

    NamedSection(String prefix, String keyDescription, String separator) {
        this.prefix = ConfigurationPropertyName.of(prefix);
        this.keyDescription = keyDescription;
        this.separator = separator;
    }

    public ConfigurationPropertyName prefix() {
        return prefix;
    }

    /** Returns whether an entry has nested properties rather than a plain value. */
    boolean hasProperties() {
        return this != MEMBERS;
    }
}
