package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Aliases for names that Jackson 2 and Jackson 3 spell differently. Deserialization accepts all spellings and prefers
 * the native one.
 */
final class Aliases {

    private static final Pattern SETTER_WITH_CAPITALS = Pattern.compile("set((\\p{Lu}{2,})(.*))");

    private Aliases() {}

    /** Jackson 2 writes the name of an enum constant, whereas Jackson 3 writes its {@code toString()} value. */
    static void addTo(String[][] aliases, Enum<?>[] constants) {
        for (int i = 0; i < constants.length; i++) {
            aliases[i] = Stream.concat(
                            Stream.ofNullable(aliases[i]).flatMap(Stream::of),
                            Stream.of(constants[i].name(), constants[i].toString()))
                    .filter(Objects::nonNull)
                    .toArray(String[]::new);
        }
    }

    /**
     * Jackson 2 names the property of {@code setETag} "etag", whereas Jackson 3 names it "eTag" or "ETag".
     *
     * @return the aliases, or null if the member is not such a setter or an annotation names the property
     */
    static <N> @Nullable List<N> of(
            @Nullable AnnotatedElement member,
            Predicate<Class<? extends Annotation>> hasAnnotation,
            Function<String, N> nameFactory) {
        if (!(member instanceof Method method)
                || Stream.of(JsonAlias.class, JsonProperty.class, JsonSetter.class)
                        .anyMatch(hasAnnotation)) {
            return null;
        }
        Matcher setter = SETTER_WITH_CAPITALS.matcher(method.getName());
        if (!setter.matches()) {
            return null;
        }
        String capitalized = setter.group(1);
        return Stream.of(
                        setter.group(2).toLowerCase(Locale.ROOT) + setter.group(3),
                        StringUtils.uncapitalize(capitalized),
                        capitalized)
                .map(nameFactory)
                .toList();
    }
}
