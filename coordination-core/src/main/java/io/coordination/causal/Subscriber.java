package io.coordination.causal;

import java.lang.reflect.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The handler of a topic, with its name and options.
 *
 * @param name the name used in logs, meters and the inbox; must be unique within the process
 * @param stateType the type of the state for {@code transfer}, or null if the subscriber has no state
 * @param transfer the callback that transfers the subscriber's state to instances that join later, or null if the
 *     subscriber has no state
 */
public record Subscriber<T>(
        String name,
        String topic,
        Type type,
        MessageHandler<T> handler,
        SubscriberOptions options,
        @Nullable Type stateType,
        @Nullable StateTransfer<?> transfer) {

    public Subscriber {
        Topics.requireValidName(topic);
        Topics.requireValidName(name, "The name of a subscriber");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(handler, "handler");
        Objects.requireNonNull(options, "options");
    }

    /** {@return a stateless subscriber named after its topic} */
    public static <T> Subscriber<T> of(String topic, Class<T> type, MessageHandler<T> handler) {
        return new Subscriber<>(topic, topic, type, handler, SubscriberOptions.defaults(), null, null);
    }

    public Subscriber<T> withName(String value) {
        return new Subscriber<>(value, topic, type, handler, options, stateType, transfer);
    }

    public Subscriber<T> withOptions(SubscriberOptions value) {
        return new Subscriber<>(name, topic, type, handler, value, stateType, transfer);
    }

    /**
     * {@return a copy of this subscriber that transfers its state to instances that join later} The state is
     * deserialized as the given type.
     */
    public <S> Subscriber<T> withTransfer(Class<S> newStateType, StateTransfer<S> value) {
        return new Subscriber<>(name, topic, type, handler, options, newStateType, value);
    }
}
