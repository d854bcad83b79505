package dev.casty.dashboard.web;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for asynchronous results on a request's thread, and maps their failures to HTTP statuses. */
public final class Futures {
    private Futures() {}

    /** Waits for a future, and returns whether it has succeeded or failed. */
    public static boolean completesWithin(CompletableFuture<?> future, Duration timeout) {
        try {
            future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException _) {
            // isDone tells them apart
        }
        return future.isDone();
    }

    /** Returns a future's result, or throws a {@link StatusException} with the reason for its failure. */
    public static <T> T result(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            int status = e.getCause() instanceof IllegalArgumentException ? Response.BAD_REQUEST : Response.UNAVAILABLE;
            throw new StatusException(status, reason(e));
        }
    }

    /** Returns the message of the exception with which a future has failed. */
    public static String reason(Throwable failure) {
        var cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
