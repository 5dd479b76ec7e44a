package io.coordination.spring.internal.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.http.MediaType;
import org.springframework.web.ErrorResponse;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.handler.HandlerExceptionResolverComposite;
import org.springframework.web.servlet.mvc.support.DefaultHandlerExceptionResolver;

/** Offers a {@link Refusal} to the application's handlers and resolvers in Spring MVC, and sends it if none takes it. */
public final class ServletRefusals implements HandlerExceptionResolver, Ordered {

    private final ObjectProvider<HandlerExceptionResolver> resolvers;
    private final RefusalTranslator translator;

    public ServletRefusals(ConfigurableListableBeanFactory beans) {
        this.resolvers = beans.getBeanProvider(HandlerExceptionResolver.class);
        this.translator = new RefusalTranslator(beans);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Leaves out Spring's default, which would answer with the error page. */
    private List<HandlerExceptionResolver> otherResolvers() {
        return resolvers
                .orderedStream()
                .flatMap(resolver -> resolver instanceof HandlerExceptionResolverComposite composite
                        ? composite.getExceptionResolvers().stream()
                        : Stream.of(resolver))
                .filter(resolver -> !(resolver instanceof ServletRefusals)
                        && resolver.getClass() != DefaultHandlerExceptionResolver.class)
                .toList();
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception failure) {
        Refusal refusal = Refusal.of(failure);
        if (refusal == null || failure instanceof ErrorResponse || response.isCommitted()) {
            return null;
        }
        Exception translated = (Exception) translator.translate(failure, handler);
        for (HandlerExceptionResolver resolver : otherResolvers()) {
            ModelAndView resolved = resolver.resolveException(request, response, handler, translated);
            if (resolved != null) {
                return resolved;
            }
        }
        try {
            response.setStatus(refusal.status.value());
            refusal.headers.forEach(response::setHeader);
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
