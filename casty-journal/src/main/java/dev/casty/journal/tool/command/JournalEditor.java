package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.runtime.durable.inspection.ReservedFields;
import java.io.IOException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command that appends one entry to one actor's state, in journals that no actor system has open.
 *
 * @param failurePrefix starts the error message if the journal can't be opened
 * @param damagedMessage is printed if the journal is damaged
 */
record JournalEditor(EditTarget target, String failurePrefix, String damagedMessage) {
    /**
     * An entry to append, and the message to print once it is durable.
     *
     * @param keepsState whether part of the stored state remains, which must therefore be the newest
     */
    record Edit(StoredActor actor, Entry entry, boolean keepsState, String message) {
        String key() {
            return actor.key().key();
        }
    }

    interface Planner {
        /** Decides on the edit, or throws {@code UsageException}. */
        Edit plan(JournalView view) throws IOException;
    }

    /** Plans the edit, closes the view, and appends the entry. Returns the {@link ExitStatus}. */
    int run(JournalView view, Planner planner, PrintStream out) throws IOException {
        Edit edit;
        var journals = new LinkedHashMap<String, Journal>();
        try (view) {
            if (view.reportDamage(out) != ExitStatus.OK) {
                out.println(damagedMessage);
                return ExitStatus.DAMAGED;
            }
            edit = planner.plan(view);
            journals.put(target.first().toString(), target.first().journal(view));
        }
        checkTarget(edit, out);
        for (var each : target.locations().subList(1, target.locations().size())) {
            try (var other = each.inspect()) {
                if (journals.put(each.toString(), each.journal(other)) != null) {
                    throw refusal(each + " is named twice");
                }
            }
        }
        write(edit, journals);
        out.println(edit.message());
        if (!target.isAllNodes()) {
            edit.actor().form().advice(edit.key()).lines().forEach(out::println);
        }
        return ExitStatus.OK;
    }

    private void checkTarget(Edit edit, PrintStream out) {
        var path = Text.printable(edit.actor().path());
        boolean isReplicated = edit.actor().form().isReplicated(edit.key());
        if (target.isAllNodes() && !isReplicated) {
            throw refusal(path + " is not replicated. Name only its journal, without --all-nodes");
        } else if (!target.isAllNodes() && isReplicated && edit.keepsState()) {
            var remedy = "Stop the cluster, name the journals of all its nodes in place of DIR, and add --all-nodes";
            out.println("Warning: " + path + " is replicated, and changing a stale replica could lose or duplicate"
                    + " messages. The tool can check that this replica is the newest. " + remedy);
        }
    }

    /** Locks all journals before it writes to any of them. */
    private void write(Edit edit, Map<String, Journal> journals) {
        var opened = new LinkedHashMap<String, OpenJournal>();
        try {
            journals.forEach((name, journal) -> opened.put(name, open(journal)));
            var entry = wrap(edit, opened);
            boolean isTombstone = ReservedFields.isTombstone(List.of(edit.entry()));
            for (var each : opened.values()) {
                var stored = each.read(edit.key());
                if (!target.isAllNodes() || !stored.entries().isEmpty()) {
                    append(each, edit.key(), stored.sequence() + 1, entry, isTombstone);
                }
            }
        } finally {
            opened.values().forEach(OpenJournal::close);
        }
    }

    private Entry wrap(Edit edit, SequencedMap<String, OpenJournal> journals) {
        var form = edit.actor().form();
        if (!target.isAllNodes()) {
            var stored = journals.firstEntry().getValue().read(edit.key());
            return form.next(edit.key(), stored.entries(), edit.entry());
        }
        try {
            return form.nextForAll(edit.key(), journals, edit.entry());
        } catch (IllegalStateException e) {
            throw refusal(Text.printable(e.getMessage()));
        }
    }

    private UsageException refusal(String reason) {
        return new UsageException(failurePrefix + ": " + reason);
    }

    private OpenJournal open(Journal journal) {
        try {
            return journal.open();
        } catch (JournalException e) {
            throw new JournalException(failurePrefix + ": " + e.getMessage(), e);
        }
    }

    static void append(OpenJournal journal, String key, long sequence, Entry entry, boolean isTombstone) {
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
