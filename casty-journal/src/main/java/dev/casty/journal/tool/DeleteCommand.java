package dev.casty.journal.tool;

import dev.casty.journal.Entry;
import dev.casty.journal.tool.JournalChange.Edit;
import java.io.IOException;
import java.io.PrintStream;

/** Deletes the state of one actor. */
record DeleteCommand(Place place, String path, boolean confirmed) implements Command {
    private static final Entry DELETION = new Entry(Entry.Kind.DELETION, new byte[0]);

    @Override
    public int run(PrintStream out) throws IOException {
        return new JournalChange(place, "nothing was deleted", "Nothing was deleted.")
                .run(place.inspect(), this::plan, out);
    }

    private Edit plan(Contents contents) throws IOException {
        var actor = new StoredActors(contents, place).get(path);
        var key = actor.key();
        if (key.isDeleted()
                || StateReading.of(contents, actor, new ActorState()).isDeleted()) {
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
