package io.coordination.spring.internal.annotation;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Validates a property path in an expression against the declared types, starting at a method argument. No problem is
 * reported if a value could be a subtype with more properties, because that would prevent a working application from
 * starting.
 */
public final class PropertyPath {

    /**
     * A member that is read by reflection.
     *
     * @param owner the type on which the member is looked up, which may inherit it
     */
    public record ReflectiveRead(Class<?> owner, Member member) {}

    private final List<ReflectiveRead> reads;
    private ResolvableType type;

    /** @param reads collects the member read by each step */
    PropertyPath(ResolvableType start, List<ReflectiveRead> reads) {
        this.type = start;
        this.reads = reads;
    }

    /** Advances by one step. Returns a description of the missing member, or null if there is no problem. */
    @Nullable
    String advance(SpelNode step) {
        Class<?> owner = type.resolve();
        ResolvableType previousType = type;
        type = ResolvableType.NONE;
        if (owner == null || !isFullyKnown(owner)) {
            return null;
        }
        if (step instanceof PropertyOrFieldReference property) {
            return resolveProperty(owner, previousType, property.getName());
        }
        if (step instanceof MethodReference call) {
            return method(owner, previousType, call);
        }
        return null;
    }

    private static boolean isFullyKnown(Class<?> owner) {
        return owner != Object.class
                && owner != Optional.class
                && !owner.isArray()
                && !owner.isPrimitive()
                && !Map.class.isAssignableFrom(owner)
                && !owner.isInterface()
                && !Modifier.isAbstract(owner.getModifiers());
    }

    private @Nullable String resolveProperty(Class<?> owner, ResolvableType ownerType, String name) {
        Method getter = getter(owner, name);
        if (getter != null) {
            reads.add(new ReflectiveRead(owner, getter));
            type = ResolvableType.forMethodReturnType(getter, ownerType.toClass());
            return null;
        }
        var field = ReflectionUtils.findField(owner, name);
        if (field != null && Modifier.isPublic(field.getModifiers())) {
            reads.add(new ReflectiveRead(owner, field));
            type = ResolvableType.forField(field, ownerType);
            return null;
        }
        return "uses the unknown property " + name + " of " + owner.getSimpleName() + ", which has "
                + (properties(owner).isEmpty() ? "none" : String.join(", ", properties(owner)));
    }

    /** The names of the readable properties, sorted. */
    static List<String> properties(Class<?> owner) {
        Stream<String> getters = Arrays.stream(BeanUtils.getPropertyDescriptors(owner))
                .filter(property -> property.getReadMethod() != null)
                .map(PropertyDescriptor::getName)
                .filter(property -> !property.equals("class"));
        Stream<String> components = owner.isRecord()
                ? Arrays.stream(owner.getRecordComponents()).map(RecordComponent::getName)
                : Stream.empty();
        return Stream.concat(getters, components).distinct().sorted().toList();
    }

    private static @Nullable Method getter(Class<?> owner, String name) {
        var descriptor = BeanUtils.getPropertyDescriptor(owner, name);
        if (descriptor == null) {
            descriptor = BeanUtils.getPropertyDescriptor(owner, StringUtils.uncapitalizeAsProperty(name));
        }
        if (descriptor != null && descriptor.getReadMethod() != null) {
            return descriptor.getReadMethod();
        }
        return Arrays.stream(owner.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == 0)
                .findFirst()
                .orElse(null);
    }

    private @Nullable String method(Class<?> owner, ResolvableType ownerType, MethodReference call) {
        List<Method> candidates = Arrays.stream(owner.getMethods())
                .filter(method -> method.getName().equals(call.getName()))
                .filter(method -> method.isVarArgs() || method.getParameterCount() == call.getChildCount())
                .toList();
        candidates.forEach(candidate -> reads.add(new ReflectiveRead(owner, candidate)));
        if (candidates.size() == 1) {
            type = ResolvableType.forMethodReturnType(candidates.get(0), ownerType.toClass());
        }
        return candidates.isEmpty()
                ? "calls the unknown method " + call.getName() + " of " + owner.getSimpleName()
                : null;
    }
}
