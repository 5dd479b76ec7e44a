package io.coordination.spring.internal.web;

import io.coordination.causal.MessageRefusedException;
import io.coordination.jdbc.internal.fence.StaleSnapshotException;
import io.coordination.journal.DurableOperationException;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationTimeoutException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;

/** Subclasses of the exceptions that have a {@link Refusal}. They tell an exception handler what to answer. */
@SuppressWarnings("serial")
final class ErrorResponses {

    private ErrorResponses() {}

    static ErrorResponse copy(Throwable failure, String message, @Nullable Throwable cause, ProblemDetail body) {
        if (failure instanceof LockDeadlockException original) {
            return new LockDeadlock(original, message, cause, body);
        } else if (failure instanceof LockNotAcquiredException original) {
            return new LockNotAcquired(original, message, cause, body);
        } else if (failure instanceof OperationRejectedException original) {
            return new OperationRejected(original, message, cause, body);
        } else if (failure instanceof OperationTimeoutException original) {
            return new OperationTimeout(original, message, cause, body);
        } else if (failure instanceof DurableOperationException original) {
            return new DurableOperation(original, message, cause, body);
        } else if (failure instanceof MessageRefusedException original) {
            return new MessageRefused(original, message, cause, body);
        }
        return new StaleSnapshot(message, body);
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

    private static final class LockDeadlock extends LockDeadlockException implements Response {
        private final ProblemDetail body;

        LockDeadlock(LockDeadlockException original, String message, @Nullable Throwable cause, ProblemDetail body) {
            super(original, message, cause);
            this.body = body;
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private static final class LockNotAcquired extends LockNotAcquiredException implements Response {
        private final ProblemDetail body;

        LockNotAcquired(
                LockNotAcquiredException original, String message, @Nullable Throwable cause, ProblemDetail body) {
            super(original, message, cause);
            this.body = body;
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private static final class OperationRejected extends OperationRejectedException implements Response {
        private final ProblemDetail body;

        OperationRejected(
                OperationRejectedException original, String message, @Nullable Throwable cause, ProblemDetail body) {
            super(original, message, cause);
            this.body = body;
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private static final class OperationTimeout extends OperationTimeoutException implements Response {
        private final ProblemDetail body;

        OperationTimeout(
                OperationTimeoutException original, String message, @Nullable Throwable cause, ProblemDetail body) {
            super(original, message, cause);
            this.body = body;
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private static final class DurableOperation extends DurableOperationException implements Response {
        private final ProblemDetail body;

        DurableOperation(
                DurableOperationException original, String message, @Nullable Throwable cause, ProblemDetail body) {
            super(original, message, cause);
            this.body = body;
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private static final class MessageRefused extends MessageRefusedException implements Response {
        private final ProblemDetail body;

        MessageRefused(
                MessageRefusedException original, String message, @Nullable Throwable cause, ProblemDetail body) {
            super(original, message, cause);
            this.body = body;
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }

    private static final class StaleSnapshot extends StaleSnapshotException implements Response {
        private final ProblemDetail body;

        StaleSnapshot(String message, ProblemDetail body) {
            super(message);
            this.body = body;
        }

        @Override
        public ProblemDetail getBody() {
            return body;
        }
    }
}
