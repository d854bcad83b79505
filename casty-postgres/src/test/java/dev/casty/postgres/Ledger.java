package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;

/**
 * Stores a list of increasing numbers under one key, as an actor would: a change appends a number, a snapshot has all
 * numbers, and a failed write is followed by a recovery.
 */
final class Ledger {
    private static final int CHANGES = 20;

    private final OpenJournal journal;
    private final String key;
    private List<Long> numbers;
    private long sequence;

    /** Recovers the stored numbers. */
    Ledger(OpenJournal journal, String key) {
        this.journal = journal;
        this.key = key;
        numbers = List.of();
        read();
    }

    private void read() {
        var stored = journal.read(key);
        sequence = stored.sequence();
        numbers = new ArrayList<>();
        for (var entry : stored.entries()) {
            if (entry.kind() == Kind.SNAPSHOT) {
                numbers.clear();
            }
            for (var each : new String(entry.payload(), StandardCharsets.UTF_8).split(" ")) {
                numbers.add(Long.valueOf(each));
            }
        }
    }

    List<Long> numbers() {
        return List.copyOf(numbers);
    }

    /** Appends the next number, and passes it to the callback once it is durable. */
    void add(LongConsumer safe) {
        long next = numbers.isEmpty() ? 1 : numbers.getLast() + 1;
        numbers.add(next);
        boolean whole = next % CHANGES == 0;
        var text =
                whole ? String.join(" ", numbers.stream().map(String::valueOf).toList()) : "" + next;
        try {
            append(journal, key, ++sequence, whole ? Kind.SNAPSHOT : Kind.CHANGE, text)
                    .join();
            safe.accept(next);
        } catch (CompletionException e) {
            assertThat(e).hasCauseInstanceOf(JournalException.class);
            readAgain();
        }
    }

    private void readAgain() {
        while (true) {
            try {
                read();
                return;
            } catch (JournalException _) {
                // Retry until the database is back.
            }
        }
    }

    /** Completes when the entry is durable. */
    static CompletableFuture<Void> append(OpenJournal journal, String key, long sequence, Kind kind, String text) {
        return FutureReceipt.of(
                receipt -> journal.append(key, sequence, kind, text.getBytes(StandardCharsets.UTF_8), receipt));
    }
}
