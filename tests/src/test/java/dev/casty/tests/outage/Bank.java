package dev.casty.tests.outage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A payment provider that can be down. */
final class Bank {
    enum Failure {
        THROWN,
        STAGE
    }

    private final Failure failure;
    boolean isDown = true;
    int failures;
    int paid;

    Bank(Failure failure) {
        this.failure = failure;
    }

    CompletionStage<Customer.Paid> charge(String customer) {
        if (!isDown) {
            return CompletableFuture.completedFuture(new Customer.Paid());
        }
        failures++;
        var cause = new IOException("503 for " + customer);
        if (failure == Failure.THROWN) {
            throw new UncheckedIOException(cause);
        }
        return CompletableFuture.failedFuture(cause);
    }
}
