package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.runtime.inspection.ReservedFields;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command that appends one entry to one actor's state, in a journal that no actor system has open.
 *
 * @param failurePrefix starts the error message if the journal can't be opened
 * @param damagedMessage is printed if the journal is damaged
 */
record JournalEditor(JournalLocation location, String failurePrefix, String damagedMessage) {
    /** An entry to append, and the message to print once it is durable. */
    record Edit(StoredActor actor, Entry entry, String message) {}

    interface Planner {
        /** Decides on the edit, or throws {@code UsageException}. */
        Edit plan(JournalView view) throws IOException;
    }

    /** Plans the edit, closes the view, and appends the entry. Returns the {@link ExitStatus}. */
    int run(JournalView view, Planner planner, PrintStream out) throws IOException {
        Edit edit;
        Journal journal;
        try (view) {
            if (view.reportDamage(out) != ExitStatus.OK) {
                out.println(damagedMessage);
                return ExitStatus.DAMAGED;
            }
            edit = planner.plan(view);
            journal = location.journal(view);
        }
        var key = edit.actor().key().key();
        var form = edit.actor().form();
        try (var open = open(journal)) {
            var stored = open.read(key);
            append(
                    open,
                    key,
                    stored.sequence() + 1,
                    form.next(key, stored.entries(), edit.entry()),
                    ReservedFields.isTombstone(List.of(edit.entry())));
        }
        out.println(edit.message());
        form.advice(key).lines().forEach(out::println);
        return ExitStatus.OK;
    }

    private OpenJournal open(Journal journal) {
        try {
            return journal.open();
        } catch (JournalException e) {
            throw new JournalException(failurePrefix + ": " + e.getMessage(), e);
        }
    }

    private static void append(OpenJournal journal, String key, long sequence, Entry entry, boolean isTombstone) {
        var durable = new CompletableFuture<Void>();
        journal.append(key, sequence, entry.kind(), entry.payload(), new Receipt() {
            @Override
            public void safe() {
                durable.complete(null);
            }

            @Override
            public void failed(JournalException cause) {
                durable.completeExceptionally(cause);
            }

            @Override
            public @Nullable QueryableState queryableState() {
                return isTombstone ? QueryableState.DELETED : null;
            }
        });
        try {
            durable.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException known ? known : e;
        }
    }
}
