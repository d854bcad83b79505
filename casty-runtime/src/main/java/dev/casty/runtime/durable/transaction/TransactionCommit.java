package dev.casty.runtime.durable.transaction;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.SupersededException;
import dev.casty.runtime.actor.host.SequenceConflictException;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** The commit of a transaction on its way through the journal. It tells the participants the outcome, because the caller may stop waiting. */
final class TransactionCommit implements Receipt {
    private final OpenJournal journal;
    private final List<Enlistment> participants;
    private final List<CommitEntry> entries;
    private final CompletableFuture<StepResult> written = new CompletableFuture<>();
    private final AtomicBoolean isSettled = new AtomicBoolean();

    TransactionCommit(OpenJournal journal, List<Enlistment> participants, List<CommitEntry> entries) {
        this.journal = journal;
        this.participants = participants;
        this.entries = entries;
    }

    /** The future fails if the outcome is unknown. */
    CompletableFuture<StepResult> submit() {
        try {
            new Commit(entries, this).submitTo(journal);
        } catch (RuntimeException | Error e) {
            settle(Step.Outcome.UNKNOWN);
            written.completeExceptionally(e);
        }
        participants.forEach(Enlistment::queued); // only now, so that their next entries are behind this commit
        return written;
    }

    @Override
    public void safe() {
        settle(Step.Outcome.COMMITTED);
        written.complete(StepResult.DONE);
    }

    @Override
    public void failed(JournalException cause) {
        if (mayHaveCommitted(cause)) {
            settle(Step.Outcome.UNKNOWN);
            written.completeExceptionally(cause);
        } else {
            var kind = isTemporary(cause) ? Kind.TEMPORARY : Kind.PERMANENT;
            settle(Step.Outcome.ABORTED);
            written.complete(new Failed(kind, String.valueOf(cause.getMessage()), cause));
        }
    }

    private void settle(Step.Outcome outcome) {
        if (isSettled.compareAndSet(false, true)) {
            participants.forEach(each -> each.settle(outcome));
        }
    }

    /** Casty's journals know that nothing was written, unless they got no response, have failed for good, or have met a bug. */
    private boolean mayHaveCommitted(JournalException failure) {
        return failure instanceof JournalUnavailableException
                || failure.getCause() instanceof RuntimeException
                || failure.getCause() instanceof Error
                || journal.obstacle().filter(Obstacle::lasting).isPresent();
    }

    /** Whether another attempt may succeed. Until this commit is settled, an entry is outdated only through another commit's fault. */
    private boolean isTemporary(JournalException refusal) {
        return refusal instanceof SupersededException
                || refusal instanceof SequenceConflictException
                || refusal instanceof JournalFullException
                || entries.stream().anyMatch(each -> each.isOutdated().getAsBoolean());
    }
}
