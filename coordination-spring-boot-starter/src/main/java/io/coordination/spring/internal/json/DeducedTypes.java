package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.PolymorphicTypeValidator;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import tools.jackson.databind.jsontype.impl.TypeNameIdResolver;

/**
 * Makes {@code @JsonTypeInfo(use = DEDUCTION)} work even though class names are rejected. Jackson normally loads the
 * deduced subtype by class name. This class looks that name up only among the declared subtypes, so a payload still
 * cannot load arbitrary classes.
 */
final class DeducedTypes extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable Object findTypeResolverBuilder(MapperConfig<?> config, Annotated annotated) {
        JsonTypeInfo.Value typeInfo = config.getAnnotationIntrospector().findPolymorphicTypeInfo(config, annotated);
        return typeInfo != null && typeInfo.getIdType() == JsonTypeInfo.Id.DEDUCTION
                ? new DeclaredSubtypesResolverBuilder(typeInfo)
                : null;
    }

    private static final class DeclaredSubtypesResolverBuilder extends StdTypeResolverBuilder {

        DeclaredSubtypesResolverBuilder(JsonTypeInfo.Value typeInfo) {
            super(typeInfo);
        }

        @Override
        protected TypeIdResolver idResolver(
                DatabindContext context,
                JavaType baseType,
                PolymorphicTypeValidator validator,
                Collection<NamedType> subtypes,
                boolean forWriting,
                boolean forReading) {
            if (_customIdResolver != null) {
                return _customIdResolver;
            }
            List<NamedType> byClassName = subtypes.stream()
                    .map(subtype ->
                            new NamedType(subtype.getType(), subtype.getType().getName()))
                    .toList();
            return TypeNameIdResolver.construct(context.getConfig(), baseType, byClassName, forWriting, forReading);
        }
    }
}
