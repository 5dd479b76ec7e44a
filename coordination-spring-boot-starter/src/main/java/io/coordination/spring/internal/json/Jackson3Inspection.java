package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Member;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.util.TokenBuffer;

/** Makes Jackson 3 reveal what it writes, leaves out and ignores. */
final class Jackson3Inspection {

    private Jackson3Inspection() {}

    /** Adds the names of unknown properties to the set that the reader has as an attribute under this class. */
    static final class UnknownProperties extends DeserializationProblemHandler {

        @Override
        @SuppressWarnings("unchecked")
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser json,
                ValueDeserializer<?> deserializer,
                Object bean,
                String name) {
            if (context.getAttribute(UnknownProperties.class) instanceof Set<?> names) {
                ((Set<String>) names).add(name);
            }
            return false;
        }
    }

    /** Disregards {@code ignoreUnknown}, which would hide a renamed property from {@link UnknownProperties}. */
    static final class ReportingUnknown extends AnnotationIntrospectorPair {

        private static final long serialVersionUID = 1L;

        ReportingUnknown(AnnotationIntrospector primary, AnnotationIntrospector secondary) {
            super(primary, secondary);
        }

        @Override
        public JsonIgnoreProperties.@Nullable Value findPropertyIgnoralByName(
                MapperConfig<?> config, Annotated annotated) {
            JsonIgnoreProperties.Value ignored = super.findPropertyIgnoralByName(config, annotated);
            return ignored == null ? null : ignored.withoutIgnoreUnknown();
        }
    }

    /** Includes null and empty properties, whatever the settings and annotations say. */
    static final class IncludingAll extends AnnotationIntrospectorPair {

        private static final long serialVersionUID = 1L;

        IncludingAll(AnnotationIntrospector original) {
            super(original, NopAnnotationIntrospector.instance);
        }

        @Override
        public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
            return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
        }
    }

    /** Returns the tokens of the JSON, with objects of the given classes in place of its scalars. */
    static TokenBuffer convertScalars(JsonMapper mapper, byte[] json, List<@Nullable Class<?>> classes) {
        TokenBuffer tokens = TokenBuffer.forGeneration();
        Iterator<@Nullable Class<?>> remaining = classes.iterator();
        try (JsonParser parser = mapper.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                Class<?> type = token.isScalarValue() && token != JsonToken.VALUE_NULL && remaining.hasNext()
                        ? remaining.next()
                        : null;
                Object value = type == null
                        ? null
                        : mapper.readerFor(type)
                                .without(
                                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                                        DeserializationFeature.UNWRAP_ROOT_VALUE)
                                .readValue(parser);
                if (value instanceof Long number) {
                    tokens.writeNumber(number.longValue());
                } else if (value instanceof BigDecimal number) {
                    tokens.writeNumber(number);
                } else if (type != null) {
                    tokens.writeEmbeddedObject(value);
                } else {
                    tokens.copyCurrentEvent(parser);
                }
            }
        }
        return tokens;
    }

    static @Nullable Map<String, String> writtenProperties(JsonMapper mapper, Class<?> type) {
        Map<String, String> members = new LinkedHashMap<>();
        AtomicBoolean isBean = new AtomicBoolean();
        mapper.acceptJsonFormatVisitor(type, new JsonFormatVisitorWrapper.Base() {
            @Override
            public JsonObjectFormatVisitor expectObjectFormat(JavaType visited) {
                isBean.set(visited.hasRawClass(type));
                return new JsonObjectFormatVisitor.Base(getContext()) {
                    @Override
                    public void property(BeanProperty property) {
                        optionalProperty(property);
                    }

                    @Override
                    public void optionalProperty(BeanProperty property) {
                        members.put(
                                property.getName(),
                                property.getMember() == null
                                        ? ""
                                        : property.getMember().getName());
                    }
                };
            }
        });
        return members.isEmpty() && !isBean.get() ? null : members;
    }

    static JacksonView inspect(JsonMapper mapper, Class<?> type) {
        SerializationConfig config = mapper.serializationConfig();
        AnnotationIntrospector annotations = config.getAnnotationIntrospector();
        AnnotatedClass annotated =
                config.classIntrospectorInstance().introspectClassAnnotations(mapper.constructType(type));
        List<AnnotatedMember> members = new ArrayList<>();
        annotated.fields().forEach(members::add);
        annotated.memberMethods().forEach(members::add);
        Map<Member, Set<MemberRole>> roles = new HashMap<>();
        for (AnnotatedMember member : members) {
            JsonProperty.Access access = annotations.findPropertyAccess(config, member);
            AnnotationIntrospector.ReferenceProperty reference = annotations.findReferenceType(config, member);
            Set<MemberRole> found = EnumSet.noneOf(MemberRole.class);
            if (annotations.hasIgnoreMarker(config, member) || access == JsonProperty.Access.WRITE_ONLY) {
                found.add(MemberRole.HIDDEN);
            }
            if (access == JsonProperty.Access.READ_ONLY) {
                found.add(MemberRole.READ_ONLY);
            }
            if (Boolean.TRUE.equals(annotations.hasAnyGetter(config, member))) {
                found.add(MemberRole.ANY_GETTER);
            }
            if (found.contains(MemberRole.ANY_GETTER)
                    || (reference != null && reference.isBackReference())
                    || annotations.findInjectableValue(config, member) != null
                    || annotations.findUnwrappingNameTransformer(config, member) != null) {
                found.add(MemberRole.RESTORED);
            }
            if (member.hasAnnotation(JsonSerialize.class) || member.hasAnnotation(JsonIdentityReference.class)) {
                found.add(MemberRole.OWN_FORMAT);
            }
            roles.put(member.getMember(), found);
        }
        return new JacksonView(
                roles,
                Stream.ofNullable(annotations.findSubtypes(config, annotated))
                        .flatMap(List::stream)
                        .<Class<?>>map(NamedType::getType)
                        .toList());
    }
}
