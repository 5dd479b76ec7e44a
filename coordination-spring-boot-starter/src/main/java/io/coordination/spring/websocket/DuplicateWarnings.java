package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.runtime.RunningListener;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.support.MessageBuilder;

/**
 * Logs one warning for each listener that sends to the same destination from two instances for the same message. It
 * compares the frames that reach this broker, so a listener that sends on only one instance causes no warning.
 * Thread-safe.
 *
 * <p>Frames that a listener sends from another thread are not detected.
 */
final class DuplicateWarnings {
    private static final Logger log = SanitizingLogger.named("io.coordination.websocket");
    private static final String LISTENER_HEADER = "coordinationListener";
    private static final String MESSAGE_HEADER = "coordinationMessage";

    /** The maximum number of tracked frames, and of listeners to warn about. */
    private static final int MAX_ENTRIES = 1_000;

    /** The maximum combined length of the three strings of a {@link Cause}. */
    private static final int MAX_CAUSE_LENGTH = 1_024;

    private record Cause(String listener, String message, String destination) {}

    /** The first sender of each recent frame, or empty if it was this instance. */
    private final Map<Cause, Optional<ProcessId>> senders = new LinkedHashMap<>();

    private final WarningLimit warnings = new WarningLimit();

    /**
     * Adds headers that identify the listener and its message, if the calling thread is running a listener. Browsers do
     * not see these headers.
     */
    static Message<?> withCause(Message<?> frame) {
        RunningListener listener = RunningListener.current();
        if (listener == null || frame.getHeaders().containsKey(LISTENER_HEADER)) {
            return frame;
        }
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(frame);
        headers.setHeader(LISTENER_HEADER, listener.name());
        headers.setHeader(MESSAGE_HEADER, listener.message().toString());
        return MessageBuilder.createMessage(frame.getPayload(), headers.getMessageHeaders());
    }

    /**
     * Logs a warning if another instance has already sent a frame for the same listener, message and destination.
     *
     * @param sender the sending process, or null for this instance
     */
    void check(MessageHeaders headers, @Nullable ProcessId sender) {
        if (headers.get(LISTENER_HEADER) instanceof String listener
                && headers.get(MESSAGE_HEADER) instanceof String message
                && headers.get(SimpMessageHeaderAccessor.DESTINATION_HEADER) instanceof String destination
                && listener.length() + message.length() + destination.length() <= MAX_CAUSE_LENGTH
                && isFirstDuplicate(new Cause(listener, message, destination), Optional.ofNullable(sender))) {
            log.warn(
                    "The listener \"{}\" sends to {} on several instances, so browsers get one frame from each of them: coordination.websocket.span-instances forwards every frame. Pass LocalBrowsers.ONLY as the last argument of convertAndSend or convertAndSendToUser. On a durable topic you can set oncePerApplication instead.",
                    listener,
                    destination);
        }
    }

    private synchronized boolean isFirstDuplicate(Cause cause, Optional<ProcessId> sender) {
        if (!warnings.isUnused(cause.listener)) {
            return false;
        }
        Optional<ProcessId> firstSender = senders.computeIfAbsent(cause, key -> sender);
        if (senders.size() > MAX_ENTRIES) {
            senders.remove(senders.keySet().iterator().next());
        }
        return !firstSender.equals(sender) && warnings.once(cause.listener);
    }
}
