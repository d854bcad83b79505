package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import dev.casty.journal.tool.command.JournalEditor.Edit;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActors;
import java.io.IOException;
import java.io.PrintStream;

/** Deletes the state of one actor. */
public record DeleteCommand(JournalLocation location, String path, boolean confirmed) implements Command {
    private static final Entry DELETION = new Entry(Entry.Kind.DELETION, new byte[0]);

    @Override
    public int run(PrintStream out) throws IOException {
        return new JournalEditor(location, "nothing was deleted", "Nothing was deleted.")
                .run(location.inspect(), this::plan, out);
    }

    private Edit plan(JournalView view) throws IOException {
        var actor = new StoredActors(view, location).get(path);
        var key = actor.key();
        if (key.isDeleted()
                || ReplayResult.replay(view, actor, new ActorState()).isDeleted()) {
            throw new UsageException("the state of " + Text.printable(path) + " was already deleted, by entry "
                    + Text.number(key.sequence()));
        } else if (!confirmed) {
            throw new UsageException("nothing was deleted: this would permanently delete the state of "
                    + Text.printable(path) + " (" + Text.count(key.state().size(), "entry", "entries") + ", "
                    + Text.bytes(key.bytes()) + "). Check it with `show`, then add --yes");
        }
        return new Edit(actor, DELETION, "deleted the state of " + Text.printable(path));
    }
}
