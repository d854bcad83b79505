package dev.casty.testkit.contract;

import dev.casty.journal.Due;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Wraps an open journal for the contract tests, with string payloads and assertions on its contents. */
record JournalTester(OpenJournal journal) {
    /** Opens the journal for the duration of the action. */
    static void withOpen(Journal journal, Consumer<JournalTester> action) {
        try (var open = journal.open()) {
            action.accept(new JournalTester(open));
        }
    }

    /** Appends an entry and asserts that it is acknowledged. */
    void append(String key, long sequence, Kind kind, String text) {
        requireAcknowledged(key, sequence, appendAsync(key, sequence, kind, text));
    }

    /** Appends an entry with a wake-up time and asserts that it is acknowledged. */
    void appendWaking(String key, long sequence, long wakeMillis) {
        requireAcknowledged(key, sequence, append(key, sequence, Kind.CHANGE, WakeTime.put(wakeMillis, bytes("x"))));
    }

    static void requireAcknowledged(String key, long sequence, CompletableFuture<Optional<JournalException>> result) {
        Check.get(result).ifPresent(cause -> {
            throw new AssertionError("entry " + sequence + " of " + key + " was rejected: " + cause, cause);
        });
    }

    /** Asserts that an entry is rejected, and returns the reason. */
    JournalException expectRejection(String key, long sequence, String text) {
        return Check.get(appendAsync(key, sequence, Kind.CHANGE, text))
                .orElseThrow(() -> new AssertionError("entry " + sequence + " of " + key + " must be rejected"));
    }

    /** Appends an entry without waiting for the result. */
    void submit(String key, long sequence, Kind kind, String text) {
        var _ = appendAsync(key, sequence, kind, text);
    }

    /** Appends an entry. The future holds the reason for a rejection, or is empty on success. */
    CompletableFuture<Optional<JournalException>> appendAsync(String key, long sequence, Kind kind, String text) {
        return append(key, sequence, kind, bytes(text));
    }

    private CompletableFuture<Optional<JournalException>> append(String key, long sequence, Kind kind, byte[] payload) {
        return outcomeOf(receipt -> journal.append(key, sequence, kind, payload, receipt));
    }

    /** Starts a write. The result is the reason for a rejection, or empty once the entry is durable. */
    static CompletableFuture<Optional<JournalException>> outcomeOf(Consumer<Receipt> write) {
        var result = new CompletableFuture<Optional<JournalException>>();
        write.accept(new CallbackReceipt(
                () -> result.complete(Optional.empty()), cause -> result.complete(Optional.of(cause))));
        return result;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Asserts a key's last sequence number, and the kind and text of each of its entries. */
    void assertEntries(String key, long sequence, String... entries) {
        Check.equal(
                "the last sequence number of " + key,
                sequence,
                assertEntries(key, entries).sequence());
    }

    /** Asserts a key's entries, regardless of their sequence numbers. */
    Stored assertEntries(String key, String... entries) {
        var stored = Check.get(journal.readAsync(key));
        Check.equal(
                "the entries of " + key,
                List.of(entries),
                stored.entries().stream()
                        .map(each -> each.kind() + " " + new String(each.payload(), StandardCharsets.UTF_8))
                        .toList());
        return stored;
    }

    Set<String> keys() {
        return journal.keys();
    }

    long countStates() {
        return Check.get(journal.countStates());
    }

    Due due(long nowMillis, long againMillis, int max) {
        return Check.get(journal.due(nowMillis, againMillis, max));
    }
}
