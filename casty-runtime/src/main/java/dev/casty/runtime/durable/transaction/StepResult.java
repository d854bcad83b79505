package dev.casty.runtime.durable.transaction;

import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.commit.CommitEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A participant's answer to a {@link Step}. */
sealed interface StepResult {
    StepResult DONE = new Replied(null);

    /** The step has succeeded. Only a handler gives a reply. */
    record Replied(@Nullable Object reply) implements StepResult {}

    /**
     * The hold is confirmed.
     *
     * @param generation the generation of the journal in which the state was read
     * @param hasRun whether a handler has run, as opposed to a stored reply being repeated
     * @param earlier what was stored under the transaction's id before this attempt
     * @param entries the entries to commit, which are empty unless the participant is prepared and has changed
     * @param receipts the receipts of the entries if the hold may end when the commit is queued, and otherwise empty
     */
    record Confirmed(
            long generation, boolean hasRun, EarlierRun earlier, List<CommitEntry> entries, List<Receipt> receipts)
            implements StepResult {}

    /** The transaction must abort. Only after a refusal does the hold continue. */
    record Failed(Kind kind, String text, @Nullable Throwable cause) implements StepResult {}

    /** The stored outcome of an earlier run with the same id. The ordinals are sent between nodes. */
    enum EarlierRun {
        NONE,
        COMMITTED,
        REFUSED,
        /** It made more asks to this participant than the current one. */
        LONGER
    }

    /** The ordinals are sent between nodes. */
    enum Kind {
        /** A handler has refused its message, now or in an earlier run. The cause is the refusal. */
        REFUSED,
        /** The id belongs to another message. */
        CONFLICT,
        /** The id has been used, but its reply is not stored. */
        NO_REPLY,
        /** Another attempt would fail too. */
        PERMANENT,
        /** Another attempt may succeed. */
        TEMPORARY
    }
}
