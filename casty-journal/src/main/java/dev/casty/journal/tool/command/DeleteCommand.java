package dev.casty.journal.tool.command;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.tool.command.JournalEditor.Edit;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DatabaseLocation;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.journal.tool.state.StoredActors;
import dev.casty.runtime.durable.inspection.OfflineDeletion;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the state of one actor, as {@code ctx.deleteState()} does.
 *
 * @param purges whether to discard the pending deliveries, deduplication marks and all else that a tombstone would keep
 */
public record DeleteCommand(EditTarget target, String path, boolean confirmed, boolean purges) implements Command {
    private static final Entry DELETION = new Entry(Entry.Kind.DELETION, new byte[0]);
    private static final String TOMBSTONE =
            "A tombstone keeps its deliveries and deduplication marks for as long as they"
                    + " are needed. If its class no longer exists, discard them with --purge";

    @Override
    public int run(PrintStream out) throws IOException {
        long ids = 0;
        boolean hasState = true;
        boolean wasDamaged = false;
        if (target.first() instanceof DatabaseLocation database) {
            wasDamaged = new DamagedStateDeletion(database, path, confirmed).run(out);
            try (var states = database.states()) {
                ids = states.requests(path, 1).count();
                hasState = states.hasState(path);
            }
        }
        if (!wasDamaged && (hasState || ids == 0)) {
            int status = new JournalEditor(target, "nothing was deleted", "Nothing was deleted.")
                    .run(target.first().inspect(), this::plan, out);
            if (status != ExitStatus.OK) {
                return status;
            }
        } else if (!wasDamaged && (!purges || !confirmed)) {
            throw new UsageException("the state of " + Text.printable(path) + " was already deleted. " + keptIds(ids));
        }
        if (ids > 0 && purges && target.first() instanceof DatabaseLocation database) {
            database.tables().deleteRequests(path, 0);
            out.println("deleted " + Text.count(ids, "request id", "request ids") + " of " + Text.printable(path));
        } else if (ids > 0) {
            out.println(keptIds(ids));
        }
        return ExitStatus.OK;
    }

    private static String keptIds(long ids) {
        return "The table of requests keeps its " + Text.count(ids, "id", "ids")
                + " until they expire. To discard them, use --purge --yes";
    }

    private Edit plan(JournalView view) throws IOException {
        var actors = new StoredActors(view, target.first());
        var actor = actors.get(path);
        var key = actor.key();
        if (key.isDeleted() || ReplayResult.replay(view, actor).isDeleted()) {
            throw new UsageException("the state of " + Text.printable(path) + " was already deleted, by entry "
                    + Text.number(key.sequence()));
        } else if (!confirmed) {
            throw new UsageException("nothing was deleted: this would permanently delete the state of "
                    + Text.printable(path) + " (" + Text.count(key.state().size(), "entry", "entries") + ", "
                    + Text.bytes(key.bytes()) + "). Check it with `show`, then add --yes");
        }
        var message = "deleted the state of " + Text.printable(path);
        var state = purges ? null : read(view, actor);
        if (state == null) {
            return new Edit(
                    actor, DELETION, !purges, purges ? message : message + ". It was unreadable, so nothing was kept");
        } else if (state.isTombstone()) {
            throw new UsageException("the state of " + Text.printable(path) + " was already deleted. " + TOMBSTONE);
        }
        if (state.stashed() > 0) {
            message += ", including " + Text.count(state.stashed(), "stashed message", "stashed messages");
        }
        var entry = state.delete(System.currentTimeMillis(), anyHasWork(view, actors.below(actor)));
        return new Edit(actor, entry, true, entry.kind() == Entry.Kind.DELETION ? message : message + ". " + TOMBSTONE);
    }

    private static boolean anyHasWork(JournalView view, List<StoredActor> actors) throws IOException {
        for (var each : actors) {
            var state = read(view, each);
            if (state != null && state.hasPendingWork()) {
                return true;
            }
        }
        return false;
    }

    /** Returns null if the state is unreadable. */
    private static @Nullable OfflineDeletion read(JournalView view, StoredActor actor) throws IOException {
        try {
            return new OfflineDeletion(actor.path(), actor.entries(view));
        } catch (CodecException _) {
            return null;
        }
    }
}
