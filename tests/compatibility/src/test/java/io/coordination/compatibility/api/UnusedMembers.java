package io.coordination.compatibility.api;

import com.sun.source.util.JavacTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** Finds the public types and members of a release that a program does not use. */
final class UnusedMembers {

    private static final Set<String> IMPLICIT_ENUM_METHODS = Set.of("values", "valueOf");

    private final List<String> names = new ArrayList<>();
    private final ProgramReferences references;
    private final OverriddenMethodFinder overriddenMethods;

    private UnusedMembers(JavacTask analyzedTask, ProgramReferences references) {
        this.references = references;
        this.overriddenMethods = new OverriddenMethodFinder(analyzedTask);
    }

    static List<String> find(JavacTask analyzedTask, ProgramReferences references, Released release) {
        UnusedMembers unused = new UnusedMembers(analyzedTask, references);
        release.types()
                .forEach(name -> unused.inspect(analyzedTask.getElements().getTypeElement(name)));
        return unused.names;
    }

    private void inspect(TypeElement type) {
        if (!isPublicApi(type)) {
            return;
        }
        if (!references.contains(type)) {
            names.add(type.toString());
        }
        for (Element member : type.getEnclosedElements()) {
            if (member instanceof TypeElement nested) {
                inspect(nested);
            } else if (isPublicApi(member) && !references.contains(member) && !isInherited(member, type)) {
                names.add(type + "." + member);
            }
        }
    }

    private static boolean isPublicApi(Element element) {
        Set<Modifier> modifiers = element.getModifiers();
        return (modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.PROTECTED))
                && element.getKind() != ElementKind.RECORD_COMPONENT
                && !Released.isInternal(element + " " + element.asType());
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
