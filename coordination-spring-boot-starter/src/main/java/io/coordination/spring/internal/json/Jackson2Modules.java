package io.coordination.spring.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializerBase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;

/** Modules that add Jackson 3's built-in features to Jackson 2. */
final class Jackson2Modules {

    private static final Set<String> STANDARD_MODULES = Set.of(
            "com.fasterxml.jackson.datatype.jdk8.Jdk8Module",
            "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule",
            "com.fasterxml.jackson.module.paramnames.ParameterNamesModule");

    private Jackson2Modules() {}

    /**
     * Returns the modules on the classpath whose features are built into Jackson 3. A mapper ignores modules that are
     * already registered.
     */
    static List<Module> findStandardModules() {
        return ServiceLoader.load(Module.class).stream()
                .filter(module -> STANDARD_MODULES.contains(module.type().getName()))
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /**
     * Jackson 3 writes a month as a one-based number, which Jackson 2 would read as a zero-based index. Both versions
     * can read the month's name.
     */
    static Module months() {
        return new SimpleModule("coordination-months")
                .addSerializer(Month.class, ToStringSerializer.instance)
                .addDeserializer(
                        Month.class,
                        stringDeserializer(
                                text -> text.matches("\\d+") ? Month.of(Integer.parseInt(text)) : Month.valueOf(text)));
    }

    /**
     * Writes locales as language tags, as Jackson 3 does. Otherwise, each version would misread the script in the other
     * version's format.
     */
    static Module locales() {
        return new SimpleModule("coordination-locales")
                .addSerializer(new ToStringSerializerBase(Locale.class) {
                    @Override
                    public String valueToString(Object locale) {
                        return Locale.ROOT.equals(locale) ? "" : ((Locale) locale).toLanguageTag();
                    }
                })
                .addDeserializer(
                        Locale.class, stringDeserializer(text -> Locale.forLanguageTag(text.replace('_', '-'))));
    }

    /**
     * Supports {@code Instant} and {@code Duration}, which the starter's own records use, because the application may
     * not have the {@code java.time} module.
     */
    static Module javaTimeTypes() {
        return new SimpleModule("coordination-times")
                .addSerializer(Instant.class, ToStringSerializer.instance)
                .addSerializer(Duration.class, ToStringSerializer.instance)
                .addDeserializer(Instant.class, stringDeserializer(Instant::parse))
                .addDeserializer(Duration.class, stringDeserializer(Duration::parse));
    }

    private static <T> JsonDeserializer<T> stringDeserializer(Function<String, T> parse) {
        return new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                return json.currentToken().isScalarValue()
                        ? parse.apply(json.getText())
                        : context.reportInputMismatch(
                                this, "The value must be a string, but starts with %s", json.getText());
            }
        };
    }
}
