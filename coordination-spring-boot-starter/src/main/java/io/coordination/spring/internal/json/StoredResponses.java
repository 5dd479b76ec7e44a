package io.coordination.spring.internal.json;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.method.HandlerMethod;

/** Converts a {@code ResponseEntity}, which Jackson cannot read, to the form in which the journal stores it and back. */
public record StoredResponses(Mapper mapper) {

    /** Compared by name, because spring-web is optional. */
    private static final String RESPONSE_ENTITY = "org.springframework.http.ResponseEntity";

    record StoredResponse<T>(
            int status,
            Map<String, List<String>> headers,
            @Nullable T body) {}

    /** Stands for the undeclared class of a body that is sent under a JSON view. */
    @SuppressWarnings("UnusedTypeParameter")
    private interface InView<V> {}

    /** The headers that may carry a credential. It belongs to the first caller, and the journal is plain text. */
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?i).*(authorization|authentication-info|cookie|secret|password|jwt|session-?id).*"
                    + "|(x-)?token|.*(auth|access|refresh|\\bid|session|security|csrf|xsrf|api)[-_]?(token|key)");

    /** Returns the type under which the journal stores the method's result. */
    public static Type withViewOf(Method method, Type result) {
        Class<?> view = isResponse(result) && isUntyped(result) ? viewOf(method) : null;
        return view == null
                ? result
                : ResolvableType.forClassWithGenerics(
                                ResolvableType.forType(result).toClass(),
                                ResolvableType.forClassWithGenerics(InView.class, view))
                        .getType();
    }

    private static @Nullable Class<?> viewOf(Method method) {
        // By name, because Jackson is optional
        MergedAnnotation<?> view = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                .get("com.fasterxml.jackson.annotation.JsonView");
        return view.isPresent() && view.getClassArray("value").length == 1 ? view.getClassArray("value")[0] : null;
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
        return value != null && isResponse(declared) ? Web.store(value, declared, mapper) : value;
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
        Class<?> body = bodyType(response).toClass();
        return body == Object.class || body == InView.class;
    }

    /** Loaded only if spring-web is present. */
    private static final class Web {

        /** Spring MVC keeps the controller's method in this attribute of the request. */
        private static final String HANDLER = "org.springframework.web.servlet.HandlerMapping.bestMatchingHandler";

        static StoredResponse<Object> store(Object value, Type declared, Mapper mapper) {
            ResponseEntity<?> response = (ResponseEntity<?>) value;
            Map<String, List<String>> headers = new LinkedHashMap<>();
            response.getHeaders().forEach((name, values) -> headers.put(name, new ArrayList<>(values)));
            headers.keySet().removeIf(CREDENTIAL.asMatchPredicate());
            Object body = response.getBody();
            return new StoredResponse<>(
                    response.getStatusCode().value(),
                    headers,
                    body != null && isUntyped(declared) ? UntypedBody.of(body, findView(declared), mapper) : body);
        }

        /** The method of a service may return the response, and leave the view to its controller. */
        private static @Nullable Class<?> findView(Type declared) {
            if (bodyType(declared).toClass() == InView.class) {
                return bodyType(declared).resolveGeneric();
            }
            RequestAttributes request = RequestContextHolder.getRequestAttributes();
            return request != null
                            && request.getAttribute(HANDLER, RequestAttributes.SCOPE_REQUEST)
                                    instanceof HandlerMethod handler
                    ? viewOf(handler.getMethod())
                    : null;
        }

        /** Earlier releases have stored credentials. */
        static Object restore(StoredResponse<?> stored, Mapper mapper) {
            HttpHeaders headers = new HttpHeaders();
            stored.headers().forEach((name, values) -> {
                if (!CREDENTIAL.matcher(name).matches()) {
                    values.forEach(text -> headers.add(name, text));
                }
            });
            return ResponseEntity.status(stored.status())
                    .headers(headers)
                    .body(stored.body() instanceof UntypedBody untyped ? untyped.restore(mapper) : stored.body());
        }
    }
}
