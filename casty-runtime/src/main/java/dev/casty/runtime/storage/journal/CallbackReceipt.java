package dev.casty.runtime.storage.journal;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A receipt that runs one of two callbacks, on the thread that reports the write's outcome. */
public record CallbackReceipt(Runnable onDurable, Consumer<JournalException> onFailure) implements Receipt {
    /** For writes whose failure is detected or repaired in another way. */
    public static final Receipt IGNORED = ifFailed(cause -> {});

    /** Returns a receipt that only handles failure, for writes that no caller waits for. */
    public static Receipt ifFailed(Consumer<JournalException> onFailure) {
        return new CallbackReceipt(() -> {}, onFailure);
    }

    /** Returns a receipt that completes a future. */
    public static Receipt completing(CompletableFuture<Boolean> written) {
        return new CallbackReceipt(() -> written.complete(true), written::completeExceptionally);
    }

    @Override
    public void safe() {
        onDurable.run();
    }

    @Override
    public void failed(JournalException cause) {
        onFailure.accept(cause);
    }
}
