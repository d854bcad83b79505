package dev.casty.tests.rules;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A non-durable actor that stands in for an external system. It replies to "a" with the note "re: a". */
@Actor
final class Provider {
    enum Kind {
        BLOCKING,
        ASYNC,
        TWICE,
        TIMED,
        ABORTING,
        REFUSING
    }

    record Blocking(String text) {}

    record Async(String text) {}

    record Twice(String text) {}

    record Timed(String text) {}

    record Aborting(String text) {}

    record Refusing(String text) {}

    static final class Declined extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Script script;

    Provider(@Provided Script script) {
        this.script = script;
    }

    @On
    Teller.Note blocking(Blocking request, ProviderContext ctx) {
        return call(request.text(), ctx);
    }

    @On
    CompletionStage<Teller.Note> async(Async request, ProviderContext ctx) {
        try {
            return script.stages.getOrDefault(
                    request.text(), CompletableFuture.completedFuture(call(request.text(), ctx)));
        } catch (IllegalStateException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @On
    @Retry(maxAttempts = 2)
    Teller.Note twice(Twice request, ProviderContext ctx) {
        return call(request.text(), ctx);
    }

    @On
    @Retry(timeLimit = "5s", initialBackoff = "2s", maxBackoff = "2s")
    Teller.Note timed(Timed request, ProviderContext ctx) {
        return call(request.text(), ctx);
    }

    @On
    @Retry(abortOn = Declined.class)
    Teller.Note aborting(Aborting request) {
        script.attempt(request.text());
        throw new Declined();
    }

    @On
    void refusing(Refusing request, ProviderContext ctx) {
        script.attempt(request.text());
        ctx.refuse(new Declined());
    }

    private Teller.Note call(String text, ProviderContext ctx) {
        script.attempt(text);
        script.calls.add(text);
        script.callIds.add(ctx.deliveryId().orElseThrow());
        return new Teller.Note("re: " + text);
    }
}
