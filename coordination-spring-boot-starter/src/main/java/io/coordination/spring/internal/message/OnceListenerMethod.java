package io.coordination.spring.internal.message;

import io.coordination.causal.ReceivedMessage;
import io.coordination.durable.OncePerApplication;
import io.coordination.spring.internal.annotation.CallExpression;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages to an annotated method that runs once per application.
 *
 * @param key the key expression, or null if the annotation has none
 */
record OnceListenerMethod(ListenerMethod listener, @Nullable CallExpression key) implements OncePerApplication<Object> {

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
    private record PlannedCall(ListenerMethod listener, ReceivedMessage<Object> message) implements MethodInvocation {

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
