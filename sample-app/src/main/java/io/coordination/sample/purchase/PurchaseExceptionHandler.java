package io.coordination.sample.purchase;

import io.coordination.journal.DurableOperationException;
import io.coordination.operation.OperationCancelledException;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationTimeoutException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps the failures of a purchase to HTTP responses. */
@RestControllerAdvice
class PurchaseExceptionHandler {

    @ExceptionHandler
    ProblemDetail handleRefusal(PurchaseRefusedException e) {
        return ProblemDetail.forStatusAndDetail(e.status(), message(e));
    }

    @ExceptionHandler
    ProblemDetail handleTimeout(OperationTimeoutException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.GATEWAY_TIMEOUT, message(e));
    }

    @ExceptionHandler({OperationRejectedException.class, OperationCancelledException.class})
    ProblemDetail handleRejection(RuntimeException e) {
        return ProblemDetail.forStatusAndDetail(
                isDuplicate(e) ? HttpStatus.CONFLICT : HttpStatus.SERVICE_UNAVAILABLE, message(e));
    }

    @ExceptionHandler
    ProblemDetail handleJournalFailure(DurableOperationException e) {
        return ProblemDetail.forStatusAndDetail(
                hasDifferentArguments(e) ? HttpStatus.UNPROCESSABLE_CONTENT : HttpStatus.SERVICE_UNAVAILABLE,
                message(e));
    }

    static String message(Throwable e) {
        if (e instanceof OperationTimeoutException timeout) {
            return timeout.phase() == OperationTimeoutException.Phase.QUEUED
                    ? "Too many buyers are waiting for this seat. Nothing was charged; try again."
                    : "The purchase timed out. Any charge will be refunded, and the seat will be released.";
        }
        if (isDuplicate(e)) {
            return "A purchase with this Idempotency-Key is still running. Retry later.";
        }
        if (hasDifferentArguments(e)) {
            return "This Idempotency-Key belongs to another purchase. Each purchase must have its own key.";
        }
        return e instanceof OperationRejectedException
                ? "Too many buyers are waiting. Nothing was charged; try again."
                : String.valueOf(e.getMessage());
    }

    private static boolean isDuplicate(Throwable e) {
        return e instanceof OperationRejectedException rejected
                && rejected.reason() == OperationRejectedException.Reason.DUPLICATE;
    }

    private static boolean hasDifferentArguments(Throwable e) {
        return e instanceof DurableOperationException refused
                && refused.reason() == DurableOperationException.Reason.OTHER_ARGUMENTS;
    }
}
