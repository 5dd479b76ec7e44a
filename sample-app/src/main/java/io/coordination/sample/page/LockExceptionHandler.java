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
        return ProblemDetail.forStatusAndDetail(
                e.reason() == LockNotAcquiredException.Reason.BUSY
                        ? HttpStatus.CONFLICT
                        : HttpStatus.SERVICE_UNAVAILABLE,
                e.getMessage());
    }

    @ExceptionHandler({LeaseLostException.class, StaleTokenException.class})
    ProblemDetail handleLeaseLost(RuntimeException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, e.getMessage());
    }
}
