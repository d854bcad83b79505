package dev.casty.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Writes and looks up request rows as the runtime does. */
final class Requests {
    static final byte[] FINGERPRINT = {1, 2, 3};

    private Requests() {}

    static RequestStore of(OpenJournal journal) {
        return Objects.requireNonNull(ReadModels.of(journal).requestStore());
    }

    static RequestRow row(String actor, String id, String reply) {
        return row(actor, id, reply, WakeTime.NEVER);
    }

    static RequestRow row(String actor, String id, String reply, long expiresMillis) {
        return new RequestRow(actor, id, "Pay", FINGERPRINT, reply.getBytes(UTF_8), expiresMillis);
    }

    /** Appends a change of the first row's actor that answers these requests. */
    static CompletableFuture<Void> answer(OpenJournal journal, long sequence, RequestRow... rows) {
        return answer(journal, sequence, new byte[1], rows);
    }

    static CompletableFuture<Void> answer(OpenJournal journal, long sequence, byte[] payload, RequestRow... rows) {
        return answer(journal, null, sequence, payload, rows);
    }

    static CompletableFuture<Void> answer(
            OpenJournal journal, @Nullable Claim claim, long sequence, byte[] payload, RequestRow... rows) {
        var attachments = new Attachments(null, List.of(), List.of(rows), false);
        var content = new EntryContent.Sealed(payload, null, attachments);
        var entry = new CommitEntry(claim, rows[0].actor(), sequence, Kind.CHANGE, content);
        return FutureReceipt.of(receipt -> Commit.of(entry, receipt).submitTo(journal));
    }

    static Optional<RequestRow> find(OpenJournal journal, String actor, String id) {
        return of(journal).find(actor, id).join();
    }

    /** Returns the reply as text, "erased" or "unknown". */
    static String reply(Optional<RequestRow> found) {
        return found.map(row -> row.reply() == null ? "erased" : new String(row.reply(), UTF_8))
                .orElse("unknown");
    }
}
