package io.coordination.spring.internal.advice;

import io.coordination.spring.internal.advice.ThisTracker.Call;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Finds the methods that a method of a bean calls on the bean itself rather than on its proxy. It follows helper methods, lambdas, method references, inner classes, and the methods that Kotlin generates. Not thread-safe.
 */
final class CallsOnThis {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** @param methods the access flags by signature */
    private record ClassFile(ClassReader reader, Map<String, Integer> methods) {}

    private final Class<?> type;
    private final Set<String> wanted;

    /** The application's classes and interfaces in the bean's hierarchy, from the most specific to the least. */
    final List<Class<?>> hierarchy = new ArrayList<>();

    private final List<String> hierarchyNames = new ArrayList<>();
    private final Map<String, Optional<ClassFile>> files = new HashMap<>();
    private final Map<Call, List<Call>> callsByMethod = new HashMap<>();
    private final Set<String> fieldsWithBean = new HashSet<>();

    /** @param wanted the {@linkplain #signatureOf signatures} of the methods to find */
    CallsOnThis(Class<?> type, Set<String> wanted) {
        this.type = type;
        this.wanted = wanted;
        for (Class<?> current = type; current != null; current = current.getSuperclass()) {
            hierarchy.add(current);
        }
        hierarchy.addAll(ClassUtils.getAllInterfacesForClassAsSet(type));
        hierarchy.removeIf(member -> member.getName().startsWith("java.")
                || member.getName().startsWith("org.springframework.")
                        && member.getProtectionDomain() != type.getProtectionDomain());
        hierarchy.forEach(member -> hierarchyNames.add(Type.getInternalName(member)));
    }

    static String signatureOf(Method method) {
        return method.getName() + Type.getMethodDescriptor(method);
    }

    /** Returns the signatures of the wanted methods that the given method reaches. The search does not enter them. */
    Set<String> findFrom(Method caller) {
        Set<String> found = new LinkedHashSet<>();
        Call start = new Call(
                Type.getInternalName(caller.getDeclaringClass()),
                caller.getName(),
                Type.getMethodDescriptor(caller),
                false,
                Set.of(0));
        Set<Call> visited = new HashSet<>(Set.of(start));
        Deque<Call> pending = new ArrayDeque<>(visited);
        while (!pending.isEmpty()) {
            for (Call call : read(pending.poll())) {
                if (call.slots().contains(0)
                        && wanted.contains(call.signature())
                        && (call.isVirtual() || hierarchyNames.contains(call.owner()))) {
                    found.add(call.signature());
                } else {
                    resolve(call).stream().filter(visited::add).forEach(pending::add);
                }
            }
        }
        return found;
    }

    /** Returns the application's code that may use the bean because of this call, in the order in which to read it. */
    private List<Call> resolve(Call call) {
        if (call.name().equals("<init>") && isInnerClass(call.owner())) {
            return enterInnerClass(call);
        }
        if (call.slots().isEmpty()) {
            return List.of();
        }
        Integer access = file(call.owner())
                .map(file -> file.methods().get(call.signature()))
                .orElse(null);
        boolean isDispatched =
                call.isVirtual() && call.slots().contains(0) && (access == null || (access & Opcodes.ACC_PRIVATE) == 0);
        if (access != null && !isDispatched) {
            return List.of(call);
        }
        int first = isDispatched ? 0 : hierarchyNames.indexOf(call.owner());
        return first < 0 || !call.slots().contains(0)
                ? List.of()
                : hierarchyNames.stream()
                        .skip(first)
                        .filter(owner -> file(owner)
                                .filter(file -> file.methods().containsKey(call.signature()))
                                .isPresent())
                        .limit(1)
                        .map(owner -> new Call(owner, call.name(), call.descriptor(), false, call.slots()))
                        .toList();
    }

    /** Any method of a new object may be called. Its constructor comes first, because it shows which fields hold the bean. */
    private List<Call> enterInnerClass(Call constructor) {
        if (!constructor.slots().isEmpty()) {
            // The superclass of Kotlin's method references sets this field
            fieldsWithBean.add(constructor.owner() + ".receiver");
        }
        List<Call> methods = new ArrayList<>(List.of(constructor));
        for (String signature :
                file(constructor.owner()).map(file -> file.methods().keySet()).orElse(Set.of())) {
            int split = signature.indexOf('(');
            methods.add(new Call(
                    constructor.owner(), signature.substring(0, split), signature.substring(split), false, Set.of()));
        }
        return methods;
    }

    private boolean isInnerClass(String name) {
        return !hierarchyNames.contains(name)
                && hierarchyNames.stream().anyMatch(outer -> name.startsWith(outer + "$"));
    }

    private List<Call> read(Call method) {
        return callsByMethod.computeIfAbsent(method, key -> {
            ThisTracker tracker = new ThisTracker(method.slots(), fieldsWithBean, this::isInnerClass);
            file(method.owner())
                    .ifPresent(file -> visit(
                            file.reader(),
                            (signature, access) -> signature.equals(method.signature()) ? tracker : null));
            return tracker.calls;
        });
    }

    /** Empty for code outside the hierarchy, and for a class file that cannot be read. */
    private Optional<ClassFile> file(String name) {
        return files.computeIfAbsent(
                name, key -> hierarchyNames.contains(name) || isInnerClass(name) ? load(name) : Optional.empty());
    }

    private Optional<ClassFile> load(String name) {
        try (InputStream bytes = type.getResourceAsStream("/" + name + ".class")) {
            if (bytes == null) {
                return Optional.empty();
            }
            ClassFile file = new ClassFile(new ClassReader(bytes), new LinkedHashMap<>());
            visit(file.reader(), (signature, access) -> {
                file.methods().put(signature, access);
                return null;
            });
            return Optional.of(file);
        } catch (IOException | RuntimeException failure) {
            log.debug("The class file of {} could not be read", name, failure);
            return Optional.empty();
        }
    }

    static void visit(ClassReader reader, BiFunction<String, Integer, @Nullable MethodVisitor> methods) {
        reader.accept(
                new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] exceptions) {
                        return methods.apply(name + descriptor, access);
                    }
                },
                ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }
}
