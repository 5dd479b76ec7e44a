package io.coordination.spring.autoconfigure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The page {@code docs/properties.md}, made from the configuration metadata. */
final class PropertiesPage {

    private static final String BEGINNING = """
        <!-- Made by PropertiesPageTests from the Javadoc of the properties. -->
        # Properties

        `<name>` is a name that you choose. With characters other than letters, digits, `-` and `_`, write it as `"[my.name]"`.
        Durations are written as `30s`, `1m30s`, `1.5s`, `5 minutes` or `PT5S`, also in annotations. Sizes are written as `64KB`, `16MB` or `16Mi`.

        An empty value, such as `${NAME:}`, stands for the default. Only for `coordination.jdbc.application` is it a value. An empty address of a member fails the start, and so does an empty `coordination.store` that overrides another.

        ## Environment variables

        Write a property in capitals, with `_` for each dot, and `_` or nothing for each dash: `COORDINATION_LOCKS_NAMES_SEND_INVOICES_WAIT_AT_MOST=5s`. Of a name, only the letters and digits count. So this variable fits the locks `send-invoices`, `sendInvoices` and `send.invoices`.

        If a file has an entry that fits, the variable overrides one property of that entry. The entry may be empty, as in `sendInvoices:`. Without such an entry:

        | variable for | applies to |
        |---|---|
        | a lock or a topic | the name that annotations or code use |
        | a durable topic, or a group | the name in lower case, with `-` for `_`. A durable topic of several words also needs a listener |
        | a member | the node id in lower case, with `.` for `_` |

        The start fails if such a variable ends with no property, or fits two names in files or annotations. The variables that Kubernetes sets for services are ignored.
        """;

    private static final Map<String, String> HEADINGS = headings();

    private final ConfigurationMetadata metadata;
    private final StringBuilder text = new StringBuilder(BEGINNING);

    PropertiesPage(ConfigurationMetadata metadata) {
        this.metadata = metadata;
    }

    private static Map<String, String> headings() {
        Map<String, String> headings = new LinkedHashMap<>();
        headings.put("coordination", "This instance");
        headings.put("coordination.locks", "Locks\n\nSee [locks](locks.md#settings).");
        headings.put(
                "coordination.peers",
                "Other instances\n\nSee [instances](instances.md), [voters](stores.md#a-majority-of-instances).");
        headings.put("coordination.jdbc", "Database\n\nSee [stores.md](stores.md#database).");
        headings.put("coordination.redis", "Redis\n\nSee [stores.md](stores.md#redis).");
        headings.put("coordination.operations", "Operations\n\nSee [operations.md](operations.md).");
        headings.put("coordination.messages", "Messages\n\nSee [messages.md](messages.md).");
        headings.put("coordination.election", "Elections\n\nSee [election.md](election.md).");
        headings.put("coordination.websocket", "Browsers\n\nSee [browsers.md](browsers.md).");
        headings.put("coordination.page", "The page\n\nSee [page.md](page.md).");
        headings.put("management", "Actuator");
        return headings;
    }

    String text() {
        Map<String, Map<String, JsonNode>> sections = metadata.properties().entrySet().stream()
                .collect(Collectors.groupingBy(
                        property -> sectionOf(property.getKey()),
                        Collectors.toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, LinkedHashMap::new)));
        if (!HEADINGS.keySet().containsAll(sections.keySet())) {
            throw new AssertionError("Give each of " + sections.keySet() + " a heading.");
        }
        HEADINGS.forEach((section, heading) -> {
            text.append("\n## ").append(heading).append('\n');
            add(sections.getOrDefault(section, Map.of()));
        });
        return text.toString();
    }

    private static String sectionOf(String property) {
        String[] parts = property.split("\\.");
        boolean isAlone = parts.length == 2 || parts[0].equals("management");
        return isAlone ? parts[0] : parts[0] + "." + parts[1];
    }

    private void add(Map<String, JsonNode> properties) {
        Map<String, JsonNode> rows = new LinkedHashMap<>();
        Map<String, JsonNode> maps = new LinkedHashMap<>();
        properties.forEach((name, property) ->
                (metadata.propertiesUnderNamesOf(property).isEmpty() ? rows : maps).put(name, property));
        table(rows);
        maps.forEach((name, map) -> {
            text.append('\n').append(map.path("description").asString("")).append('\n');
            Map<String, JsonNode> under = new LinkedHashMap<>();
            metadata.propertiesUnderNamesOf(map)
                    .forEach((last, property) -> under.put(name + ".<name>." + last, property));
            String section = sectionOf(name);
            Set<String> keys = metadata.propertiesUnderNamesOf(map).keySet();
            if (keys.stream().allMatch(key -> rows.containsKey(section + "." + key))) {
                text.append("Under `" + name + ".<name>`, as above: `" + String.join("`, `", keys) + "`.\n");
            } else {
                table(under);
            }
        });
    }

    private void table(Map<String, JsonNode> properties) {
        if (properties.isEmpty()) {
            return;
        }
        text.append("\n| property | type, **default** | |\n|---|---|---|\n");
        properties.forEach((name, property) -> {
            Type type = Type.of(property.path("type").asString(""));
            List<String> cells = List.of(
                    "`" + name + type.afterTheName() + "`",
                    property.has("defaultValue") ? type.withDefault(property.path("defaultValue")) : type.inWords(),
                    property.path("description").asString(""));
            text.append("| ").append(String.join(" | ", cells)).append(" |\n");
        });
    }

    /** The type of a value, for somebody who writes one. */
    private record Type(String afterTheName, String inWords, boolean isEnum) {

        static Type of(String type) {
            return switch (type) {
                case "java.lang.String" -> new Type("", "text", false);
                case "java.lang.Integer" -> new Type("", "number", false);
                case "java.lang.Boolean" -> new Type("", "`true`, `false`", false);
                case "java.time.Duration" -> new Type("", "duration", false);
                case "org.springframework.util.unit.DataSize" -> new Type("", "size", false);
                case "java.util.List<java.lang.String>" -> new Type("", "list of texts", false);
                case "java.util.Map<java.lang.String,java.lang.String>" -> new Type(".<name>", "text", false);
                default -> new Type("", valuesOf(type), true);
            };
        }

        String withDefault(JsonNode value) {
            String written = "`" + (isEnum ? kebab(value.asString()) : value.asString()) + "`";
            return inWords.contains(written)
                    ? inWords.replace(written, "**" + written + "**")
                    : inWords + ", **" + written + "**";
        }

        private static String valuesOf(String type) {
            try {
                List<String> values = new ArrayList<>();
                Arrays.stream(Class.forName(type).getEnumConstants())
                        .forEach(constant -> values.add("`" + kebab(((Enum<?>) constant).name()) + "`"));
                return String.join(", ", values);
            } catch (ClassNotFoundException e) {
                throw new AssertionError("Say how a value of " + type + " is written.", e);
            }
        }

        private static String kebab(String constant) {
            return constant.toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
