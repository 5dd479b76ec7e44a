package io.coordination.spring.internal.message;

import io.coordination.causal.MessageHandler;
import io.coordination.causal.ReceivedMessage;
import io.coordination.durable.OncePerApplication;
import io.coordination.spring.internal.annotation.CallExpression;
import io.coordination.spring.internal.annotation.ProxyMethod;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.method.BlockingCoroutine;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Delivers messages to an annotated method. The bean is looked up for each message, because it may be lazy or scoped.
 */
final class ListenerMethod implements MessageHandler<Object> {

    static final String PROXY_PROBLEM =
            "its proxy does not delegate this method. Make the method public and not final; if the"
                    + " proxy is interface-based, add the method to an interface, or set"
                    + " spring.aop.proxy-target-class to true.";

    private final Method method;
    private final ListenerParameters parameters;

    private final BeanFactory beanFactory;
    private final String beanName;
    private volatile @Nullable ResolvedMethod resolvedMethod;

    ListenerMethod(BeanFactory beanFactory, String beanName, Method method, ListenerParameters parameters) {
        this.beanFactory = beanFactory;
        this.beanName = beanName;
        this.method = method;
        this.parameters = parameters;
    }

    @Override
    public void handle(ReceivedMessage<Object> message) throws Exception {
        Object bean = bean();
        ResolvedMethod cached = resolvedMethod;
        if (cached == null || cached.type != bean.getClass()) {
            Method found = findInvocableMethod(bean, method);
            if (found == null) {
                throw new IllegalStateException(
                        "The bean \"" + beanName + "\" cannot receive messages: " + PROXY_PROBLEM);
            }
            ReflectionUtils.makeAccessible(found);
            cached = new ResolvedMethod(bean.getClass(), found);
            resolvedMethod = cached;
        }
        if (Signatures.isCoroutine(method)) {
            BlockingCoroutine.run(bean, cached.method, parameters.resolveArguments(message));
        } else {
            ProxyMethod.call(bean, cached.method, parameters.resolveArguments(message));
        }
    }

    private Object bean() {
        return beanFactory.getBean(beanName);
    }

    /** Returns the method to invoke on the bean through its proxy, or null if the proxy does not delegate the call. */
    static @Nullable Method findInvocableMethod(Object bean, Method method) {
        if (AopUtils.isAopProxy(bean)) {
            return ProxyMethod.of(bean, method);
        }
        return method.getDeclaringClass().isInstance(bean) ? method : null;
    }

    private record ResolvedMethod(Class<?> type, Method method) {}

    /**
     * Delivers messages to an annotated method that runs once per application.
     *
     * @param key the key expression, or null if the annotation has none
     */
    record Once(ListenerMethod listener, @Nullable CallExpression key) implements OncePerApplication<Object> {

        @Override
        public void handle(ReceivedMessage<Object> message) throws Exception {
            listener.handle(message);
        }

        @Override
        public boolean hasKeys() {
            return key != null;
        }

        @Override
        public @Nullable String key(ReceivedMessage<Object> message) {
            return key == null ? null : key.text(new PlannedCall(listener, message));
        }

        /** Exposes to an expression the arguments with which the method would be called. */
        private record PlannedCall(ListenerMethod listener, ReceivedMessage<Object> message)
                implements MethodInvocation {

            @Override
            public Method getMethod() {
                return listener.method;
            }

            @Override
            public @Nullable Object[] getArguments() {
                return listener.parameters.resolveArguments(message);
            }

            @Override
            public Object getThis() {
                return listener.bean();
            }

            @Override
            public AccessibleObject getStaticPart() {
                return listener.method;
            }

            @Override
            public Object proceed() {
                throw new UnsupportedOperationException("An expression must not call its method.");
            }
        }
    }
}
