package io.coordination.spring.autoconfigure;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The property metadata that Spring Boot's annotation processor generated from the Javadoc. */
final class ConfigurationMetadata {

    private static final Pattern MAP_TYPE_PATTERN = Pattern.compile("java\\.util\\.Map<java\\.lang\\.String,(.+)>");

    private final JsonNode rootMetadata = read(file("META-INF/spring-configuration-metadata.json"));

    /** Returns the properties by name. A map with user-defined keys counts as a single property. */
    Map<String, JsonNode> properties() {
        Map<String, JsonNode> properties = byName(rootMetadata);
        properties.keySet().removeAll(removedProperties().keySet());
        return properties;
    }

    /** Returns the upgrade step of each removed property. */
    Map<String, String> removedProperties() {
        return rootMetadata
                .path("properties")
                .valueStream()
                .filter(property ->
                        property.path("deprecation").path("level").asString("").equals("error"))
                .collect(Collectors.toMap(
                        property -> property.path("name").asString(),
                        property -> property.path("deprecation").path("reason").asString()));
    }

    /** Returns the properties by name, with maps expanded and {@code <name>} in place of each user-defined key. */
    Map<String, JsonNode> propertiesWithMapsExpanded() {
        Map<String, JsonNode> expanded = new TreeMap<>();
        properties().forEach((name, property) -> {
            Map<String, JsonNode> nested = mapValueProperties(property);
            if (nested.isEmpty()) {
                expanded.put(name, property);
            } else {
                nested.forEach((suffix, nestedProperty) -> expanded.put(name + ".<name>." + suffix, nestedProperty));
            }
        });
        return expanded;
    }

    /**
     * Returns the properties of each entry of a map. The result is empty if the property is not a map or its values are
     * scalars.
     */
    Map<String, JsonNode> mapValueProperties(JsonNode property) {
        Matcher matcher = MAP_TYPE_PATTERN.matcher(property.path("type").asString(""));
        if (!matcher.matches()) {
            return Map.of();
        }
        Path file = file("META-INF/spring/configuration-metadata/" + matcher.group(1) + ".json");
        return Files.exists(file) ? byName(read(file)) : Map.of();
    }

    List<String> hints() {
        return rootMetadata
                .path("hints")
                .valueStream()
                .map(hint -> hint.path("name").asString(""))
                .toList();
    }

    private static Map<String, JsonNode> byName(JsonNode metadata) {
        Map<String, JsonNode> byName = new TreeMap<>();
        metadata.path("properties")
                .forEach(property -> byName.put(property.path("name").asString(""), property));
        return byName;
    }

    /** Resolves the path against the starter's classes, because several jars contain files with these names. */
    private static Path file(String path) {
        try {
            return Path.of(CoordinationProperties.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .resolve(path);
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    private static JsonNode read(Path file) {
        return JsonMapper.shared().readTree(file);
    }
}
