package io.coordination.spring.internal.json;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;

/** Applies {@link Aliases} to Jackson 3. */
final class Jackson3Aliases extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public void findEnumAliases(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
        Aliases.addTo(aliases, constants);
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated member) {
        return Aliases.of(member.getAnnotated(), member::hasAnnotation, PropertyName::construct);
    }
}
