package dev.casty.spring.web;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.reactive.DispatchExceptionHandler;
import org.springframework.web.reactive.HandlerAdapter;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Passes a refusal to WebFlux's exception handlers in place of the failed ask, if {@link Refusals} selects it. WebFlux
 * has no resolvers to extend, so this decorates the adapter that calls controllers. That adapter calls the handlers
 * itself if a controller blocks and throws, so such an exception arrives here only if none of them has responded.
 */
public final class ReactiveRefusals implements HandlerAdapter, DispatchExceptionHandler, Ordered {
    private final Refusals refusals;
    private final SingletonSupplier<Optional<RequestMappingHandlerAdapter>> controllers;

    public ReactiveRefusals(ApplicationContext context) {
        refusals = new Refusals(context);
        var adapters = context.getBeanProvider(RequestMappingHandlerAdapter.class);
        controllers = SingletonSupplier.of(() -> Optional.ofNullable(adapters.getIfUnique()));
    }

    /** Precedes the decorated adapter, which has the lowest precedence. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE - 1;
    }

    @Override
    public boolean supports(Object handler) {
        return controllers.obtain().filter(each -> each.supports(handler)).isPresent();
    }

    @Override
    public Mono<HandlerResult> handle(ServerWebExchange exchange, Object handler) {
        return controllers.obtain().orElseThrow().handle(exchange, handler).doOnNext(result -> {
            var handlers = result.getExceptionHandler();
            if (handlers != null) {
                result.setExceptionHandler((failed, thrown) -> handlers.handleError(failed, select(thrown, handler)));
            }
        });
    }

    /** The dispatcher passes the resulting error to the next adapter, and then to the filters. */
    @Override
    public Mono<HandlerResult> handleError(ServerWebExchange exchange, Throwable thrown) {
        return Mono.error(select(thrown, null));
    }

    private Throwable select(Throwable thrown, @Nullable Object handler) {
        return thrown instanceof Exception exception ? refusals.select(exception, handler) : thrown;
    }
}
