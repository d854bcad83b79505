package dev.casty.spring;

import dev.casty.dashboard.DashboardPages;
import dev.casty.dashboard.DashboardRequest;
import dev.casty.spring.web.DashboardMount;
import java.io.IOException;
import java.security.Principal;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** The dashboard's routes in Spring MVC. */
@ConditionalOnClass(RouterFunction.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
final class ServletDashboard {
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

    private static ServerResponse serve(DashboardMount mount, ServerRequest request) throws IOException {
        var address = mount.address(request.requestPath(), request.uri());
        var call = DashboardRequest.of(request.method().name(), address, request.headers()::firstHeader)
                .withUser(request.principal().map(Principal::getName).orElse(""))
                .withBody(request.servletRequest().getInputStream().readNBytes(DashboardRequest.MAX_BODY_BYTES + 1));
        var page = mount.pages().respond(call);
        return ServerResponse.status(page.status())
                .headers(headers -> page.headers().forEach(headers::set))
                .body(page.body());
    }
}
