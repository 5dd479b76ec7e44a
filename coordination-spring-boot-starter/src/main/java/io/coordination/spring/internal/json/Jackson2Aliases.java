package io.coordination.spring.internal.json;

import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies {@link Aliases} to Jackson 2. */
final class Jackson2Aliases extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public void findEnumAliases(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
        Aliases.addTo(aliases, constants);
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(Annotated member) {
        return Aliases.of(member.getAnnotated(), member::hasAnnotation, PropertyName::construct);
    }
}
