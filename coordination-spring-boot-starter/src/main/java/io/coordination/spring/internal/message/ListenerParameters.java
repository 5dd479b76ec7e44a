package io.coordination.spring.internal.message;

import io.coordination.causal.ReceivedMessage;
import io.coordination.spring.internal.annotation.Signatures;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;

/**
 * The parameters of a listener method.
 *
 * @param messageFlags for each parameter, whether it receives the whole message rather than the payload
 */
public record ListenerParameters(Type payloadType, List<Boolean> messageFlags) {

    private static final Set<List<Boolean>> SUPPORTED_SIGNATURES =
            Set.of(List.of(false), List.of(true), List.of(false, true), List.of(true, false));

    /** Returns null if the parameters are not valid for a listener, and adds the reason to {@code problems}. */
    public static @Nullable ListenerParameters read(Method method, Class<?> targetClass, List<String> problems) {
        List<Boolean> messageFlags = Signatures.parameterTypes(method).stream()
                .map(type -> type == ReceivedMessage.class)
                .toList();
        if (!SUPPORTED_SIGNATURES.contains(messageFlags)) {
            problems.add("it takes " + messageFlags.size() + " parameters that are not valid for a listener."
                    + " It must take the payload, a ReceivedMessage of the payload, or both.");
            return null;
        }
        int payloadIndex = Math.max(0, messageFlags.indexOf(false));
        Type payloadType =
                GenericTypeResolver.resolveType(method.getGenericParameterTypes()[payloadIndex], targetClass);
        if (messageFlags.get(payloadIndex)) {
            payloadType = payloadType instanceof ParameterizedType message ? message.getActualTypeArguments()[0] : null;
        }
        if (payloadType == null || payloadType instanceof TypeVariable<?> || payloadType instanceof WildcardType) {
            problems.add("its payload type cannot be determined. Declare a concrete type, such as Order or"
                    + " ReceivedMessage<Order>.");
            return null;
        }
        return new ListenerParameters(payloadType, messageFlags);
    }

    @Nullable
    Object[] resolveArguments(ReceivedMessage<?> message) {
        return messageFlags.stream()
                .map(isMessage -> isMessage ? message : message.payload())
                .toArray();
    }
}
