package dev.casty.tests.budget;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An external service, which records its calls. */
final class Service {
    final List<Integer> attempted = new ArrayList<>();
    final List<Integer> served = new ArrayList<>();
    boolean isDown = true;
    String problem = "the service is down";

    /** Completes when the service answers the slow calls. */
    final CompletableFuture<Void> recovery = new CompletableFuture<>();

    CompletionStage<Void> callSlowly(int number) {
        attempted.add(number);
        return recovery.thenRun(() -> served.add(number));
    }

    void call(int number) {
        attempted.add(number);
        if (isDown) {
            throw new IllegalStateException(problem);
        }
        served.add(number);
    }
}
