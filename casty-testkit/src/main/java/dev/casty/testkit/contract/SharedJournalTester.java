package dev.casty.testkit.contract;

import static dev.casty.testkit.contract.JournalTester.bytes;
import static dev.casty.testkit.contract.JournalTester.outcomeOf;
import static dev.casty.testkit.contract.JournalTester.requireAcknowledged;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.SupersededException;
import dev.casty.journal.WakeTime;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Wraps one node's handle to a shared journal for the contract tests, with string payloads. */
record SharedJournalTester(OpenSharedJournal journal) {
    long fence(int range, long token) {
        return Check.get(journal.fence(range, token));
    }

    List<String> read(String key) {
        return Check.get(journal.readAsync(key)).entries().stream()
                .map(each -> new String(each.payload(), StandardCharsets.UTF_8))
                .toList();
    }

    /** Appends an entry and asserts that it is acknowledged. */
    void append(int range, long token, String key, long sequence, Kind kind, String text) {
        requireAcknowledged(key, sequence, appendAsync(new Claim(range, token), key, sequence, kind, text));
    }

    /** Appends an entry, and returns whether it was rejected because the range has another token. */
    boolean isSuperseded(int range, long token, String key, long sequence, String text) {
        return Check.get(appendAsync(new Claim(range, token), key, sequence, Kind.SNAPSHOT, text))
                .filter(SupersededException.class::isInstance)
                .isPresent();
    }

    /** Appends the first entry of a key, with a wake-up time. */
    void appendWaking(int range, long token, String key, long wakeMillis) {
        var payload = WakeTime.put(wakeMillis, bytes("a"));
        var outcome =
                outcomeOf(receipt -> journal.append(new Claim(range, token), key, 1, Kind.SNAPSHOT, payload, receipt));
        Check.that(Check.get(outcome).isEmpty(), "an entry with a wake-up time must be accepted");
    }

    /** Appends an entry. The future holds the reason for a rejection, or is empty on success. */
    CompletableFuture<Optional<JournalException>> appendAsync(
            Claim claim, String key, long sequence, Kind kind, String text) {
        return outcomeOf(receipt -> journal.append(claim, key, sequence, kind, bytes(text), receipt));
    }

    /** Appends a snapshot without a claim. */
    CompletableFuture<Optional<JournalException>> appendAsync(String key, long sequence, String text) {
        return new JournalTester(journal).appendAsync(key, sequence, Kind.SNAPSHOT, text);
    }
}
