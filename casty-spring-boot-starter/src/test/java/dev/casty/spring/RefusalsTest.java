package dev.casty.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.AskTimeoutException;
import dev.casty.saga.SagaFailedException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.web.context.reactive.AnnotationConfigReactiveWebApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.mock.web.MockServletContext;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.web.access.ExceptionTranslationFilter;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;
import org.springframework.security.web.server.authorization.ExceptionTranslationWebFilter;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.reactive.config.EnableWebFlux;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;

/** Fails requests to controllers with different exception handlers, in Spring MVC and in WebFlux. */
class RefusalsTest {
    private static final AtomicReference<Exception> FAILURE = new AtomicReference<>();
    private static final AnnotationConfigWebApplicationContext MVC = new AnnotationConfigWebApplicationContext();
    private static final AnnotationConfigReactiveWebApplicationContext FLUX =
            new AnnotationConfigReactiveWebApplicationContext();

    private static MockMvcTester mvc;
    private static WebTestClient flux;

    static final class NoFundsException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    static final class ClosedException extends Exception {
        private static final long serialVersionUID = 1;
    }

    abstract static class Failing {
        @GetMapping("/blocking")
        String blocking() throws Exception {
            throw Objects.requireNonNull(FAILURE.get());
        }

        @GetMapping("/async")
        CompletableFuture<String> async() {
            return CompletableFuture.failedFuture(FAILURE.get());
        }
    }

    /** The handlers that most applications have. Each responds with the class of its argument. */
    abstract static class UsualHandlers extends Failing {
        @ExceptionHandler({NoFundsException.class, ClosedException.class})
        ResponseEntity<String> refused(Exception e) {
            return respond(422, e);
        }

        @ExceptionHandler
        void leaveToSecurity(AccessDeniedException e) {
            throw e;
        }

        @ExceptionHandler
        ResponseEntity<String> timedOut(AskTimeoutException e) {
            return respond(408, e);
        }

        @ExceptionHandler
        ResponseEntity<String> unexpected(Exception e) {
            return respond(500, e);
        }
    }

    @RestController
    @RequestMapping("/plain")
    static class Plain extends Failing {}

    @RestController
    @RequestMapping("/local")
    static class Local extends UsualHandlers {}

    @RestController
    @RequestMapping("/advised")
    static class Advised extends Failing {}

    @RestControllerAdvice(assignableTypes = Advised.class)
    static class Advice extends UsualHandlers {}

    @RestController
    @RequestMapping("/asks")
    static class HandlesAsks extends UsualHandlers {
        @ExceptionHandler
        ResponseEntity<String> failed(AskException e) {
            return respond(502, e);
        }
    }

    @RestController
    @RequestMapping("/sagas")
    static class HandlesSagas extends UsualHandlers {
        @ExceptionHandler
        ResponseEntity<String> undone(SagaFailedException e) {
            return respond(424, e);
        }
    }

    @RestController
    @RequestMapping("/split")
    static class HandlesRefusals extends Failing {
        @ExceptionHandler
        ResponseEntity<String> refused(NoFundsException e) {
            return respond(422, e);
        }
    }

    @RestControllerAdvice(assignableTypes = HandlesRefusals.class)
    static class SagaAdvice {
        @ExceptionHandler
        ResponseEntity<String> undone(SagaFailedException e) {
            return respond(424, e);
        }
    }

    @RestController
    @RequestMapping("/both")
    static class TakesBoth extends Failing {
        @ExceptionHandler(NoFundsException.class)
        ResponseEntity<String> refused(ActorFailedException outer) {
            return respond(422, outer);
        }
    }

    @RestController
    @RequestMapping("/standard")
    static class Standard extends Failing {}

    @RestControllerAdvice(assignableTypes = Standard.class)
    static class StandardAdvice extends ResponseEntityExceptionHandler {}

    @Import({
        Plain.class,
        Local.class,
        Advised.class,
        Advice.class,
        HandlesAsks.class,
        HandlesSagas.class,
        HandlesRefusals.class,
        SagaAdvice.class,
        TakesBoth.class
    })
    @ImportAutoConfiguration(ProblemAutoConfiguration.class)
    static class Application {}

    @EnableWebMvc
    @Import({Standard.class, StandardAdvice.class})
    static class WithMvc {}

    @EnableWebFlux
    static class WithFlux {
        @Bean
        WebFilter security() {
            return new ExceptionTranslationWebFilter();
        }
    }

    enum Route {
        MVC_BLOCKING,
        MVC_ASYNC,
        FLUX_ASYNC;

        String get(String controller, Exception failure) {
            return switch (this) {
                case MVC_BLOCKING -> fromMvc(controller + "/blocking", failure);
                case MVC_ASYNC -> fromMvc(controller + "/async", failure);
                case FLUX_ASYNC -> fromFlux(controller + "/async", failure);
            };
        }
    }

