package dev.casty.cluster.transport;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.util.function.Consumer;

/** A write callback that handles the outcome on the event loop. */
public record LoopReceipt(Loop loop, Runnable onDurable, Consumer<JournalException> onFailure) implements Receipt {
    @Override
    public void safe() {
        loop.dispatch(onDurable);
    }

    @Override
    public void failed(JournalException cause) {
        loop.dispatch(() -> onFailure.accept(cause));
    }
}
