package io.coordination.spring.internal.annotation;

import io.coordination.runtime.internal.WarningLimit;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.expression.TypeConverter;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardTypeConverter;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Converts expression values to text that is the same on all instances. For JDK types, it therefore bypasses the
 * application's formatters, which depend on the locale of a request.
 */
final class KeyText implements TypeConverter {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final SpelExpressionParser PARSER = new SpelExpressionParser();

    private final ExpressionText source;
    private final ConversionService conversionService;
    private final TypeConverter standardConverter = new StandardTypeConverter();
    private final WarningLimit warning = new WarningLimit();

    KeyText(ExpressionText source, ConversionService conversionService) {
        this.source = source;
        this.conversionService = conversionService;
    }

    /** Converts the result of a whole expression. Returns null if an application converter returns null. */
    @Nullable
    String of(Object value) {
        String portableText = portableText(value);
        Class<?> type = value.getClass();
        if (portableText != null && !hasCustomConverter(value)) {
            return portableText;
        }
        if (!BeanUtils.isSimpleValueType(type) && conversionService.canConvert(type, String.class)) {
            return conversionService.convert(value, String.class);
        }
        return value instanceof Enum<?> constant ? constant.name() : value.toString();
    }

    /**
     * Whether the application has its own converter for this record. Such a converter takes precedence, regardless of
     * how it formats the record's numbers. Spring's fallback converter calls {@code toString}.
     */
    private boolean hasCustomConverter(Object value) {
        return value instanceof Record
                && conversionService.canConvert(value.getClass(), String.class)
                && !EntityId.of(value.getClass()).isDeclared()
                && !PortableText.isMachineDependent(value)
                && !value.toString().equals(conversionService.convert(value, String.class));
    }

    @Override
    public boolean canConvert(@Nullable TypeDescriptor from, TypeDescriptor to) {
        return to.getType() == String.class || standardConverter.canConvert(from, to);
    }

    /** Converts values inside an expression: operands of a concatenation, and method arguments. */
    @Override
    public @Nullable Object convertValue(@Nullable Object value, @Nullable TypeDescriptor from, TypeDescriptor to) {
        if (value == null || to.getType() != String.class) {
            return standardConverter.convertValue(value, from, to);
        }
        String portableText = portableText(value);
        if (portableText != null) {
            return portableText;
        }
        Object unwrapped = ObjectUtils.unwrapOptional(value);
        if (unwrapped instanceof Collection<?> || ObjectUtils.isArray(unwrapped)) {
            Object elements = withPortableElements(unwrapped);
            return standardConverter.convertValue(elements, TypeDescriptor.forObject(elements), to);
        }
        return standardConverter.canConvert(from, to)
                ? standardConverter.convertValue(value, from, to)
                : value.toString();
    }

    private static @Nullable Object withPortableElements(@Nullable Object input) {
        Object value = input instanceof Optional<?> optional && optional.isPresent() ? optional.get() : input;
        if (value instanceof Collection<?> elements) {
            return elements.stream().map(KeyText::withPortableElements).toList();
        }
        if (ObjectUtils.isArray(value)) {
            return withPortableElements(Arrays.asList(ObjectUtils.toObjectArray(value)));
        }
        String portable = PortableText.of(value);
        return portable == null ? value : portable;
    }

    private @Nullable String portableText(Object value) {
        Object unwrapped = ObjectUtils.unwrapOptional(value);
        if (unwrapped == null || BeanUtils.isSimpleValueType(unwrapped.getClass())) {
            return PortableText.of(unwrapped);
        }
        EntityId id = EntityId.of(unwrapped.getClass());
        warnOnce(id, "%s.%s");
        return id.isDeclared()
                ? id.properties().stream()
                        .map(propertyName -> readIdProperty(unwrapped, propertyName))
                        .collect(Collectors.joining(", "))
                : PortableText.of(unwrapped);
    }

    /** Warns about an entity in a collection of keys, and suggests a projection. */
    void checkElement(Object element) {
        if (!BeanUtils.isSimpleValueType(element.getClass())) {
            warnOnce(EntityId.of(element.getClass()), "%s.![%s]");
        }
    }

    private void warnOnce(EntityId id, String suggestionFormat) {
        if (!id.properties().isEmpty() && warning.once()) {
            String path =
                    suggestionFormat.formatted(source.text(), id.properties().get(0));
            log.warn(
                    id.isDeclared()
                            ? "{} of {} is an entity, whose string form changes with its state, so its"
                                    + " id is used instead. Write \"{}\"."
                            : "{} of {} uses the whole string form of an object, so each change to the"
                                    + " object results in a different lock. Write \"{}\" if the id is enough.",
                    source,
                    MethodNames.describe(source.method()),
                    path);
        }
    }

    private String readIdProperty(Object entity, String propertyName) {
        Object id = PARSER.parseRaw(propertyName).getValue(entity);
        String text = id == null ? null : of(id);
        if (text == null) {
            throw source.invalidValueException("has no " + propertyName);
        }
        return text;
    }

    /**
     * The properties that identify an object while its other properties change.
     *
     * @param properties the identifying properties; empty if all properties identify the object
     * @param isDeclared whether they are annotated with {@code @Id} from any library. If not, the id is inferred from a
     *     property named "id".
     */
    record EntityId(List<String> properties, boolean isDeclared) {

        private static final Set<String> ID_ANNOTATION_NAMES = Set.of("Id", "EmbeddedId");
        private static final String DEFAULT_ID_PROPERTY = "id";

        private static final ClassValue<EntityId> CACHE = new ClassValue<>() {
            @Override
            protected EntityId computeValue(Class<?> type) {
                Set<String> declared = new TreeSet<>();
                ReflectionUtils.doWithFields(type, field -> declared.add(field.getName()), EntityId::isId);
                ReflectionUtils.doWithMethods(
                        type, getter -> declared.add(propertyName(getter.getName())), EntityId::isId);
                if (!declared.isEmpty()) {
                    return new EntityId(List.copyOf(declared), true);
                }
                List<String> propertyNames = PropertyPath.properties(type);
                return new EntityId(
                        propertyNames.size() > 1 && propertyNames.contains(DEFAULT_ID_PROPERTY)
                                ? List.of(DEFAULT_ID_PROPERTY)
                                : List.of(),
                        false);
            }
        };

        static EntityId of(Class<?> type) {
            return CACHE.get(type);
        }

        private static boolean isId(AnnotatedElement member) {
            return MergedAnnotations.from(member).stream()
                    .anyMatch(annotation ->
                            ID_ANNOTATION_NAMES.contains(annotation.getType().getSimpleName()));
        }

        private static String propertyName(String getter) {
            return getter.matches("get[A-Z].*") ? StringUtils.uncapitalizeAsProperty(getter.substring(3)) : getter;
        }
    }
}
