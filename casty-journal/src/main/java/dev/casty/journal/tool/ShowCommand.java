package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.runtime.journal.JournalReport.EntryReport;
import java.io.IOException;
import java.io.PrintStream;
import java.util.stream.Collectors;

/** Shows the state of one actor. */
record ShowCommand(Place place, String path, boolean entries, boolean full) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var contents = place.inspect()) {
            var actor = new StoredActors(contents, place).get(path);
            show(contents, actor, out);
            if (entries) {
                for (var each : actor.key().entries()) {
                    showEntry(contents, actor, each, out);
                }
            }
            return contents.status(out);
        }
    }

    private Limits limits() {
        return full ? Limits.FULL : Limits.SHORT;
    }

    private void show(Contents contents, StoredActor actor, PrintStream out) throws IOException {
        var key = actor.key();
        out.println("actor: " + Text.printable(actor.path()));
        var state = new ActorState();
        var read = StateReading.of(contents, actor, state);
        if (key.isDeleted() || read.isDeleted()) {
            out.println("deleted, by entry " + Text.number(key.sequence()));
            return;
        }
        out.println("class: " + (state.type().isEmpty() ? "none is named" : Text.printable(state.type())));
        out.println("entries: " + Text.number(key.state().size()) + ", the last has number "
                + Text.number(key.sequence()) + "; " + Text.bytes(key.bytes()));
        if (key.missing() > 0) {
            out.println("entry " + Text.number(key.missing()) + " is missing, so this is not its state, but the rest"
                    + " of it:");
        }
        printFields(state, out);
        if (!read.isWhole()) {
            out.println("entry " + Text.number(read.broken())
                    + " is not in the form that Casty writes, so this is what the ones before it made: "
                    + read.reason());
        }
    }

    private void printFields(ActorState state, PrintStream out) {
        try {
            state.print(out, limits());
        } catch (CodecException e) {
            out.println();
            out.println("  can't be shown: " + Text.printable(e.getMessage()));
        }
    }

    private void showEntry(Contents contents, StoredActor actor, EntryReport entry, PrintStream out)
            throws IOException {
        out.println();
        out.println(entry.kind() + " " + Text.number(entry.sequence()) + " " + contents.where(entry) + ", "
                + Text.bytes(entry.length())
                + (entry.places().size() > 1
                        ? ", in " + Text.number(entry.places().size()) + " pieces"
                        : ""));
        if (entry.kind() != Entry.Kind.DELETION) {
            out.println("  " + contents(contents, actor, entry));
        }
    }

    private String contents(Contents contents, StoredActor actor, EntryReport entry) throws IOException {
        long bytes = contents.payload(entry).length;
        try {
            var own = actor.entries(contents, entry);
            return own.isEmpty()
                    ? "nothing, or a part of something larger"
                    : own.stream()
                            .map(each -> Values.format(each.payload(), limits()).text(2))
                            .collect(Collectors.joining(System.lineSeparator() + "  "));
        } catch (CodecException e) {
            return "can't be shown: " + Text.printable(e.getMessage()) + " of " + Text.bytes(bytes);
        }
    }
}
