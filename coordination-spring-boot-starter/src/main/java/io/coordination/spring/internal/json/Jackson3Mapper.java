package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.io.OutputStream;
import java.lang.reflect.Type;
import java.time.Month;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.PropertyNamingStrategies.NamingBase;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.cfg.SerializationContexts;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** A {@link Mapper} for Jackson 3. */
public final class Jackson3Mapper implements Mapper {

    private final JsonMapper mapper;
    private final SingletonSupplier<JsonMapper> settingFinalFields;

    /** The application's mapper. */
    private final JsonMapper original;

    private Jackson3Mapper(JsonMapper.Builder builder, JsonMapper original) {
        this.mapper = builder.build();
        this.settingFinalFields = SingletonSupplier.of(() -> mapper.rebuild()
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .build());
        this.original = original;
    }

    private Mapper derive(JsonMapper.Builder builder) {
        return new Jackson3Mapper(builder, original);
    }

    public static Mapper of(BeanFactory beans) {
        return of(beans.getBeanProvider(JsonMapper.class)
                .getIfUnique(() -> JsonMapper.builder().findAndAddModules().build()));
    }

    public static Mapper internal() {
        return of(new JsonMapper());
    }

    /** @param original the mapper whose modules and settings are copied; it is not modified */
    public static Mapper of(JsonMapper original) {
        JsonMapper.Builder builder = original.rebuild();
        // Keep custom serialization contexts if the application has set them
        if (builder.serializationContexts().getClass() == SerializationContexts.DefaultImpl.class) {
            builder.serializationContexts(new ErasedTypeIds());
        }
        if (!builder.isEnabled(DateTimeFeature.ONE_BASED_MONTHS)) {
            // Other instances would read a zero-based index as the previous month
            builder.addModule(
                    new SimpleModule("coordination-months").addSerializer(Month.class, ToStringSerializer.instance));
        }
        return new Jackson3Mapper(
                builder.deactivateDefaultTyping()
                        .addHandler(new Jackson3Inspection.UnknownProperties())
                        .annotationIntrospector(new Jackson3Inspection.ReportingUnknown(
                                new Jackson3Aliases(),
                                AnnotationIntrospectorPair.create(
                                        builder.annotationIntrospector(), new DeducedTypes())))
                        // A validator without rules allows no types
                        .polymorphicTypeValidator(
                                BasicPolymorphicTypeValidator.builder().build())
                        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                        .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                        .disable(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                        .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID),
                original);
    }

