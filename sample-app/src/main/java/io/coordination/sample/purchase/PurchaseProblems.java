package io.coordination.sample.purchase;

import io.coordination.journal.DurableOperationException;
import io.coordination.operation.OperationCancelledException;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationTimeoutException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** What a buyer is told when a purchase failed. */
@RestControllerAdvice
class PurchaseProblems {

    @ExceptionHandler
    ProblemDetail refused(PurchaseRefusedException e) {
        return ProblemDetail.forStatusAndDetail(e.status(), words(e));
    }

    @ExceptionHandler
    ProblemDetail tookTooLong(OperationTimeoutException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.GATEWAY_TIMEOUT, words(e));
    }

    @ExceptionHandler({OperationRejectedException.class, OperationCancelledException.class})
    ProblemDetail notTaken(RuntimeException e) {
        return ProblemDetail.forStatusAndDetail(
                isDuplicate(e) ? HttpStatus.CONFLICT : HttpStatus.SERVICE_UNAVAILABLE, words(e));
    }

    @ExceptionHandler
    ProblemDetail refusedByJournal(DurableOperationException e) {
        return ProblemDetail.forStatusAndDetail(
                hasOtherArguments(e) ? HttpStatus.UNPROCESSABLE_CONTENT : HttpStatus.SERVICE_UNAVAILABLE, words(e));
    }

    static String words(Throwable e) {
        if (e instanceof OperationTimeoutException late) {
            return late.phase() == OperationTimeoutException.Phase.QUEUED
                    ? "Too many wait for this seat. Nothing was charged; try again."
                    : "This takes too long. What was charged is paid back, and the seat is free again soon.";
        }
        if (isDuplicate(e)) {
            return "A purchase with this Idempotency-Key is not over yet. Repeat the request later.";
        }
        if (hasOtherArguments(e)) {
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

    private static boolean hasOtherArguments(Throwable e) {
        return e instanceof DurableOperationException refused
                && refused.reason() == DurableOperationException.Reason.OTHER_ARGUMENTS;
    }
}
