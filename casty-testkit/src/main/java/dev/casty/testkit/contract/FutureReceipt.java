package dev.casty.testkit.contract;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A receipt whose future holds the reason for a rejection, or is empty once the entry is durable. */
final class FutureReceipt implements Receipt {

    final CompletableFuture<Optional<JournalException>> result = new CompletableFuture<>();

    @Override
    public void safe() {
        result.complete(Optional.empty());
    }

    @Override
    public void failed(JournalException cause) {
        result.complete(Optional.of(cause));
    }
}
