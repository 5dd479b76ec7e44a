package io.coordination.spring.autoconfigure;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The maps among the properties. The user chooses their keys. */
enum NamedSection {
    LOCKS("coordination.locks.names", "A lock name", "-"),
    TOPICS("coordination.messages.topics", "A topic", "-"),
    GROUPS("coordination.election.groups", "The name of a group", "-"),
    // With dots, as in releases 0.1 and 0.2: instances of all releases must agree on node ids
    MEMBERS("coordination.peers.members", "A node id", ".");

    @SuppressWarnings("ImmutableEnumChecker") // it only caches its text and hash
    private final ConfigurationPropertyName prefix;

    private final String keyDescription;
    private final String separator;

    NamedSection(String prefix, String keyDescription, String separator) {
        this.prefix = ConfigurationPropertyName.of(prefix);
        this.keyDescription = keyDescription;
        this.separator = separator;
    }

    ConfigurationPropertyName prefix() {
        return prefix;
    }

    /** Names the kind of key at the beginning of an error message, such as "A lock name". */
    String keyDescription() {
        return keyDescription;
    }

    /** Joins the words of a key that only an environment variable spells. */
    String separator() {
        return separator;
    }

    /** Whether an entry has properties. If not, it is a value. */
    boolean hasProperties() {
        return this != MEMBERS;
    }
}
