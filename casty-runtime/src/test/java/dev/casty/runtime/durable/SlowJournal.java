package dev.casty.runtime.durable;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A journal whose receipts the test sends. */
final class SlowJournal implements OpenJournal {
    final List<Receipt> receipts = new ArrayList<>();

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        receipts.add(receipt);
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        return CompletableFuture.completedFuture(new Stored(0, List.of()));
    }

    @Override
    public Set<String> keys() {
        return Set.of();
    }

    @Override
    public void close() {}
}
