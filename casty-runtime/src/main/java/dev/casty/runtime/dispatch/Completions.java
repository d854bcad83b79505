package dev.casty.runtime.dispatch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Passes on the outcomes of futures. */
public final class Completions {
    private Completions() {}

    /** Completes {@code target} with the outcome of {@code source}. */
    public static <T> void forward(CompletableFuture<T> source, CompletableFuture<T> target) {
        var _ = source.whenComplete((value, failure) -> {
            if (failure == null) {
                target.complete(value);
            } else {
                target.completeExceptionally(failure);
            }
        });
    }

    /** Returns the exception with which a stage has failed, given the one that a dependent stage sees. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
