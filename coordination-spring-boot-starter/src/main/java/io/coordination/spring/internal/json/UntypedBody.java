package io.coordination.spring.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.InputStreamSource;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.json.MappingJacksonValue;

/**
 * The stored body of a response whose class the method does not declare. Spring writes a problem, bytes and text
 * differently from other values.
 *
 * @param bytes the body, or beside {@code json} how Jackson has sent it: the name of a JSON view, and after a line break
 *     the JSON under that view
 */
@SuppressWarnings("ArrayRecordComponent")
record UntypedBody(@Nullable String json, @Nullable ProblemDetail problem, byte @Nullable [] bytes) {

    /** The name of the view if the JSON is the same under all. */
    private static final String ANY_VIEW = "*";

    /** A value such as an id, which Spring would send as plain text if it were a string. */
    record JsonString(@JsonValue String value) {
        @Override
        public String toString() {
            return value;
        }
    }

    /** @param view the JSON view under which the body is sent, if one is known */
    @SuppressWarnings("removal") // Spring still supports the wrapper with Jackson 2
    static UntypedBody of(Object body, @Nullable Class<?> view, Mapper mapper) {
        if (body instanceof byte[] bytes) {
            return new UntypedBody(null, null, bytes);
        }
        if (body instanceof InputStreamSource) {
            throw new IllegalArgumentException(
                    "A stream cannot be stored as the body of a response. Return a byte array.");
        }
        if (mapper instanceof Jackson2Mapper && body instanceof MappingJacksonValue wrapper) {
            byte[] sent =
                    mapper.writeAsApplication(wrapper.getValue(), view == null ? wrapper.getSerializationView() : view);
            return new UntypedBody(new String(sent, UTF_8), null, ANY_VIEW.getBytes(UTF_8));
        }
        byte[] json = mapper.writeAsApplication(body, null);
        if (body instanceof ProblemDetail problem) {
            boolean isPlain = body.getClass() == ProblemDetail.class;
            return new UntypedBody(
                    null,
                    isPlain ? problem : (ProblemDetail) mapper.read(json, 0, json.length, ProblemDetail.class),
                    null);
        }
        String sent = Arrays.equals(json, mapper.writeAsApplication(body, UntypedBody.class))
                ? ANY_VIEW
                : view == null ? "" : view.getName() + "\n" + new String(mapper.writeAsApplication(body, view), UTF_8);
        return new UntypedBody(
                new String(json, UTF_8), null, body instanceof CharSequence ? null : sent.getBytes(UTF_8));
    }

    @Nullable
    Object restore(Mapper mapper) {
        if (json == null) {
            return problem != null ? problem : bytes;
        }
        Object value = mapper.readPlain(json.getBytes(UTF_8));
        String[] sent = (bytes == null ? "" : new String(bytes, UTF_8)).split("\n", 2);
        if (value instanceof String text) {
            return bytes == null ? text : new JsonString(text);
        }
        return sent[0].equals(ANY_VIEW)
                ? value
                : limitToView(
                        value, sent[0], sent.length == 1 ? null : mapper.readPlain(sent[1].getBytes(UTF_8)), mapper);
    }

    /** A map has no annotations, so a view would show all of its entries. */
    private static @Nullable Object limitToView(
            @Nullable Object value, String view, @Nullable Object shown, Mapper mapper) {
        if (value instanceof List<?> elements) {
            List<@Nullable Object> limited = new ArrayList<>();
            for (int i = 0; i < elements.size(); i++) {
                Object shownElement =
                        shown instanceof List<?> list && list.size() == elements.size() ? list.get(i) : null;
                limited.add(limitToView(elements.get(i), view, shownElement, mapper));
            }
            return limited;
        }
        return !(value instanceof Map<?, ?> entries)
                ? value
                : mapper.withViews(entries, active -> {
                    if (shown == null || !active.getName().equals(view)) {
                        throw new IllegalStateException(
                                "The operation has already succeeded, but its response was not stored under the JSON view "
                                        + active.getName()
                                        + ". Declare the class of the body instead of ResponseEntity<?>.");
                    }
                    return shown;
                });
    }
}
