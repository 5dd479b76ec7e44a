package io.coordination.spring.message;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;

/** Modules that give Jackson 2 the abilities that Jackson 3 has by itself. */
final class Jackson2Modules {

    private static final Set<String> STANDARD = Set.of(
            "com.fasterxml.jackson.datatype.jdk8.Jdk8Module",
            "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule",
            "com.fasterxml.jackson.module.paramnames.ParameterNamesModule");

    private Jackson2Modules() {}

    /** Returns those that are on the class path. A mapper ignores a module that it has already. */
    static List<Module> builtIntoJackson3() {
        return ServiceLoader.load(Module.class).stream()
                .filter(module -> STANDARD.contains(module.type().getName()))
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** The starter's own records have these two types, and the application may lack the module for {@code java.time}. */
    static Module reportedTimes() {
        return new SimpleModule("coordination-times")
                .addSerializer(Instant.class, ToStringSerializer.instance)
                .addSerializer(Duration.class, ToStringSerializer.instance)
                .addDeserializer(Instant.class, parsing(Instant::parse))
                .addDeserializer(Duration.class, parsing(Duration::parse));
    }

    private static <T> JsonDeserializer<T> parsing(Function<String, T> parse) {
        return new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                return parse.apply(json.getText());
            }
        };
    }
}
