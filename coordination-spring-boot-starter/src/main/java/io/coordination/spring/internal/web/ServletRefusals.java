package io.coordination.spring.internal.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/** Sends a {@link Refusal} in Spring MVC. It has no order, so it comes after all handlers and resolvers of the application. */
public final class ServletRefusals implements HandlerExceptionResolver {

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception failure) {
        Refusal refusal = Refusal.of(failure);
        if (refusal == null || response.isCommitted()) {
            return null;
        }
        try {
            response.setStatus(refusal.status.value());
            response.setHeader(HttpHeaders.RETRY_AFTER, refusal.retryAfterSeconds);
            response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            response.getOutputStream().write(refusal.body());
        } catch (IOException | IllegalStateException notWritable) {
            failure.addSuppressed(notWritable);
            return null;
        }
        refusal.log(failure);
        return new ModelAndView();
    }
}
