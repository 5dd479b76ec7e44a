package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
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

/** The counterpart of {@link Jackson3Inspection}. */
final class Jackson2Inspection {

    private Jackson2Inspection() {}

    /** Adds the names of unknown properties to the set that the reader has as an attribute under this class. */
    static final class UnknownProperties extends DeserializationProblemHandler {

        @Override
        @SuppressWarnings("unchecked")
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser json,
                JsonDeserializer<?> deserializer,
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
        public JsonInclude.Value findPropertyInclusion(Annotated annotated) {
            return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
        }
    }

    /** Returns the tokens of the JSON, with objects of the given classes in place of its scalars. */
    static TokenBuffer convertScalars(ObjectMapper mapper, byte[] json, List<@Nullable Class<?>> classes)
            throws IOException {
        TokenBuffer tokens = new TokenBuffer(null, false);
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

    static @Nullable Map<String, String> writtenProperties(ObjectMapper mapper, Class<?> type) throws IOException {
        Map<String, String> members = new LinkedHashMap<>();
        AtomicBoolean isBean = new AtomicBoolean();
        mapper.acceptJsonFormatVisitor(type, new JsonFormatVisitorWrapper.Base() {
            @Override
            public JsonObjectFormatVisitor expectObjectFormat(JavaType visited) {
                isBean.set(visited.hasRawClass(type));
                return new JsonObjectFormatVisitor.Base(getProvider()) {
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

    static JacksonView inspect(ObjectMapper mapper, Class<?> type) {
        SerializationConfig config = mapper.getSerializationConfig();
        AnnotationIntrospector annotations = config.getAnnotationIntrospector();
        AnnotatedClass annotated = config.introspectClassAnnotations(type).getClassInfo();
        List<AnnotatedMember> members = new ArrayList<>();
        annotated.fields().forEach(members::add);
        annotated.memberMethods().forEach(members::add);
        Map<Member, Set<MemberRole>> roles = new HashMap<>();
        for (AnnotatedMember member : members) {
            JsonProperty.Access access = annotations.findPropertyAccess(member);
            AnnotationIntrospector.ReferenceProperty reference = annotations.findReferenceType(member);
            Set<MemberRole> found = EnumSet.noneOf(MemberRole.class);
            if (annotations.hasIgnoreMarker(member) || access == JsonProperty.Access.WRITE_ONLY) {
                found.add(MemberRole.HIDDEN);
            }
            if (access == JsonProperty.Access.READ_ONLY) {
                found.add(MemberRole.READ_ONLY);
            }
            if (Boolean.TRUE.equals(annotations.hasAnyGetter(member))) {
                found.add(MemberRole.ANY_GETTER);
            }
            if (found.contains(MemberRole.ANY_GETTER)
                    || (reference != null && reference.isBackReference())
                    || annotations.findInjectableValue(member) != null
                    || annotations.findUnwrappingNameTransformer(member) != null) {
                found.add(MemberRole.RESTORED);
            }
            if (member.hasAnnotation(JsonSerialize.class) || member.hasAnnotation(JsonIdentityReference.class)) {
                found.add(MemberRole.OWN_FORMAT);
            }
            roles.put(member.getMember(), found);
        }
        return new JacksonView(
                roles,
                Stream.ofNullable(annotations.findSubtypes(annotated))
                        .flatMap(List::stream)
                        .<Class<?>>map(NamedType::getType)
                        .toList());
    }
}
