package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.NamingBase;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.DefaultSerializerProvider;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.ThrowingSupplier;

/** A {@link Mapper} for Jackson 2. Jackson's checked exceptions are wrapped in an {@code UncheckedIOException}. */
public final class Jackson2Mapper implements Mapper {

    private static final ObjectReader PLAIN_READER =
            new ObjectMapper().readerFor(Object.class).with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final ObjectMapper mapper;

    /** The application's mapper. */
    private final ObjectMapper original;

    private Jackson2Mapper(ObjectMapper mapper, ObjectMapper original) {
        this.original = original;
        this.mapper = mapper;
    }

    private Mapper derive(Consumer<ObjectMapper> change) {
        ObjectMapper copy = new CopiedObjectMapper(mapper);
        change.accept(copy);
        return new Jackson2Mapper(copy, original);
    }

    public static Mapper of(BeanFactory beans) {
        ObjectMapper bean = beans.getBeanProvider(ObjectMapper.class).getIfUnique();
        // Mappers for XML, YAML and CBOR are also of this type
        if (bean == null
                || !JsonFactory.FORMAT_NAME_JSON.equals(bean.getFactory().getFormatName())) {
            return of(new ObjectMapper().findAndRegisterModules());
        }
        return of(bean);
    }

    public static Mapper internal() {
        ObjectMapper mapper = applyCodecSettings(new ObjectMapper()).registerModule(Jackson2Modules.javaTimeTypes());
        return new Jackson2Mapper(mapper, mapper);
    }

    /** @param original the mapper whose modules and settings are copied; it is not modified */
    public static Mapper of(ObjectMapper original) {
        return new Jackson2Mapper(
                applyCodecSettings(new CopiedObjectMapper(original)
                        .registerModules(Jackson2Modules.findStandardModules())
                        .registerModules(Jackson2Modules.months(), Jackson2Modules.locales())),
                original);
    }

    private static ObjectMapper applyCodecSettings(ObjectMapper mapper) {
        // Keep a custom serializer provider if the application has set one
        if (mapper.getSerializerProvider() instanceof DefaultSerializerProvider.Impl defaultProvider) {
            mapper.setSerializerProvider(new Jackson2TypeIds(defaultProvider));
        }
        AnnotationIntrospector introspector = new Jackson2Introspector();
        return mapper.deactivateDefaultTyping()
                .setAnnotationIntrospectors(
                        AnnotationIntrospector.pair(
                                introspector, mapper.getSerializationConfig().getAnnotationIntrospector()),
                        new Jackson2Inspection.ReportingUnknown(
                                introspector, mapper.getDeserializationConfig().getAnnotationIntrospector()))
                .addHandler(new Jackson2Inspection.UnknownProperties())
                // A validator without rules allows no types
                .setPolymorphicTypeValidator(
                        BasicPolymorphicTypeValidator.builder().build())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                // Match the defaults of Jackson 3
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
    }

