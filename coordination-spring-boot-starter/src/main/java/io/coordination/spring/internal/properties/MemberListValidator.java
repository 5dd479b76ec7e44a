package io.coordination.spring.internal.properties;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Rejects a member list that is spread over several property sources. Spring Boot merges the sources, so members from a
 * development profile would get votes in addition to the real members. One source must list all members; other sources
 * may override addresses.
 */
final class MemberListValidator {

    private static final ConfigurationPropertyName MEMBERS = ConfigurationPropertyName.of("coordination.peers.members");

    private MemberListValidator() {}

    static void check(Iterable<ConfigurationPropertySource> sources, Map<ConfigurationPropertyName, String> problems) {
        Map<String, TreeSet<String>> membersBySource = new TreeMap<>();
        TreeSet<String> allMembers = new TreeSet<>();
        for (ConfigurationPropertySource source : sources) {
            if (source instanceof IterableConfigurationPropertySource names) {
                TreeSet<String> members = new TreeSet<>();
                names.stream()
                        .filter(MEMBERS::isAncestorOf)
                        .forEach(name -> members.add(name.subName(MEMBERS.getNumberOfElements())
                                .toString()
                                .replaceAll("[\\[\\]]", "")));
                if (!members.isEmpty()) {
                    membersBySource.put(nameOf(source), members);
                    allMembers.addAll(members);
                }
            }
        }
        if (!membersBySource.isEmpty() && !membersBySource.containsValue(allMembers)) {
            problems.put(
                    MEMBERS,
                    "The members come from several property sources, none of which lists all of them: "
                            + membersBySource + ". List all voters in one source, and add no members in the others.");
        }
    }

    private static String nameOf(ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof PropertySource<?> named ? named.getName() : source.toString();
    }
}
