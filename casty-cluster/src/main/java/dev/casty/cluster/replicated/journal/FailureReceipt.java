package dev.casty.cluster.replicated.journal;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.util.function.Consumer;

/** A write callback that only handles failure, for writes that no caller waits for. */
public record FailureReceipt(Consumer<JournalException> onFailure) implements Receipt {
    /** For writes whose failure is detected or repaired in another way. */
    public static final Receipt IGNORED = new FailureReceipt(cause -> {});

    @Override
    public void safe() {}

    @Override
    public void failed(JournalException cause) {
        onFailure.accept(cause);
    }
}