    @Override
    public Mapper forJournal() {
        return derive(copy -> copy.enable(JsonWriteFeature.ESCAPE_NON_ASCII.mappedFeature())
                .disable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRAP_ROOT_VALUE)
                .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.UNWRAP_ROOT_VALUE));
    }

    @Override
    public Mapper forFingerprints(Map<Class<?>, Function<Object, String>> keyConverters) {
        SimpleModule module = new SimpleModule("coordination-keys");
        keyConverters.forEach((type, converter) -> module.addKeySerializer(type, new StringValueSerializer(converter) {
            @Override
            public void serialize(Object key, JsonGenerator json, SerializerProvider context) throws IOException {
                json.writeFieldName(converter.apply(key));
            }
        }));
        // The fingerprints of earlier releases depend on this setting of the application
        boolean writesContextTimeZone = original.isEnabled(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE);
        return derive(
                copy -> copy.configure(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE, writesContextTimeZone)
                        .setPropertyNamingStrategy(new LowerCaseStrategy())
                        .registerModule(module));
    }

    @Override
    public Mapper convertingValues(Map<Class<?>, Function<Object, String>> converters) {
        SimpleModule module = new SimpleModule("coordination-values");
        converters.forEach((type, converter) -> module.addSerializer(type, new StringValueSerializer(converter)));
        return derive(copy -> copy.registerModule(module));
    }

    @Override
    public Mapper writingAllFields() {
        SerializationConfig config = mapper.getSerializationConfig();
        return derive(copy -> copy.setConfig(copy.getSerializationConfig()
                .with(MapperFeature.REQUIRE_SETTERS_FOR_GETTERS)
                .with(new Jackson2Inspection.IncludingAll(config.getAnnotationIntrospector()))));
    }

    @Override
    public void write(Object value, OutputStream output) {
        unchecked(() -> {
            mapper.writeValue(output, value);
            return output;
        });
    }

    @Override
    public @Nullable Object read(byte[] array, int offset, int length, Type type) {
        return unchecked(() -> mapper.readValue(array, offset, length, mapper.constructType(type)));
    }

    @Override
    public @Nullable Object read(
            byte[] json, Type type, List<@Nullable Class<?>> scalarClasses, Set<String> unknownProperties) {
        ObjectReader reader = mapper.readerFor(mapper.constructType(type))
                .withAttribute(Jackson2Inspection.UnknownProperties.class, unknownProperties);
        return unchecked(() -> scalarClasses.isEmpty()
                ? reader.readValue(json)
                : reader.readValue(Jackson2Inspection.convertScalars(mapper, json, scalarClasses)
                        .asParser(mapper)));
    }

    @Override
    public @Nullable Object readPartially(byte[] json, Type type) {
        return unchecked(() -> mapper.readerFor(mapper.constructType(type))
                .with(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .without(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
                .readValue(json));
    }

    @Override
    public List<String> pathOf(RuntimeException failure) {
        return failure.getCause() instanceof JsonMappingException jackson
                ? jackson.getPath().stream()
                        .map(JsonMappingException.Reference::getFieldName)
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    @Override
    public @Nullable Map<String, String> writtenProperties(Class<?> type) {
        return unchecked(() -> Optional.ofNullable(Jackson2Inspection.writtenProperties(mapper, type)))
                .orElse(null);
    }

    @Override
    public JacksonView inspect(Class<?> type) {
        return Jackson2Inspection.inspect(mapper, type);
    }

    @Override
    public byte[] writeAsApplication(Object value, @Nullable Class<?> view) {
        return unchecked(
                () -> (view == null ? original.writer() : original.writerWithView(view)).writeValueAsBytes(value));
    }

    @Override
    public Map<?, ?> withViews(Map<?, ?> entries, Function<Class<?>, Object> inView) {
        @SuppressWarnings("serial")
        final class ViewedMap extends LinkedHashMap<Object, Object> implements JsonSerializable {
            @Override
            public void serialize(JsonGenerator output, SerializerProvider context) throws IOException {
                Class<?> view = context.getActiveView();
                context.defaultSerializeValue(view == null ? new LinkedHashMap<>(this) : inView.apply(view), output);
            }

            @Override
            public void serializeWithType(JsonGenerator output, SerializerProvider context, TypeSerializer types)
                    throws IOException {
                serialize(output, context);
            }
        }
        ViewedMap map = new ViewedMap();
        map.putAll(entries);
        return map;
    }

    @Override
    public @Nullable Object readPlain(byte[] json) {
        return unchecked(() -> PLAIN_READER.readValue(json));
    }

    private static <T extends @Nullable Object> T unchecked(ThrowingSupplier<T> call) {
        return call.get((message, failure) -> new UncheckedIOException(message, (IOException) failure));
    }

    @Override
    public boolean omitsProperties() {
        Include inclusion =
                mapper.getSerializationConfig().getDefaultPropertyInclusion().getValueInclusion();
        return inclusion != Include.ALWAYS && inclusion != Include.USE_DEFAULTS;
    }

    @Override
    public List<String> propertyNames(Type declared) {
        JavaType type = mapper.constructType(declared);
        if (type.isAbstract() || type.isContainerType()) {
            return List.of();
        }
        DeserializationConfig config = mapper.getDeserializationConfig();
        BeanDescription description = config.introspect(type);
        var annotations = config.getAnnotationIntrospector();
        if (annotations.findDeserializer(description.getClassInfo()) != null
                || annotations.findPolymorphicTypeInfo(config, description.getClassInfo()) != null
                || description.findAnySetterAccessor() != null
                || description.findJsonValueAccessor() != null) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (BeanPropertyDefinition property : description.findProperties()) {
            if (property.getPrimaryMember() != null
                    && annotations.findUnwrappingNameTransformer(property.getPrimaryMember()) != null) {
                return List.of();
            }
            names.add(property.getName());
            property.findAliases().forEach(alias -> names.add(alias.getSimpleName()));
        }
        return names;
    }

    @Override
    public ResolvedType resolve(Type declared) {
        JavaType type = mapper.constructType(declared);
        return new ResolvedType(
                type.toCanonical(),
                type.getRawClass(),
                type.getContentType(),
                member -> mapper.getTypeFactory().resolveMemberType(member, type.getBindings()));
    }

    @Override
    public @Nullable Exception findDefinitionFailure(Type type, String json) {
        try {
            mapper.readValue(json, mapper.constructType(type));
            return null;
        } catch (IOException | RuntimeException failure) {
            return failure instanceof InvalidDefinitionException ? failure : null;
        }
    }

    /** Needed because {@code ObjectMapper.copy()} fails for application subclasses that do not override it. */
    private static final class CopiedObjectMapper extends ObjectMapper {

        private static final long serialVersionUID = 1L;

        CopiedObjectMapper(ObjectMapper original) {
            super(original);
        }
    }

    private static class StringValueSerializer extends JsonSerializer<Object> {

        private final Function<Object, String> converter;

        StringValueSerializer(Function<Object, String> converter) {
            this.converter = converter;
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializerProvider context) throws IOException {
            json.writeString(converter.apply(value));
        }

        @Override
        public void serializeWithType(
                Object value, JsonGenerator json, SerializerProvider context, TypeSerializer typeSerializer)
                throws IOException {
            serialize(value, json, context);
        }
    }

    /** A lower-case naming strategy that, unlike Jackson's own, does not depend on the default locale. */
    private static final class LowerCaseStrategy extends NamingBase {

        private static final long serialVersionUID = 1L;

        @Override
        public String translate(String propertyName) {
            return propertyName.toLowerCase(Locale.ROOT);
        }
    }
}
