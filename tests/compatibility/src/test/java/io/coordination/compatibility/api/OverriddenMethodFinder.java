package io.coordination.compatibility.api;

import com.sun.source.util.JavacTask;
import java.util.HashSet;
import java.util.Set;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** Finds the supertype methods that a method overrides or implements. */
final class OverriddenMethodFinder {

    private final Types types;
    private final Elements elements;

    OverriddenMethodFinder(JavacTask analyzedTask) {
        types = analyzedTask.getTypes();
        elements = analyzedTask.getElements();
    }

    Set<ExecutableElement> of(ExecutableElement method) {
        Set<ExecutableElement> found = new HashSet<>();
        collectOverridden(method, method.getEnclosingElement().asType(), found);
        return found;
    }

    private void collectOverridden(ExecutableElement method, TypeMirror type, Set<ExecutableElement> found) {
        for (TypeMirror parent : types.directSupertypes(type)) {
            ElementFilter.methodsIn(types.asElement(parent).getEnclosedElements()).stream()
                    .filter(other -> elements.overrides(method, other, (TypeElement) method.getEnclosingElement()))
                    .forEach(found::add);
            collectOverridden(method, parent, found);
        }
    }
}
