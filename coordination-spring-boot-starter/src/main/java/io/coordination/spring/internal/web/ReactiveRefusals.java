package io.coordination.spring.internal.web;

import org.springframework.core.Ordered;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

/** Sends a {@link Refusal} in Spring WebFlux. */
public final class ReactiveRefusals implements WebExceptionHandler, Ordered {

    /** The order of Spring Boot's error page. Its bean is defined later, and those of the application earlier. */
    @Override
    public int getOrder() {
        return -1;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
        Refusal refusal = Refusal.of(failure);
        ServerHttpResponse response = exchange.getResponse();
        if (refusal == null || response.isCommitted()) {
            return Mono.error(failure);
        }
        refusal.log(failure);
        response.setStatusCode(refusal.status);
        refusal.headers.forEach(response.getHeaders()::set);
        response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(refusal.body())));
    }
}
