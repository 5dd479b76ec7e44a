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

    private final Set<Element> found = new HashSet<>();
    private final JavacTask analyzed;
    private final Trees trees;
    private final Overrides overrides;

    ProgramReferences(JavacTask analyzed) {
        this.analyzed = analyzed;
        this.trees = Trees.instance(analyzed);
        this.overrides = new Overrides(analyzed);
    }

    boolean contains(Element element) {
        return found.contains(element);
    }

    @Override
    public Void scan(Tree tree, Void unused) {
        if (tree != null && getCurrentPath() != null) {
            TreePath path = new TreePath(getCurrentPath(), tree);
            Element named = trees.getElement(path);
            found.add(named);
            if (tree instanceof MethodTree) {
                found.addAll(overrides.of((ExecutableElement) named));
            }
            if (tree instanceof LambdaExpressionTree || tree instanceof MemberReferenceTree) {
                addImplemented(analyzed.getTypes().asElement(trees.getTypeMirror(path)));
            }
        }
        return super.scan(tree, null);
    }

    private void addImplemented(Element functional) {
        ElementFilter.methodsIn(functional.getEnclosedElements()).stream()
                .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                .forEach(found::add);
    }
}
