package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.Assign;
import org.springframework.expression.spel.ast.BeanReference;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.ConstructorReference;
import org.springframework.expression.spel.ast.FunctionReference;
import org.springframework.expression.spel.ast.Indexer;
import org.springframework.expression.spel.ast.Literal;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.OpDec;
import org.springframework.expression.spel.ast.OpInc;
import org.springframework.expression.spel.ast.Projection;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.Selection;
import org.springframework.expression.spel.ast.TypeReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;

/**
 * Validates the references in an expression that is evaluated for a method call: the method's arguments, their
 * properties, beans, and the root object.
 */
final class CallExpressionRules {

    private static final Set<String> ROOT_PROPERTIES = Set.of("method", "methodName", "target", "args");

    /** The properties and methods that the expression reads, as far as the declared types reveal them. */
    final List<PropertyPath.ReflectiveRead> reads = new ArrayList<>();

    private final ExpressionText source;
    private final boolean parameterNamesMissing;
    private final Map<String, ResolvableType> namedParameters = new LinkedHashMap<>();
    private final Map<String, ResolvableType> indexedParameters = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> unresolvedMembers = new ArrayList<>();
    private boolean hasReference;

    CallExpressionRules(ExpressionText source, Class<?> targetClass, @Nullable String @Nullable [] parameterNames) {
        Method method = source.method();
        this.source = source;
        this.parameterNamesMissing = parameterNames == null && Signatures.parameterCount(method) > 0;
        for (int i = 0; i < Signatures.parameterCount(method); i++) {
            ResolvableType type = ResolvableType.forMethodParameter(method, i, targetClass);
            if (parameterNames != null && parameterNames[i] != null) {
                namedParameters.put("#" + parameterNames[i], type);
            }
            indexedParameters.put("#p" + i, type);
            indexedParameters.put("#a" + i, type);
        }
    }

    void check(SpelExpression expression, List<String> problems) {
        SpelNode root = expression.getAST();
        visit(root, true);
        // A condition may depend on properties alone
        boolean mayBeConstant = root instanceof Literal || source.attribute().equals(ExpressionText.CONDITION);
        if (violations.isEmpty() && !hasReference && !mayBeConstant) {
            violations.add("evaluates to the same value for every call: it is SpEL, not text");
        }
        unresolvedMembers.forEach(problem -> problems.add(source + " " + problem + "."));
        violations.forEach(problem -> problems.add(source + " " + problem + ". " + source.syntaxAdvice()));
    }

    /**
     * Checks a node and its children.
     *
     * @param isRootScope whether a bare name refers to a property of the root object
     */
    private void visit(SpelNode node, boolean isRootScope) {
        if (node instanceof CompoundExpression) {
            visitPath(node, isRootScope);
            return;
        }
        switch (node) {
            case Assign _, OpInc _, OpDec _ ->
                violations.add("modifies a value, but must be read-only. To compare, write ==");
            case VariableReference _ -> checkVariable(node.toStringAST());
            case FunctionReference _ -> violations.add("calls an unknown function: " + node.toStringAST());
            case BeanReference _, TypeReference _, ConstructorReference _, MethodReference _ -> hasReference = true;
            case PropertyOrFieldReference property when isRootScope -> checkRootProperty(property.getName());
            default -> {}
        }
        if (node instanceof TypeReference || node instanceof ConstructorReference) {
            return;
        }
        boolean areChildrenInRootScope = isRootScope && !(node instanceof Projection) && !(node instanceof Selection);
        for (int i = 0; i < node.getChildCount(); i++) {
            visit(node.getChild(i), areChildrenInRootScope);
        }
    }

    private void visitPath(SpelNode path, boolean isRootScope) {
        SpelNode first = path.getChild(0);
        visit(first, isRootScope);
        PropertyPath properties = new PropertyPath(resolveType(first), reads);
        for (int i = 1; i < path.getChildCount(); i++) {
            SpelNode step = path.getChild(i);
            String missing = properties.advance(step);
            if (missing != null) {
                unresolvedMembers.add(missing);
            }
            if (step instanceof MethodReference || step instanceof Indexer) {
                for (int child = 0; child < step.getChildCount(); child++) {
                    // SpEL treats a bare name in an index as a map key
                    if (!(step instanceof Indexer && step.getChild(child) instanceof PropertyOrFieldReference)) {
                        visit(step.getChild(child), isRootScope);
                    }
                }
            } else if (step instanceof Projection || step instanceof Selection) {
                visit(step, false);
            }
        }
    }

    private ResolvableType resolveType(SpelNode node) {
        if (!(node instanceof VariableReference)) {
            return ResolvableType.NONE;
        }
        ResolvableType type = namedParameters.get(node.toStringAST());
        return type != null ? type : indexedParameters.getOrDefault(node.toStringAST(), ResolvableType.NONE);
    }

    private void checkVariable(String variable) {
        hasReference = true;
        if (namedParameters.containsKey(variable)
                || indexedParameters.containsKey(variable)
                || variable.equals("#root")
                || variable.equals("#this")) {
            return;
        }
        if (parameterNamesMissing) {
            violations.add("uses " + variable
                    + ", but the class was compiled without parameter names: compile with -parameters, or use "
                    + indexedParameters.keySet());
        } else {
            violations.add("uses the unknown variable " + variable + "; known variables: " + describeKnownVariables());
        }
    }

    private void checkRootProperty(String property) {
        hasReference = true;
        if (!ROOT_PROPERTIES.contains(property)) {
            String hint = namedParameters.containsKey("#" + property) ? "; #" + property + " is an argument" : "";
            violations.add("uses the unknown name " + property + hint + "; it is SpEL, not text");
        }
    }

    private String describeKnownVariables() {
        List<String> variables = new ArrayList<>(namedParameters.keySet());
        variables.addAll(indexedParameters.keySet().stream()
                .filter(n -> n.startsWith("#p"))
                .toList());
        return variables.isEmpty() ? "none, as the method has no parameters" : String.join(", ", variables);
    }
}
