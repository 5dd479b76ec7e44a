package io.coordination.causal.internal;

import io.coordination.work.internal.Headers;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The payload type of a listener, as it is compared with the {@link ClassesHeader} of a message. Thread-safe. */
public final class DeclaredType {

    /** Tells the name of a type argument from that of a payload. */
    static final String ARGUMENT = "<";

    private static final int MAX_KNOWN_HEADERS = 256;

    /**
     * A place where a message has another class than the listener declares.
     *
     * @param found the entries of the header
     * @param isNamesake whether the two have the same name
     */
    record Mismatch(List<String> found, Class<?> declared, boolean isNamesake) {}

    public final Type type;

    /** The present and former names of the type and of its arguments. */
    public final Set<String> names;

    private final List<String> ownNames;
    private final PayloadShape shape;
    private final Map<String, Optional<Mismatch>> byHeader = new ConcurrentHashMap<>();

    public DeclaredType(Type type) {
        this.type = type;
        this.shape = PayloadShape.ofType(type);
        this.ownNames = TypeNames.declaredBy(type);
        this.names = Stream.concat(ownNames.stream(), argumentNames(shape).map(ARGUMENT::concat))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Stream<String> argumentNames(PayloadShape shape) {
        return shape.arguments.values().stream()
                .flatMap(argument -> Stream.concat(
                        argument.classes.stream().flatMap(found -> TypeNames.declaredBy(found).stream()),
                        argumentNames(argument)));
    }

    /** Whether the message has the name of this type, and nothing shows that it is of another. */
    boolean isSelectedBy(Map<String, String> headers) {
        return !Collections.disjoint(ownNames, TypeNames.in(headers)) && findMismatch(headers) == null;
    }

    /** Whether the header shows that a payload of the other type is not of this one. */
    public boolean excludes(DeclaredType other) {
        return findMismatch(Map.of(ClassesHeader.NAME, ClassesHeader.write(other.shape, Headers.MAX_BYTES))) != null;
    }

    @Nullable
    Mismatch findMismatch(Map<String, String> headers) {
        String classes = headers.get(ClassesHeader.NAME);
        if (classes == null) {
            return null;
        }
        if (byHeader.size() > MAX_KNOWN_HEADERS) {
            byHeader.clear();
        }
        return byHeader.computeIfAbsent(classes, header -> compare(shape, "", ClassesHeader.read(header)))
                .orElse(null);
    }

    private static Optional<Mismatch> compare(PayloadShape declared, String path, Map<String, List<String>> places) {
        List<String> found = places.get(path);
        return declared.classes.stream()
                .flatMap(type -> Stream.ofNullable(found == null ? null : compare(type, path, found)))
                .findFirst()
                .or(() -> declared.arguments.entrySet().stream()
                        .flatMap(argument -> ClassesHeader.stepsTo(argument.getKey()).stream()
                                .flatMap(step -> compare(argument.getValue(), path + step, places).stream()))
                        .findFirst());
    }

    private static @Nullable Mismatch compare(Class<?> declared, String path, List<String> found) {
        List<String> declaredNames = TypeNames.declaredBy(declared);
        String kind = ClassesHeader.kindOf(declared);
        if (declaredNames.isEmpty() || found.get(0).startsWith(ClassesHeader.KIND)) {
            // Outside a generic class of the application, text and lists may be read as any type
            boolean isOtherKind = path.contains("/")
                    && !path.endsWith("{}")
                    && (kind == null ? !declaredNames.isEmpty() : !found.contains(kind));
            return isOtherKind ? new Mismatch(found, declared, false) : null;
        }
        List<String> sameName = found.stream()
                .filter(entry -> declaredNames.contains(ClassesHeader.nameOf(entry)))
                .toList();
        return sameName.stream().allMatch(entry -> isOtherClassHere(entry, declared))
                ? new Mismatch(sameName.isEmpty() ? found : sameName, declared, !sameName.isEmpty())
                : null;
    }

    /** A class that this application lacks may be the declared one before a move. No class is loaded. */
    private static boolean isOtherClassHere(String entry, Class<?> declared) {
        if (entry.startsWith(ClassesHeader.CHOSEN)
                || ClassesHeader.hasChosenName(declared)
                || entry.equals(declared.getName())) {
            return false;
        }
        ClassLoader loader = declared.getClassLoader();
        return loader != null && loader.getResource(entry.replace('.', '/') + ".class") != null;
    }
}
