package io.coordination.spring.internal.web;

import io.coordination.causal.MessageRefusedException;
import io.coordination.journal.DurableOperationException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.runtime.SanitizingLogger;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/** The response to a request that coordination has refused. Its text is constant, so it shows no key or holder. */
enum Refusal {
    BUSY(
            HttpStatus.CONFLICT,
            Map.of(HttpHeaders.RETRY_AFTER, "1"),
            "Another request is working on this resource. Try again."),
    UNAVAILABLE(
            HttpStatus.SERVICE_UNAVAILABLE,
            Map.of(HttpHeaders.RETRY_AFTER, "5"),
            "The service cannot take this request now. Try again later."),
    KEY_REUSED(
            HttpStatus.valueOf(422), Map.of(), "This idempotency key belongs to a different request. Use a new key.");

    private static final Logger log = SanitizingLogger.named("io.coordination.web");

    final HttpStatus status;
    final String detail;

    @SuppressWarnings("ImmutableEnumChecker")
    final Map<String, String> headers;

    Refusal(HttpStatus status, Map<String, String> headers, String detail) {
        this.status = status;
        this.headers = headers;
        this.detail = detail;
    }

    /** Returns the problem detail of RFC 9457. The application need not have a JSON library. */
    byte[] body() {
        return ("{\"type\":\"about:blank\",\"title\":\"" + status.getReasonPhrase() + "\",\"status\":" + status.value()
                        + ",\"detail\":\"" + detail + "\"}")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Logs what the response does not show. */
    void log(Throwable failure) {
        boolean isIntended = unwrap(failure) instanceof LockNotAcquiredException lock && lock.isIntended();
        log.atLevel(isIntended ? Level.DEBUG : Level.WARN)
                .log("A request gets the status {}: {}", status.value(), failure.toString());
    }

    /** Returns null for other failures. The refused call has had no effect, but earlier work of the request may have. */
    static @Nullable Refusal of(Throwable thrown) {
        Throwable failure = unwrap(thrown);
        // By name, because Spring's support for transactions may be missing
        if (failure.getClass().getName().equals("io.coordination.jdbc.internal.fence.StaleSnapshotException")) {
            return BUSY;
        }
        return switch (failure) {
            case LockNotAcquiredException lock ->
                lock.reason() == LockNotAcquiredException.Reason.BUSY ? BUSY : UNAVAILABLE;
            case OperationRejectedException operation ->
                switch (operation.reason()) {
                    case DUPLICATE -> BUSY;
                    case QUEUE_FULL, EVICTED, SHUT_DOWN -> UNAVAILABLE;
                    case CYCLE, UNKNOWN_DEPENDENCY -> null;
                };
            case OperationTimeoutException timeout ->
                timeout.phase() == OperationTimeoutException.Phase.QUEUED ? UNAVAILABLE : null;
            case DurableOperationException durable ->
                switch (durable.reason()) {
                    case UNFINISHED -> BUSY;
                    case OTHER_ARGUMENTS -> KEY_REUSED;
                    case JOURNAL_UNAVAILABLE -> UNAVAILABLE;
                    default -> null;
                };
            case MessageRefusedException message ->
                switch (message.reason()) {
                    case NO_ROOM, NOT_JOINED, CLOSED -> UNAVAILABLE;
                    default -> null;
                };
            default -> null;
        };
    }

    static Throwable unwrap(Throwable failure) {
        boolean isFromFuture = failure instanceof CompletionException || failure instanceof ExecutionException;
        Throwable cause = isFromFuture ? failure.getCause() : null;
        return cause == null ? failure : unwrap(cause);
    }
}
