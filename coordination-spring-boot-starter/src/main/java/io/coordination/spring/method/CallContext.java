package io.coordination.spring.method;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.expression.BeanResolver;
import org.springframework.expression.ConstructorResolver;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.IndexAccessor;
import org.springframework.expression.MethodResolver;
import org.springframework.expression.OperatorOverloader;
import org.springframework.expression.PropertyAccessor;
import org.springframework.expression.TypeComparator;
import org.springframework.expression.TypeConverter;
import org.springframework.expression.TypeLocator;
import org.springframework.expression.TypedValue;
import org.springframework.expression.spel.support.StandardEvaluationContext;

/**
 * The context in which an expression is evaluated for one call. Only the arguments and the root object are specific to
 * the call. Spring's own context copies the arguments into a map on every call, which would cost more than acquiring
 * the lock.
 */
record CallContext(EvaluationContext shared, Map<String, Integer> positions, MethodInvocation call, TypedValue root)
        implements EvaluationContext {

    /**
     * Returns a thread-safe function that creates the context for each call of the method. Arguments are available as
     * {@code #p0} and {@code #a0}, and by name if the parameter names are known.
     */
    static Function<MethodInvocation, EvaluationContext> forCallsOf(
            Method method, @Nullable String @Nullable [] names, BeanFactory beans, TypeConverter typeConverter) {
        Map<String, Integer> positions = new HashMap<>();
        for (int i = 0; i < Signatures.parameterCount(method); i++) {
            positions.put("p" + i, i);
            positions.put("a" + i, i);
            if (names != null && names[i] != null) {
                positions.put(names[i], i);
            }
        }
        StandardEvaluationContext shared = new StandardEvaluationContext();
        shared.setBeanResolver(new BeanFactoryResolver(beans));
        shared.setTypeConverter(typeConverter);
        return call -> new CallContext(
                shared, positions, call, new TypedValue(new CallRoot(method, call.getThis(), call.getArguments())));
    }

    @Override
    public TypedValue getRootObject() {
        return root;
    }

    @Override
    public @Nullable Object lookupVariable(String name) {
        Integer position = positions.get(name);
        return position == null ? null : call.getArguments()[position];
    }

    @Override
    public void setVariable(String name, @Nullable Object value) {
        throw new UnsupportedOperationException(
                "An expression must not assign to #" + name + "; it may only read the arguments of a call.");
    }

    @Override
    public List<PropertyAccessor> getPropertyAccessors() {
        return shared.getPropertyAccessors();
    }

    @Override
    public List<IndexAccessor> getIndexAccessors() {
        return shared.getIndexAccessors();
    }

    @Override
    public List<ConstructorResolver> getConstructorResolvers() {
        return shared.getConstructorResolvers();
    }

    @Override
    public List<MethodResolver> getMethodResolvers() {
        return shared.getMethodResolvers();
    }

    @Override
    public @Nullable BeanResolver getBeanResolver() {
        return shared.getBeanResolver();
    }

    @Override
    public TypeLocator getTypeLocator() {
        return shared.getTypeLocator();
    }

    @Override
    public TypeConverter getTypeConverter() {
        return shared.getTypeConverter();
    }

    @Override
    public TypeComparator getTypeComparator() {
        return shared.getTypeComparator();
    }

    @Override
    public OperatorOverloader getOperatorOverloader() {
        return shared.getOperatorOverloader();
    }
}
