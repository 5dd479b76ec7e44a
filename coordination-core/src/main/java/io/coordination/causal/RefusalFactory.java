package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.runtime.Observers;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions for refused messages and notifies observers. */
record RefusalFactory(Observers<MessageObserver> observers) {

    MessageRefusedException create(String topic, Reason reason, String detail, @Nullable Throwable cause) {
        observers.tell(observer -> observer.refused(topic, reason));
        return new MessageRefusedException(
                reason, "A message to the topic \"" + topic + "\" was not published. " + detail, cause);
    }
}
