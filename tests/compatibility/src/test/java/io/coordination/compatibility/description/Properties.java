package io.coordination.compatibility.description;

import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Describes the configuration properties as listed in the starter's metadata. */
final class Properties {

    private static final Pattern MAP_OF_STARTER_TYPE =
            Pattern.compile("java\\.util\\.Map<java\\.lang\\.String,(io\\..+)>");
    private static final Pattern PACKAGE_PREFIX_PATTERN = Pattern.compile("\\b[a-z]+\\.");

    private Properties() {}

    static Stream<Fact> facts() {
        return facts("", "META-INF/spring-configuration-metadata.json");
    }

    private static Stream<Fact> facts(String prefix, String metadata) {
        return read(metadata).path("properties").valueStream().flatMap(property -> {
            String name = prefix + property.path("name").asString();
            String type = property.path("type").asString();
            String defaultValue =
                    property.has("defaultValue") ? property.path("defaultValue").asString() : "none";
            Stream<Fact> facts = Stream.of(
                    new Fact(
                            "property " + name,
                            "type",
                            PACKAGE_PREFIX_PATTERN.matcher(type).replaceAll("")),
                    new Fact("property " + name, "default", defaultValue));
            Matcher map = MAP_OF_STARTER_TYPE.matcher(type);
            return map.matches()
                    ? Stream.concat(
                            facts,
                            facts(name + ".*.", "META-INF/spring/configuration-metadata/" + map.group(1) + ".json"))
                    : facts;
        });
    }

    /** Reads a metadata file from the starter's jar, because other jars contain files with the same name. */
    private static JsonNode read(String metadata) {
        String starterLocation = CoordinationAutoConfiguration.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
        URL file = Properties.class
                .getClassLoader()
                .resources(metadata)
                .filter(url -> url.toString().contains(starterLocation))
                .findFirst()
                .orElseThrow();
        try (InputStream in = file.openStream()) {
            return JsonMapper.shared().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
