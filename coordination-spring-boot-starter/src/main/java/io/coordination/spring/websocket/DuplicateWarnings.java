package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.runtime.RunningListener;
import io.coordination.runtime.SanitizingLogger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.support.MessageBuilder;

/**
 * Warns once of each listener that sends to one destination from two instances for the same message. It compares the frames that reach
 * this broker, so a listener that sends on only one instance causes no warning. Safe for any thread.
 */
final class DuplicateWarnings {
    private static final Logger log = SanitizingLogger.named("io.coordination.websocket");
    private static final String LISTENER = "coordinationListener";
    private static final String MESSAGE = "coordinationMessage";

    /** For the remembered frames, and for the listeners. */
    private static final int MAXIMUM_ENTRIES = 1_000;

    /** For the three texts of a {@link Cause} together. */
    private static final int MAXIMUM_CHARACTERS = 1_024;

    private record Cause(String listener, String message, String destination) {}

    /** The first sender of the latest frames; empty for this instance. */
    private final Map<Cause, Optional<ProcessId>> senders = new LinkedHashMap<>();

    private final Set<String> warned = new HashSet<>();

    /** Adds headers that name the listener and its message, if the calling thread is in one. Browsers do not see them. */
    static Message<?> withCause(Message<?> frame) {
        RunningListener listener = RunningListener.current();
        if (listener == null || frame.getHeaders().containsKey(LISTENER)) {
            return frame;
        }
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(frame);
        headers.setHeader(LISTENER, listener.name());
        headers.setHeader(MESSAGE, listener.message().toString());
        return MessageBuilder.createMessage(frame.getPayload(), headers.getMessageHeaders());
    }

    /** @param sender null for this instance */
    void check(MessageHeaders headers, @Nullable ProcessId sender) {
        if (headers.get(LISTENER) instanceof String listener
                && headers.get(MESSAGE) instanceof String message
                && headers.get(SimpMessageHeaderAccessor.DESTINATION_HEADER) instanceof String destination
                && listener.length() + message.length() + destination.length() <= MAXIMUM_CHARACTERS
                && isFirstDuplicate(new Cause(listener, message, destination), Optional.ofNullable(sender))) {
            log.warn(
                    "The listener \"{}\" sends to {} on several instances, so browsers get one frame from each of them: coordination.websocket.span-instances forwards every frame. Pass LocalBrowsers.ONLY as the last argument of convertAndSend or convertAndSendToUser. On a durable topic you can set oncePerApplication instead.",
                    listener,
                    destination);
        }
    }

    private synchronized boolean isFirstDuplicate(Cause cause, Optional<ProcessId> sender) {
        if (warned.contains(cause.listener) || warned.size() >= MAXIMUM_ENTRIES) {
            return false;
        }
        Optional<ProcessId> first = senders.computeIfAbsent(cause, unknown -> sender);
        if (senders.size() > MAXIMUM_ENTRIES) {
            senders.remove(senders.keySet().iterator().next());
        }
        return !first.equals(sender) && warned.add(cause.listener);
    }
}
