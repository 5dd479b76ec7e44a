package io.coordination.spring.internal.store;

import io.coordination.jdbc.internal.dialect.SetupException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;

/**
 * Finds the bean whose name is set in a property or, if the property is not set, the unique bean of the required type.
 */
final class NamedBean {

    private NamedBean() {}

    static <T> T find(Class<T> type, String property, @Nullable String name, ListableBeanFactory beans) {
        String candidates = String.join(", ", List.of(beans.getBeanNamesForType(type)));
        if (name == null) {
            try {
                return beans.getBean(type);
            } catch (NoUniqueBeanDefinitionException ambiguous) {
                throw new SetupException(
                        property,
                        null,
                        "There are several beans of type " + type.getSimpleName() + ", and none is primary: "
                                + candidates + ". Name one of them.");
            }
        }
        if (!List.of(beans.getBeanNamesForType(type)).contains(name)) {
            throw new SetupException(
                    property,
                    name,
                    "No " + type.getSimpleName() + " bean has this name. Available beans: " + candidates + ".");
        }
        return beans.getBean(name, type);
    }
}