    @Override
    public Mapper forJournal() {
        return derive(mapper.rebuild()
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .disable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRAP_ROOT_VALUE)
                .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.UNWRAP_ROOT_VALUE)
                .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS, DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS));
    }

    @Override
    public Mapper forFingerprints(Map<Class<?>, Function<Object, String>> keyConverters) {
        SimpleModule module = new SimpleModule("coordination-keys");
        keyConverters.forEach((type, converter) -> module.addKeySerializer(type, new StringValueSerializer(converter) {
            @Override
            public void serialize(Object key, JsonGenerator json, SerializationContext context) {
                json.writeName(converter.apply(key));
            }
        }));
        // The fingerprints of earlier releases depend on this setting of the application
        boolean writesContextTimeZone =
                original.serializationConfig().isEnabled(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE);
        return derive(mapper.rebuild()
                .configure(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE, writesContextTimeZone)
                .propertyNamingStrategy(new LowerCaseStrategy())
                .addModule(module));
    }

    @Override
    public Mapper convertingValues(Map<Class<?>, Function<Object, String>> converters) {
        SimpleModule module = new SimpleModule("coordination-values");
        converters.forEach((type, converter) -> module.addSerializer(type, new StringValueSerializer(converter)));
        return derive(mapper.rebuild().addModule(module));
    }

    @Override
    public Mapper writingAllFields() {
        JsonMapper.Builder builder = mapper.rebuild();
        return derive(builder.enable(MapperFeature.REQUIRE_SETTERS_FOR_GETTERS)
                .annotationIntrospector(new Jackson3Inspection.IncludingAll(builder.annotationIntrospector())));
    }

    @Override
    public void write(Object value, OutputStream output) {
        mapper.writeValue(output, value);
    }

    @Override
    public @Nullable Object read(byte[] array, int offset, int length, Type type) {
        return read(type, reader -> reader.readValue(array, offset, length));
    }

    /** Restores final fields, as Jackson 2 does. If one cannot be read, the constructor's values remain. */
    private @Nullable Object read(Type type, Function<ObjectReader, @Nullable Object> read) {
        try {
            return read.apply(settingFinalFields.obtain().readerFor(mapper.constructType(type)));
        } catch (RuntimeException failure) {
            return read.apply(mapper.readerFor(mapper.constructType(type)));
        }
    }

    @Override
    public @Nullable Object read(
            byte[] json, Type type, List<@Nullable Class<?>> scalarClasses, Set<String> unknownProperties) {
        return read(type, plain -> {
            ObjectReader reader = plain.withAttribute(Jackson3Inspection.UnknownProperties.class, unknownProperties);
            return scalarClasses.isEmpty()
                    ? reader.readValue(json)
                    : reader.readValue(Jackson3Inspection.convertScalars(mapper, json, scalarClasses));
        });
    }

    @Override
    public @Nullable Object readPartially(byte[] json, Type type) {
        return mapper.readerFor(mapper.constructType(type))
                .with(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .without(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
                .readValue(json);
    }

    @Override
    public List<String> pathOf(RuntimeException failure) {
        return failure instanceof JacksonException jackson
                ? jackson.getPath().stream()
                        .map(JacksonException.Reference::getPropertyName)
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    @Override
    public @Nullable Map<String, String> writtenProperties(Class<?> type) {
        return Jackson3Inspection.writtenProperties(mapper, type);
    }

    @Override
    public JacksonView inspect(Class<?> type) {
        return Jackson3Inspection.inspect(mapper, type);
    }

    @Override
    public byte[] writeAsApplication(Object value, @Nullable Class<?> view) {
        return (view == null ? original.writer() : original.writerWithView(view)).writeValueAsBytes(value);
    }

    @Override
    public Map<?, ?> withViews(Map<?, ?> entries, Function<Class<?>, Object> inView) {
        @SuppressWarnings("serial")
        final class ViewedMap extends LinkedHashMap<Object, Object> implements JacksonSerializable {
            @Override
            public void serialize(JsonGenerator output, SerializationContext context) {
                Class<?> view = context.getActiveView();
                context.writeValue(output, view == null ? new LinkedHashMap<>(this) : inView.apply(view));
            }

            @Override
            public void serializeWithType(JsonGenerator output, SerializationContext context, TypeSerializer types) {
                serialize(output, context);
            }
        }
        ViewedMap map = new ViewedMap();
        map.putAll(entries);
        return map;
    }

    @Override
    public @Nullable Object readPlain(byte[] json) {
        return JsonMapper.shared()
                .readerFor(Object.class)
                .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .readValue(json);
    }

    @Override
    public boolean omitsProperties() {
        Include inclusion =
                mapper.serializationConfig().getDefaultPropertyInclusion().getValueInclusion();
        return inclusion != Include.ALWAYS && inclusion != Include.USE_DEFAULTS;
    }

    @Override
    public List<String> propertyNames(Type declared) {
        JavaType type = mapper.constructType(declared);
        if (type.isAbstract() || type.isContainerType()) {
            return List.of();
        }
        DeserializationConfig config = mapper.deserializationConfig();
        ClassIntrospector classIntrospector = config.classIntrospectorInstance();
        var annotated = classIntrospector.introspectClassAnnotations(type);
        var annotations = config.getAnnotationIntrospector();
        var description = classIntrospector.introspectForDeserialization(type, annotated);
        if (annotations.findDeserializer(config, annotated) != null
                || annotations.findPolymorphicTypeInfo(config, annotated) != null
                || description.findAnySetterAccessor() != null
                || description.findJsonValueAccessor() != null) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (BeanPropertyDefinition property : description.findProperties()) {
            if (property.getPrimaryMember() != null
                    && annotations.findUnwrappingNameTransformer(config, property.getPrimaryMember()) != null) {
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
        } catch (RuntimeException failure) {
            return failure instanceof InvalidDefinitionException ? failure : null;
        }
    }

    private static class StringValueSerializer extends ValueSerializer<Object> {

        private final Function<Object, String> converter;

        StringValueSerializer(Function<Object, String> converter) {
            this.converter = converter;
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializationContext context) {
            json.writeString(converter.apply(value));
        }

        @Override
        public void serializeWithType(
                Object value, JsonGenerator json, SerializationContext context, TypeSerializer typeSerializer) {
            serialize(value, json, context);
        }
    }

    /** A lower-case naming strategy that, unlike Jackson's own, does not depend on the default locale. */
    private static final class LowerCaseStrategy extends NamingBase {

        private static final long serialVersionUID = 1L;

        @Override
        protected String translate(String name) {
            return name.toLowerCase(Locale.ROOT);
        }
    }

    /** Applies {@link Aliases} to Jackson 3. */
    private static final class Jackson3Aliases extends NopAnnotationIntrospector {

        private static final long serialVersionUID = 1L;

        @Override
        public void findEnumAliases(
                MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
            Aliases.addTo(aliases, constants);
        }

        @Override
        public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated member) {
            return Aliases.of(member.getAnnotated(), member::hasAnnotation, PropertyName::construct);
        }
    }
}
