package io.coordination.spring.internal.json;

import java.lang.reflect.Member;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A class as Jackson sees it.
 *
 * @param roles the roles of its fields and methods
 * @param subtypes the subtypes that it declares
 */
public record JacksonView(Map<Member, Set<MemberRole>> roles, List<Class<?>> subtypes) {

    static final JacksonView EMPTY = new JacksonView(Map.of(), List.of());
}
