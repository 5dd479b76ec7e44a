package io.coordination.compatibility.api;

import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.HashSet;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.ElementFilter;

/**
 * Collects the elements that a program's sources reference, call, implement or override. It uses the compiler rather
 * than class files, because class files do not mention inlined constants.
 */
final class ProgramReferences extends TreePathScanner<Void, Void> {

    private final Set<Element> referencedElements = new HashSet<>();
    private final JavacTask analyzedTask;
    private final Trees trees;
    private final OverriddenMethodFinder overriddenMethods;

    ProgramReferences(JavacTask analyzedTask) {
        this.analyzedTask = analyzedTask;
        this.trees = Trees.instance(analyzedTask);
        this.overriddenMethods = new OverriddenMethodFinder(analyzedTask);
    }

    boolean contains(Element element) {
        return referencedElements.contains(element);
    }

    @Override
    public Void scan(Tree tree, Void unused) {
        if (tree != null && getCurrentPath() != null) {
            TreePath path = new TreePath(getCurrentPath(), tree);
            Element element = trees.getElement(path);
            referencedElements.add(element);
            if (tree instanceof MethodTree) {
                referencedElements.addAll(overriddenMethods.of((ExecutableElement) element));
            }
            if (tree instanceof LambdaExpressionTree || tree instanceof MemberReferenceTree) {
                addImplemented(analyzedTask.getTypes().asElement(trees.getTypeMirror(path)));
            }
        }
        return super.scan(tree, null);
    }

    private void addImplemented(Element functionalInterface) {
        ElementFilter.methodsIn(functionalInterface.getEnclosedElements()).stream()
                .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                .forEach(referencedElements::add);
    }
}
