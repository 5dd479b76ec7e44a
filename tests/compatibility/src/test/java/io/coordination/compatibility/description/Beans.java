package io.coordination.compatibility.description;

import io.coordination.Internal;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.util.ClassUtils;

/**
 * Describes the starter's beans that back off if the application defines a bean of the same name or type, regardless of
 * the configuration, and the types that a running application can inject.
 */
final class Beans {

    private static final String CONFIGURATION_CLASS_PATTERN = "classpath*:"
            + ClassUtils.classPackageAsResourcePath(CoordinationAutoConfiguration.class) + "/**/*Configuration*.class";

    private Beans() {}

    static Stream<Fact> facts() {
        MetadataReaderFactory readerFactory = new SimpleMetadataReaderFactory();
        try {
            return Arrays.stream(new PathMatchingResourcePatternResolver().getResources(CONFIGURATION_CLASS_PATTERN))
                    .map(file -> readMetadata(readerFactory, file))
                    .flatMap(type -> type.getAnnotatedMethods(ConditionalOnMissingBean.class.getName()).stream())
                    .flatMap(Beans::facts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Stream<Fact> injectableIn(ApplicationContext application) {
        String node = application.getEnvironment().getRequiredProperty("coordination.node-id");
        return Arrays.stream(application.getBeanDefinitionNames())
                .filter(name -> name.startsWith("coordination"))
                .<Class<?>>map(application::getType)
                .flatMap(
                        type -> Stream.concat(Stream.of(type), ClassUtils.getAllInterfacesForClassAsSet(type).stream()))
                .filter(Beans::isApi)
                .map(type -> new Fact("bean " + type.getSimpleName(), "instance", node));
    }

    private static boolean isApi(Class<?> type) {
        return type.getName().startsWith("io.coordination.")
                && !type.getName().contains(".internal.")
                && Modifier.isPublic(type.getModifiers())
                && !type.getNestHost().isAnnotationPresent(Internal.class);
    }

    private static AnnotationMetadata readMetadata(MetadataReaderFactory readerFactory, Resource file) {
        try {
            return readerFactory.getMetadataReader(file).getAnnotationMetadata();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Fact> facts(MethodMetadata bean) {
        MergedAnnotation<ConditionalOnMissingBean> condition =
                bean.getAnnotations().get(ConditionalOnMissingBean.class);
        String subject = "replaceable bean " + bean.getMethodName();
        Optional<String[]> names = condition.getValue("name", String[].class).filter(isNotEmpty());
        Optional<String[]> types = condition.getValue("value", String[].class).filter(isNotEmpty());
        return Stream.concat(
                Arrays.stream(names.orElse(new String[0])).map(name -> new Fact(subject, "name", name)),
                // Default to the bean's own type if the condition specifies neither a name nor a type
                Arrays.stream(types.orElse(names.isPresent() ? new String[0] : new String[] {bean.getReturnTypeName()}))
                        .map(type -> new Fact(subject, "type", ClassUtils.getShortName(type))));
    }

    private static Predicate<String[]> isNotEmpty() {
        return values -> values.length > 0;
    }
}
