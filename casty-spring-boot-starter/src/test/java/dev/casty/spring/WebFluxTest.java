package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.context.reactive.AnnotationConfigReactiveWebApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.config.EnableWebFlux;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/** Problem details and the dashboard in WebFlux, with actors on this node and on another. */
class WebFluxTest {
    private static AnnotationConfigReactiveWebApplicationContext context;
    private static ClusterSystem other;
    private static WebTestClient client;

    @ResponseStatus(code = HttpStatus.CONFLICT, reason = "sold out")
    static final class SoldOutException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @Actor
    @Prefix("Refuser")
    static final class Refuser {
        record Refuse(String kind) {}

        record Relay(String kind) {}

        @On
        CompletableFuture<String> refuse(Refuse order) {
            return CompletableFuture.failedFuture(exception(order.kind()));
        }

        @On
        CompletableFuture<String> relay(Relay order, RefuserContext ctx) {
            return ctx.actor(RefuserRef.spec()).askAsync(new Refuse(order.kind()));
        }

        private static RuntimeException exception(String kind) {
            var throttled = new ErrorResponseException(HttpStatus.TOO_MANY_REQUESTS);
            throttled.getHeaders().add("Retry-After", "7");
            return switch (kind) {
                case "missing" -> new ResponseStatusException(HttpStatus.NOT_FOUND, "no such article");
                case "sold-out" -> new SoldOutException();
                case "throttled" -> throttled;
                default -> new IllegalStateException("secret");
            };
        }
    }

    @RestController
    @EnableWebFlux
    @ImportAutoConfiguration({
        CastyAutoConfiguration.class,
        DashboardAutoConfiguration.class,
        ProblemAutoConfiguration.class
    })
    static class Application {
        private final ActorSystem system;

        Application(ActorSystem system) {
            this.system = system;
        }

        @GetMapping("/ask/{actor}/{kind}")
        CompletableFuture<String> ask(@PathVariable("actor") String actor, @PathVariable("kind") String kind) {
            return find(actor).askAsync(new Refuser.Refuse(kind));
        }

        @GetMapping("/relay/{actor}/{kind}")
        CompletableFuture<String> relay(@PathVariable("actor") String actor, @PathVariable("kind") String kind) {
            return find(actor).askAsync(new Refuser.Relay(kind));
        }

        /** Stands in for the application's security. */
        @Bean
        WebFilter signIn() {
            return (exchange, chain) -> {
                var name = Mono.justOrEmpty(exchange.getRequest().getHeaders().getFirst("User"));
                return chain.filter(exchange.mutate()
                        .principal(name.map(each -> () -> each))
                        .build());
            };
        }

        @GetMapping("/own")
        String own() {
            try {
                return find("local").ask(new Refuser.Refuse("missing"));
            } catch (AskException e) {
                throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "invalid", e);
            }
        }

        private RefuserRef find(String actor) {
            var spec = RefuserRef.spec();
            return system.actor(actor, actor.equals("local") ? spec : spec.scope(ClusterScope.cluster()));
        }
    }

    @BeforeAll
    static void start() {
        context = new AnnotationConfigReactiveWebApplicationContext();
        TestPropertyValues.of(
                        "casty.dashboard.enabled=true",
                        "casty.repair.enabled=true",
                        "casty.repair.users=grace",
                        "casty.cluster.enabled=true",
                        "casty.cluster.port=0",
                        "casty.ask-timeout=1m")
                .applyTo(context);
        context.register(Application.class);
        context.refresh();
        other = ClusterSystem.start(ClusterConfig.lan()
                .port(0)
                .seeds(context.getBean(ClusterSystem.class).address())
                .build());
        client = WebTestClient.bindToApplicationContext(context)
                .configureClient()
                .responseTimeout(Duration.ofMinutes(1))
                .build();
    }

    @AfterAll
    static void stop() {
        other.close();
        context.close();
    }

    private static WebTestClient.ResponseSpec get(String path, int status) {
        return client.get().uri(path).exchange().expectStatus().isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ask/", "/relay/"})
    void aDeclaredStatusSurvivesOnAnyNode(String route) {
        // The hash ring spreads the clustered actors over both nodes.
        for (var actor : "local a b c d e f g h".split(" ")) {
            get(route + actor + "/missing", 404)
                    .expectBody()
                    .jsonPath("$.detail")
                    .isEqualTo("no such article");
            get(route + actor + "/sold-out", 409)
                    .expectBody()
                    .jsonPath("$.detail")
                    .isEqualTo("sold out");
            get(route + actor + "/throttled", 429).expectHeader().valueEquals("Retry-After", "7");
        }
    }

    @Test
    void anyOtherFailureRevealsNothing() {
        get("/ask/local/bug", 500)
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody()
                .jsonPath("$.detail")
                .isEqualTo("This has failed.");
    }

    @Test
    void theControllersOwnStatusTakesPrecedence() {
        get("/own", 400);
    }

    @Test
    void theDashboardIsServed() {
        get("/casty", 302).expectHeader().location("casty/");
        get("/casty/", 200).expectHeader().contentTypeCompatibleWith(MediaType.TEXT_HTML);
        get("/casty/api/actors?text=nobody", 200)
                .expectBody()
                .jsonPath("$.found")
                .isEqualTo(0);
    }

    private static WebTestClient.ResponseSpec resend(String site, String... user) {
        return client.post()
                .uri("/casty/api/repair")
                .header("Sec-Fetch-Site", site)
                .header("User", user)
                .contentType(MediaType.APPLICATION_JSON)
                .bodyValue("{\"action\":\"resend\",\"status\":\"dead-letter\",\"confirm\":true}")
                .exchange();
    }

    @Test
    void aRepairNeedsAListedUserAndTheSameOrigin() {
        resend("same-origin").expectStatus().isForbidden();
        resend("same-origin", "customer").expectStatus().isForbidden();
        resend("cross-site", "grace").expectStatus().isForbidden();
        resend("same-origin", "grace").expectBody().jsonPath("$.operator").isEqualTo("grace");
    }
}
