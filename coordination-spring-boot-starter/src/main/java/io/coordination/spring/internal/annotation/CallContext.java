package io.coordination.spring.internal.annotation;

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
record CallContext(
        EvaluationContext sharedContext, Map<String, Integer> argumentIndexes, MethodInvocation call, TypedValue root)
        implements EvaluationContext {

    /**
     * Returns a thread-safe function that creates the context for each call of the method. Arguments are available as
     * {@code #p0} and {@code #a0}, and by name if the parameter names are known.
     */
    public static Function<MethodInvocation, EvaluationContext> createFactory(
            Method method,
            @Nullable String @Nullable [] parameterNames,
            BeanFactory beans,
            TypeConverter typeConverter) {
        Map<String, Integer> argumentIndexes = new HashMap<>();
        for (int i = 0; i < Signatures.parameterCount(method); i++) {
            argumentIndexes.put("p" + i, i);
            argumentIndexes.put("a" + i, i);
            if (parameterNames != null && parameterNames[i] != null) {
                argumentIndexes.put(parameterNames[i], i);
            }
        }
        StandardEvaluationContext sharedContext = new StandardEvaluationContext();
        sharedContext.setBeanResolver(new BeanFactoryResolver(beans));
        sharedContext.setTypeConverter(typeConverter);
        return invocation -> new CallContext(
                sharedContext,
                argumentIndexes,
                invocation,
                new TypedValue(new CallRoot(method, invocation.getThis(), invocation.getArguments())));
    }

    @Override
    public TypedValue getRootObject() {
        return root;
    }

    @Override
    public @Nullable Object lookupVariable(String name) {
        Integer position = argumentIndexes.get(name);
        return position == null ? null : call.getArguments()[position];
    }

    @Override
    public void setVariable(String name, @Nullable Object value) {
        throw new UnsupportedOperationException(
                "An expression must not assign to #" + name + "; it may only read the arguments of a call.");
    }

    @Override
    public List<PropertyAccessor> getPropertyAccessors() {
        return sharedContext.getPropertyAccessors();
    }

    @Override
    public List<IndexAccessor> getIndexAccessors() {
        return sharedContext.getIndexAccessors();
    }

    @Override
    public List<ConstructorResolver> getConstructorResolvers() {
        return sharedContext.getConstructorResolvers();
    }

    @Override
    public List<MethodResolver> getMethodResolvers() {
        return sharedContext.getMethodResolvers();
    }

    @Override
    public @Nullable BeanResolver getBeanResolver() {
        return sharedContext.getBeanResolver();
    }

    @Override
    public TypeLocator getTypeLocator() {
        return sharedContext.getTypeLocator();
    }

    @Override
    public TypeConverter getTypeConverter() {
        return sharedContext.getTypeConverter();
    }

    @Override
    public TypeComparator getTypeComparator() {
        return sharedContext.getTypeComparator();
    }

    @Override
    public OperatorOverloader getOperatorOverloader() {
        return sharedContext.getOperatorOverloader();
    }
}
