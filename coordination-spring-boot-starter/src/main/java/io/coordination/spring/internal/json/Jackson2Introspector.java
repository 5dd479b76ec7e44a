package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonTypeIdResolver;
import com.fasterxml.jackson.databind.annotation.JsonTypeResolver;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.TypeNameIdResolver;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson 2 find the subtypes of a sealed type, as Jackson 3 does, and deduce subtypes in the same way as
 * {@link DeducedTypes}. It also adds the {@link Aliases}.
 */
final class Jackson2Introspector extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public void findEnumAliases(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
        Aliases.addTo(aliases, constants);
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(Annotated member) {
        return Aliases.of(member.getAnnotated(), member::hasAnnotation, PropertyName::construct);
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
        return annotated.getAnnotated() instanceof Class<?> type
                        && type.isSealed()
                        && !annotated.hasAnnotation(JsonSubTypes.class)
                ? Arrays.stream(type.getPermittedSubclasses())
                        .map(NamedType::new)
                        .toList()
                : null;
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
            MapperConfig<?> config, AnnotatedClass annotated, JavaType type) {
        return findDeductionResolver(config, annotated);
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findPropertyTypeResolver(
            MapperConfig<?> config, AnnotatedMember property, JavaType type) {
        return type.isContainerType() || type.isReferenceType() ? null : findDeductionResolver(config, property);
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findPropertyContentTypeResolver(
            MapperConfig<?> config, AnnotatedMember property, JavaType container) {
        return findDeductionResolver(config, property);
    }

    private static @Nullable TypeResolverBuilder<?> findDeductionResolver(MapperConfig<?> config, Annotated annotated) {
        JsonTypeInfo.Value typeInfo = config.getAnnotationIntrospector().findPolymorphicTypeInfo(config, annotated);
        boolean isCustom =
                annotated.hasAnnotation(JsonTypeResolver.class) || annotated.hasAnnotation(JsonTypeIdResolver.class);
        return typeInfo != null && typeInfo.getIdType() == JsonTypeInfo.Id.DEDUCTION && !isCustom
                ? new DeclaredSubtypesResolverBuilder(typeInfo)
                : null;
    }

    private static final class DeclaredSubtypesResolverBuilder extends StdTypeResolverBuilder {

        DeclaredSubtypesResolverBuilder(JsonTypeInfo.Value typeInfo) {
            super(typeInfo);
        }

        @Override
        protected TypeIdResolver idResolver(
                MapperConfig<?> config,
                JavaType baseType,
                PolymorphicTypeValidator validator,
                Collection<NamedType> subtypes,
                boolean forWriting,
                boolean forReading) {
            List<NamedType> byClassName = subtypes.stream()
                    .map(subtype ->
                            new NamedType(subtype.getType(), subtype.getType().getName()))
                    .toList();
            return TypeNameIdResolver.construct(config, baseType, byClassName, forWriting, forReading);
        }
    }
}
