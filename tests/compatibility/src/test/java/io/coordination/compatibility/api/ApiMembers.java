package io.coordination.compatibility.api;

import com.sun.source.util.JavacTask;
import io.coordination.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** Finds the types and members of a release that applications may use from Java. */
final class ApiMembers {

    private static final Set<String> IMPLICIT_ENUM_METHODS = Set.of("values", "valueOf");

    private final Map<String, Element> byName = new LinkedHashMap<>();
    private final OverriddenMethodFinder overriddenMethods;

    private ApiMembers(JavacTask analyzedTask) {
        this.overriddenMethods = new OverriddenMethodFinder(analyzedTask);
    }

    /** Returns the types and members by their names. */
    static Map<String, Element> find(JavacTask analyzedTask, Released release) {
        ApiMembers members = new ApiMembers(analyzedTask);
        release.types()
                .forEach(name -> members.inspect(analyzedTask.getElements().getTypeElement(name)));
        return members.byName;
    }

    private void inspect(TypeElement type) {
        if (!isPublicApi(type) || isKotlin(type)) {
            return;
        }
        byName.put(type.toString(), type);
        for (Element member : type.getEnclosedElements()) {
            if (member instanceof TypeElement nested) {
                inspect(nested);
            } else if (isPublicApi(member) && !isInherited(member, type)) {
                byName.put(type + "." + member, member);
            }
        }
    }

    /** Kotlin's declarations are internal or suspend, so a Java program cannot use them. */
    private static boolean isKotlin(TypeElement type) {
        return type.getAnnotationMirrors().stream()
                .anyMatch(
                        annotation -> annotation.getAnnotationType().toString().equals("kotlin.Metadata"));
    }

    private static boolean isPublicApi(Element element) {
        Set<Modifier> modifiers = element.getModifiers();
        return (modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.PROTECTED))
                && element.getKind() != ElementKind.RECORD_COMPONENT
                && element.getAnnotation(Internal.class) == null
                && !InternalTypes.appearIn(element + " " + element.asType());
    }

    /**
     * Whether the member is inherited. Such a member exists as long as the type keeps its supertypes, which the jar
     * comparison verifies.
     */
    private boolean isInherited(Element member, TypeElement type) {
        return member instanceof ExecutableElement method
                && (!overriddenMethods.of(method).isEmpty()
                        || type.getKind() == ElementKind.ENUM
                                && IMPLICIT_ENUM_METHODS.contains(
                                        method.getSimpleName().toString()));
    }
}
