package dev.casty.spring;

import dev.casty.dashboard.DashboardPages;
import dev.casty.dashboard.DashboardRequest;
import dev.casty.spring.web.DashboardMount;
import java.security.Principal;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.web.reactive.function.server.RequestPredicates;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The dashboard's routes in WebFlux. Pages are rendered off the event loop, because that may block. */
@ConditionalOnClass(RouterFunction.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
final class ReactiveDashboard {
    @Bean
    RouterFunction<ServerResponse> castyDashboard(DashboardPages pages, CastyProperties properties) {
        var mount = new DashboardMount(pages, properties.dashboard().path());
        var reads = RequestPredicates.methods(HttpMethod.GET, HttpMethod.HEAD);
        return RouterFunctions.route()
                .route(
                        reads.and(RequestPredicates.path(mount.path())),
                        request -> ServerResponse.status(302)
                                .location(mount.redirect())
                                .build())
                .route(reads.and(RequestPredicates.path(mount.path() + "/**")), request -> serve(mount, request))
                .route(RequestPredicates.path(mount.repairPath()), request -> serve(mount, request))
                .build();
    }

    /** The body's size is bounded by the in-memory limit of the application's codecs. */
    private static Mono<ServerResponse> serve(DashboardMount mount, ServerRequest request) {
        var address = mount.address(request.requestPath(), request.uri());
        var call = DashboardRequest.of(request.method().name(), address, request.headers()::firstHeader);
        return request.principal()
                .map(Principal::getName)
                .map(call::withUser)
                .defaultIfEmpty(call)
                .zipWith(request.bodyToMono(byte[].class).defaultIfEmpty(new byte[0]), DashboardRequest::withBody)
                .publishOn(Schedulers.boundedElastic())
                .map(mount.pages()::respond)
                .flatMap(ReactiveDashboard::respond);
    }

    private static Mono<ServerResponse> respond(DashboardPages.Page page) {
        return ServerResponse.status(page.status())
                .headers(headers -> page.headers().forEach(headers::set))
                .bodyValue(page.body());
    }
}
