package io.coordination.spring.internal.web;

import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.DispatchExceptionHandler;
import org.springframework.web.reactive.HandlerAdapter;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Calls the controllers of WebFlux through their usual adapter, and translates a refusal that their result emits. */
public final class TranslatingHandlerAdapter implements HandlerAdapter, Ordered {

    private final SingletonSupplier<List<HandlerAdapter>> others;
    private final RefusalTranslator translator;

    public TranslatingHandlerAdapter(ConfigurableListableBeanFactory beans) {
        this.others = SingletonSupplier.of(() -> beans.getBeanProvider(HandlerAdapter.class)
                .orderedStream()
                .filter(adapter -> !(adapter instanceof TranslatingHandlerAdapter))
                .toList());
        this.translator = new RefusalTranslator(beans);
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE - 1;
    }

    private Optional<HandlerAdapter> adapterFor(Object handler) {
        return others.obtain().stream()
                .filter(adapter -> adapter.supports(handler))
                .findFirst();
    }

    @Override
    public boolean supports(Object handler) {
        return handler instanceof HandlerMethod && adapterFor(handler).isPresent();
    }

    @Override
    public Mono<HandlerResult> handle(ServerWebExchange exchange, Object handler) {
        return adapterFor(handler).orElseThrow().handle(exchange, handler).doOnNext(result -> {
            DispatchExceptionHandler handlers = result.getExceptionHandler();
            if (handlers != null) {
                result.setExceptionHandler((current, failure) -> {
                    Throwable translated = translator.translate(failure, handler);
                    return handlers.handleError(current, translated)
                            .onErrorMap(translated::equals, unhandled -> failure);
                });
            }
        });
    }
}
