package io.coordination.spring.internal.json;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.util.NameTransformer;

/**
 * Writes a value with the type id of its runtime class, unless its declared type already requires an id. Jackson's own
 * wrapper does not support unwrapping or the check for empty values.
 */
final class TypeIdWriter extends ValueSerializer<Object> {

    private final ValueSerializer<Object> serializer;
    private final TypeSerializer typeSerializer;

    @SuppressWarnings("unchecked")
    TypeIdWriter(ValueSerializer<?> serializer, TypeSerializer typeSerializer) {
        this.serializer = (ValueSerializer<Object>) serializer;
        this.typeSerializer = typeSerializer;
    }

    @Override
    public void serialize(Object value, JsonGenerator json, SerializationContext context) {
        serializer.serializeWithType(value, json, context, typeSerializer);
    }

    @Override
    public void serializeWithType(
            Object value, JsonGenerator json, SerializationContext context, TypeSerializer declared) {
        serializer.serializeWithType(value, json, context, declared);
    }

    @Override
    public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
        return new TypeIdWriter(context.handleSecondaryContextualization(serializer, property), typeSerializer);
    }

    @Override
    public @Nullable ValueSerializer<?> withIgnoredProperties(Set<String> names) {
        ValueSerializer<?> changed = serializer.withIgnoredProperties(names);
        return changed == null ? null : new TypeIdWriter(changed, typeSerializer);
    }

    /** An unwrapped value cannot carry a type id. */
    @Override
    public ValueSerializer<Object> unwrappingSerializer(NameTransformer names) {
        return serializer.unwrappingSerializer(names);
    }

    @Override
    public boolean isEmpty(SerializationContext context, Object value) {
        return serializer.isEmpty(context, value);
    }

    @Override
    public boolean usesObjectId() {
        return serializer.usesObjectId();
    }
}
