package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorFailedException;
import dev.casty.InvalidKeyException;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.saga.SagaFailedException;
import dev.casty.spring.web.AskProblems;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

class AskProblemsTest {
    private static final InvalidKeyException INVALID_KEY = new InvalidKeyException("secret");

    private static MvcTestResult responseTo(Runnable handler) {
        @RestController
        class Failing {
            @GetMapping("/")
            void get() {
                handler.run();
            }
        }
        return MockMvcTester.of(
                        List.of(new Failing()),
                        builder ->
                                builder.setControllerAdvice(new AskProblems()).build())
                .get()
                .uri("/")
                .exchange();
    }

    private static MvcTestResult responseTo(RuntimeException failure) {
        return responseTo(() -> {
            throw failure;
        });
    }

    @Test
    void anInvalidKeyIsABadRequest() {
        assertThat(responseTo(INVALID_KEY)).hasStatus(400).bodyText().doesNotContain("secret");
    }

    @Test
    void anInvalidKeyInsideAHandlerIsAServerError() {
        assertThat(responseTo(new ActorFailedException("/cart failed", INVALID_KEY)))
                .hasStatus(500);
    }

    @Test
    void theApplicationCanChooseAnotherStatus() {
        assertThat(responseTo(new ResponseStatusException(HttpStatus.NOT_FOUND, null, INVALID_KEY)))
                .hasStatus(404);
    }

    @Test
    void aLookupDuringAnOutageIsTemporary() {
        assertThat(responseTo(new JournalUnavailableException("secret", null)))
                .hasStatus(503)
                .bodyText()
                .doesNotContain("secret");
    }

    @Test
    void aReusedIdIsExplained() {
        assertThat(responseTo(new RequestConflictException("secret")))
                .hasStatus(409)
                .bodyText()
                .contains("idempotency key");
    }

    @Test
    void anErasedReplyIsGoneButAMissingOneIsAServerError() {
        assertThat(responseTo(new NoReplyException(RequestStatus.ERASED)))
                .hasStatus(410)
                .bodyText()
                .contains("erased");
        assertThat(responseTo(new NoReplyException("/cart did not answer"))).hasStatus(500);
    }

    @Test
    void aSagaThatWasUndoneIsAConflict() {
        assertThat(responseTo(new ActorFailedException("/trip failed", new SagaFailedException("secret"))))
                .hasStatus(409)
                .bodyText()
                .contains("undone")
                .doesNotContain("secret");
    }

    @Test
    void aSecondStartOfASagaIsAConflict() {
        var refusal = new IllegalStateException("secret", new RequestConflictException("secret"));

        assertThat(responseTo(new ActorFailedException("/trip failed", refusal)))
                .hasStatus(409)
                .bodyText()
                .contains("different request")
                .doesNotContain("secret");
    }
}
