package io.coordination.sample.page;

import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.StaleTokenException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps lock failures to HTTP responses. */
@RestControllerAdvice
class LockExceptionHandler {

    @ExceptionHandler
    ProblemDetail handleLockNotAcquired(LockNotAcquiredException e) {
        if (e.reason() != LockNotAcquiredException.Reason.BUSY) {
            return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, e.getMessage());
        }
        String detail = switch (e.resource().name()) {
            case "rush" -> "Another rush is running.";
            case "hold-demo" -> "This demonstration is already running.";
            default -> "Another buyer is at this seat. Try again.";
        };
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, detail);
    }

    @ExceptionHandler({LeaseLostException.class, StaleTokenException.class})
    ProblemDetail handleLeaseLost(RuntimeException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, e.getMessage());
    }
}
