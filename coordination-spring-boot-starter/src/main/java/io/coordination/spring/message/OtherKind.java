package io.coordination.spring.message;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * Recognizes JSON of another type by its properties, as a payload does not name its type.
 *
 * @param own properties that only the declared type has
 * @param foreign properties that only the other type has
 */
record OtherKind(JsonMapper mapper, Set<String> own, Set<String> foreign) implements Predicate<Body> {

    /** Returns null if one type may be a part of the other one. */
    static @Nullable OtherKind of(JsonMapper mapper, Type declared, Type other) {
        Include written =
                mapper.serializationConfig().getDefaultPropertyInclusion().getValueInclusion();
        if (written != Include.ALWAYS && written != Include.USE_DEFAULTS) {
            // A missing property may just be empty
            return null;
        }
        Set<String> own = properties(mapper, declared);
        Set<String> foreign = properties(mapper, other);
        own.removeIf(foreign::remove);
        return own.isEmpty() || foreign.isEmpty() ? null : new OtherKind(mapper, own, foreign);
    }

    /** Empty for types whose JSON is not known from their class. */
    private static Set<String> properties(JsonMapper mapper, Type declared) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        JavaType type = mapper.constructType(declared);
        if (type.isAbstract()
                || type.isContainerType()
                || type.getRawClass().getName().startsWith("java.")) {
            return names;
        }
        DeserializationConfig config = mapper.deserializationConfig();
        ClassIntrospector classes = config.classIntrospectorInstance();
        var annotated = classes.introspectClassAnnotations(type);
        var annotations = config.getAnnotationIntrospector();
        var description = classes.introspectForDeserialization(type, annotated);
        if (annotations.findDeserializer(config, annotated) != null
                || annotations.findPolymorphicTypeInfo(config, annotated) != null
                || description.findAnySetterAccessor() != null
                || description.findJsonValueAccessor() != null) {
            return names;
        }
        for (BeanPropertyDefinition property : description.findProperties()) {
            if (property.getPrimaryMember() != null
                    && annotations.findUnwrappingNameTransformer(config, property.getPrimaryMember()) != null) {
                return new TreeSet<>();
            }
            names.add(property.getName());
            property.findAliases().forEach(alias -> names.add(alias.getSimpleName()));
        }
        return names;
    }

    @Override
    public boolean test(Body payload) {
        boolean hasForeign = false;
        try (JsonParser parser = mapper.createParser(payload.array(), payload.offset(), payload.length())) {
            parser.nextToken();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                if (own.contains(name)) {
                    return false;
                }
                hasForeign |= foreign.contains(name);
                parser.nextToken();
                parser.skipChildren();
            }
        }
        return hasForeign;
    }
}