    @BeforeAll
    static void start() {
        MVC.setServletContext(new MockServletContext());
        MVC.register(Application.class, WithMvc.class);
        MVC.refresh();
        var security = new ExceptionTranslationFilter(new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED));
        mvc = MockMvcTester.from(MVC, builder -> builder.addFilters(security).build());
        FLUX.register(Application.class, WithFlux.class);
        FLUX.refresh();
        flux = WebTestClient.bindToApplicationContext(FLUX)
                .configureClient()
                .responseTimeout(Duration.ofMinutes(1))
                .build();
    }

    @AfterAll
    static void stop() {
        MVC.close();
        FLUX.close();
    }

    private static ResponseEntity<String> respond(int status, Exception e) {
        return ResponseEntity.status(status).body(e.getClass().getSimpleName());
    }

    private static String fromMvc(String path, Exception failure) {
        FAILURE.set(failure);
        var response = mvc.get().uri(path).exchange().getResponse();
        return response.getStatus() + " " + new String(response.getContentAsByteArray(), UTF_8);
    }

    private static String fromFlux(String path, Exception failure) {
        FAILURE.set(failure);
        var response = flux.get().uri(path).exchange().expectBody(String.class).returnResult();
        return response.getStatus().value() + " " + Objects.requireNonNullElse(response.getResponseBody(), "");
    }

    private static ActorFailedException asked(Exception refusal) {
        return new ActorFailedException("/wallet failed", refusal);
    }

    private static ActorFailedException undone(Exception refusal) {
        var undone = new SagaFailedException("debit failed");
        undone.initCause(refusal);
        return asked(undone);
    }

    private static Stream<Exception> wrapped(Exception refusal) {
        return Stream.of(
                asked(refusal),
                asked(asked(refusal)),
                undone(refusal),
                new CompletionException(asked(refusal)),
                new ExecutionException(asked(refusal)));
    }

    @ParameterizedTest
    @EnumSource
    void aCatchAllDoesNotHideTheHandlerOfARefusal(Route route) {
        for (var controller : new String[] {"/local", "/advised"}) {
            assertThat(wrapped(new NoFundsException()).map(each -> route.get(controller, each)))
                    .containsOnly("422 NoFundsException");
            assertThat(route.get(controller, asked(new ClosedException()))).isEqualTo("422 ClosedException");
        }
    }

    @ParameterizedTest
    @EnumSource
    void springSecurityAnswersItsOwnExceptions(Route route) {
        var denied = new AccessDeniedException("not the author");
        var direct = route.get("/plain", denied);

        assertThat(direct).matches("40[13] ");
        for (var controller : new String[] {"/plain", "/local", "/advised"}) {
            assertThat(wrapped(denied).map(each -> route.get(controller, each))).containsOnly(direct);
        }
    }

    @Test
    void springSecurityAlsoAnswersBlockingControllersInWebFluxAndFailedAuthentications() {
        assertThat(fromFlux("/plain/blocking", asked(new AccessDeniedException("not the author"))))
                .isEqualTo("401 ");
        assertThat(fromMvc("/plain/blocking", asked(new BadCredentialsException("wrong PIN"))))
                .isEqualTo("401 ");
    }

    @Test
    void aSecurityExceptionThatCannotBeSentKeepsItsStatusButNotItsText() {
        assertThat(new HttpStatusDescriber().describe(new AccessDeniedException("secret")))
                .containsEntry("http.status", "403")
                .doesNotContainValue("secret");
    }

    @ParameterizedTest
    @EnumSource
    void aHandlerForAWrapperTakesPrecedence(Route route) {
        var refusal = new NoFundsException();

        assertThat(route.get("/asks", asked(refusal))).isEqualTo("502 ActorFailedException");
        assertThat(route.get("/sagas", undone(refusal))).isEqualTo("424 SagaFailedException");
        assertThat(route.get("/split", undone(refusal))).isEqualTo("424 SagaFailedException");
        assertThat(route.get("/both", asked(refusal))).isEqualTo("422 ActorFailedException");
    }

    @ParameterizedTest
    @EnumSource
    void aFailureWithoutAHandlerOfItsOwnStaysWrapped(Route route) {
        assertThat(route.get("/local", asked(new IllegalStateException()))).isEqualTo("500 ActorFailedException");
        assertThat(route.get("/local", asked(new AskTimeoutException("/bank is slow"))))
                .isEqualTo("500 ActorFailedException");
        assertThat(route.get("/local", new IllegalStateException(asked(new NoFundsException()))))
                .isEqualTo("500 IllegalStateException");
        assertThat(route.get("/plain", asked(new NoFundsException())))
                .startsWith("500")
                .contains("This has failed.");
    }

    @ParameterizedTest
    @EnumSource
    void anUndoneSagaIsAConflictUnlessItsRefusalHasAStatus(Route route) {
        assertThat(route.get("/plain", undone(new NoFundsException()))).startsWith("409");
        assertThat(route.get("/plain", undone(new ResponseStatusException(HttpStatus.PAYMENT_REQUIRED))))
                .startsWith("402");
    }

    @Test
    void springsStandardAdviceRendersARefusalThatIsAnErrorResponse() {
        var refusal = new ErrorResponseException(HttpStatus.TOO_MANY_REQUESTS);

        assertThat(fromMvc("/standard/blocking", asked(refusal)))
                .startsWith("429")
                .isEqualTo(fromMvc("/standard/blocking", refusal));
    }
}
