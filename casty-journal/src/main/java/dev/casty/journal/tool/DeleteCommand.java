package dev.casty.journal.tool;

import dev.casty.journal.Entry;
import java.io.IOException;
import java.io.PrintStream;

/** Deletes the state of one actor. */
record DeleteCommand(Place place, String path, boolean confirmed) implements Command {
    private static final Entry DELETION = new Entry(Entry.Kind.DELETION, new byte[0]);

    @Override
    public int run(PrintStream out) throws IOException {
        StoredActor actor;
        JournalChange change;
        try (var contents = place.inspect()) {
            if (contents.status(out) != ExitStatus.OK) {
                out.println("Nothing was deleted.");
                return ExitStatus.DAMAGED;
            }
            actor = new StoredActors(contents, place).get(path);
            check(contents, actor);
            change = new JournalChange(place.journal(contents));
        }
        var key = actor.key().key();
        change.write(key, stored -> actor.form().next(key, stored.entries(), DELETION), "nothing was deleted");
        out.println("deleted the state of " + Text.printable(path));
        Report.advice(actor, out);
        return ExitStatus.OK;
    }

    /** Rejects a deletion that is redundant or unconfirmed. */
    private void check(Contents contents, StoredActor actor) throws IOException {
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
    }
}
