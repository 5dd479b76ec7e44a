package io.coordination.spring.internal.web;

import io.coordination.causal.MessageRefusedException;
import io.coordination.jdbc.internal.fence.StaleSnapshotException;
import io.coordination.journal.DurableOperationException;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationTimeoutException;
import java.io.Serializable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;

/**
 * Copies an exception that has a {@link Refusal} into a subclass that tells an exception handler what to answer.
 * Serializable, because each copy refers to it.
 */
@SuppressWarnings("serial")
record ErrorResponses(String message, @Nullable Throwable cause, ProblemDetail body) implements Serializable {

    ErrorResponse copy(Throwable failure) {
        return switch (failure) {
            case LockDeadlockException original -> new LockDeadlock(original);
            case LockNotAcquiredException original -> new LockNotAcquired(original);
            case OperationRejectedException original -> new OperationRejected(original);
            case OperationTimeoutException original -> new OperationTimeout(original);
            case DurableOperationException original -> new DurableOperation(original);
            case MessageRefusedException original -> new MessageRefused(original);
            default -> new StaleSnapshot();
        };
    }

    private interface Response extends ErrorResponse {

        @Override
        default HttpStatusCode getStatusCode() {
            return HttpStatusCode.valueOf(getBody().getStatus());
        }

        @Override
        default HttpHeaders getHeaders() {
            HttpHeaders headers = new HttpHeaders();
            // Only a stale snapshot is recognized by its exact class
            Objects.requireNonNullElse(Refusal.of((Throwable) this), Refusal.BUSY)
                    .headers
                    .forEach(headers::set);
            return headers;
        }
    }

    private final class LockDeadlock extends LockDeadlockException implements Response {
        LockDeadlock(LockDeadlockException original) {
            super(original, message, cause);
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private final class LockNotAcquired extends LockNotAcquiredException implements Response {
        LockNotAcquired(LockNotAcquiredException original) {
            super(original, message, cause);
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private final class OperationRejected extends OperationRejectedException implements Response {
        OperationRejected(OperationRejectedException original) {
            super(original, message, cause);
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private final class OperationTimeout extends OperationTimeoutException implements Response {
        OperationTimeout(OperationTimeoutException original) {
            super(original, message, cause);
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private final class DurableOperation extends DurableOperationException implements Response {
        DurableOperation(DurableOperationException original) {
            super(original, message, cause);
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private final class MessageRefused extends MessageRefusedException implements Response {
        MessageRefused(MessageRefusedException original) {
            super(original, message, cause);
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private final class StaleSnapshot extends StaleSnapshotException implements Response {
        StaleSnapshot() {
            super(message);
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }
}
