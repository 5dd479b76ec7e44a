package io.coordination.spring.internal.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.InputStreamSource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;

/** Converts a {@code ResponseEntity}, which Jackson cannot read, to the form in which the journal stores it and back. */
public final class StoredResponses {

    /** Compared by name, because spring-web is optional. */
    private static final String RESPONSE_ENTITY = "org.springframework.http.ResponseEntity";

    record StoredResponse<T>(
            int status,
            Map<String, List<String>> headers,
            @Nullable T body) {}

    /** A body whose class the method does not declare. Spring writes a problem and bytes differently from other values. */
    @SuppressWarnings("ArrayRecordComponent")
    record UntypedBody(@Nullable String json, @Nullable ProblemDetail problem, byte @Nullable [] bytes) {}

    private final Mapper mapper;

    public StoredResponses(Mapper mapper) {
        this.mapper = mapper;
    }

    /** Returns any other type than a response unchanged. */
    public Type toStoredType(Type declared) {
        if (!isResponse(declared)) {
            return declared;
        }
        ResolvableType body = isUntyped(declared) ? ResolvableType.forClass(UntypedBody.class) : bodyType(declared);
        return ResolvableType.forClassWithGenerics(StoredResponse.class, body).getType();
    }

    public @Nullable Object toStored(@Nullable Object value, Type declared) {
        return value != null && isResponse(declared) ? Web.store(value, isUntyped(declared), mapper) : value;
    }

    public @Nullable Object restore(@Nullable Object value, Type declared) {
        return isResponse(declared) && value instanceof StoredResponse<?> stored ? Web.restore(stored, mapper) : value;
    }

    private static boolean isResponse(Type type) {
        return (type instanceof ParameterizedType generic ? generic.getRawType() : type)
                .getTypeName()
                .equals(RESPONSE_ENTITY);
    }

    private static ResolvableType bodyType(Type response) {
        return ResolvableType.forType(response).getGeneric();
    }

    private static boolean isUntyped(Type response) {
        return bodyType(response).toClass() == Object.class;
    }

    /** Loaded only if spring-web is present. */
    private static final class Web {

        static StoredResponse<Object> store(Object value, boolean isUntyped, Mapper mapper) {
            ResponseEntity<?> response = (ResponseEntity<?>) value;
            Map<String, List<String>> headers = new LinkedHashMap<>();
            response.getHeaders().forEach((name, values) -> {
                // A cookie may be a credential, and belongs to the first caller's session
                if (!name.equalsIgnoreCase(HttpHeaders.SET_COOKIE) && !name.equalsIgnoreCase("Set-Cookie2")) {
                    headers.put(name, new ArrayList<>(values));
                }
            });
            Object body = response.getBody();
            return new StoredResponse<>(
                    response.getStatusCode().value(),
                    headers,
                    body != null && isUntyped ? storeUntyped(body, mapper) : body);
        }

        private static UntypedBody storeUntyped(Object body, Mapper mapper) {
            if (body instanceof byte[] bytes) {
                return new UntypedBody(null, null, bytes);
            }
            if (body instanceof InputStreamSource) {
                throw new IllegalArgumentException(
                        "A stream cannot be stored as the body of a response. Return a byte array.");
            }
            return body.getClass() == ProblemDetail.class
                    ? new UntypedBody(null, (ProblemDetail) body, null)
                    : new UntypedBody(new String(mapper.writeAsApplication(body), StandardCharsets.UTF_8), null, null);
        }

        static Object restore(StoredResponse<?> stored, Mapper mapper) {
            return ResponseEntity.status(stored.status())
                    .headers(headers ->
                            stored.headers().forEach((name, values) -> values.forEach(text -> headers.add(name, text))))
                    .body(
                            stored.body() instanceof UntypedBody untyped
                                    ? restoreUntyped(untyped, mapper)
                                    : stored.body());
        }

        private static @Nullable Object restoreUntyped(UntypedBody body, Mapper mapper) {
            String json = body.json();
            if (json != null) {
                return mapper.readPlain(json.getBytes(StandardCharsets.UTF_8));
            }
            return body.problem() != null ? body.problem() : body.bytes();
        }
    }
}
