package dev.casty.journal.tool.command;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.journal.tool.state.StoredActors;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import java.io.IOException;
import java.io.PrintStream;
import java.util.stream.Collectors;

/** Shows the state of one actor. */
public record ShowCommand(JournalLocation location, String path, boolean entries, boolean full) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var view = location.inspect()) {
            var actors = new StoredActors(view, location);
            if (!actors.has(path) && view.requests(path, 1).count() > 0) {
                out.println("actor: " + Text.printable(path));
                out.println("no state is stored under this path");
                showRequests(view, path, out);
                return view.reportDamage(out);
            }
            var actor = actors.get(path);
            show(view, actor, out);
            showRequests(view, actor.key().key(), out);
            if (entries) {
                for (var each : actor.key().entries()) {
                    showEntry(view, actor, each, out);
                }
            }
            return view.reportDamage(out);
        }
    }

    private PrintLimits limits() {
        return full ? PrintLimits.FULL : PrintLimits.SHORT;
    }

    private void show(JournalView view, StoredActor actor, PrintStream out) throws IOException {
        var key = actor.key();
        out.println("actor: " + Text.printable(actor.path()));
        var result = ReplayResult.replay(view, actor);
        var state = result.state();
        if (key.isDeleted() || result.isDeleted()) {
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
        state.addLoggedEvents((id, limit) -> view.eventsBefore(key.key(), id, limit));
        printFields(state, out);
        if (!result.isComplete()) {
            out.println("entry " + Text.number(result.failedSequence())
                    + " is not in the form that Casty writes, so this is the state before it: "
                    + result.reason());
        }
    }

    private void showRequests(JournalView view, String key, PrintStream out) {
        var requests = view.requests(key, limits().elements());
        if (requests.count() > 0) {
            out.println("in the table of requests: " + Text.count(requests.count(), "id", "ids")
                    + (requests.omitted() > 0
                            ? ", of which the oldest " + Text.number(requests.omitted()) + " aren't shown"
                            : ""));
            var rows = new ActorState();
            rows.add(requests);
            rows.printParts(out, limits());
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

    private void showEntry(JournalView view, StoredActor actor, EntryReport entry, PrintStream out) throws IOException {
        out.println();
        out.println(entry.kind() + " " + Text.number(entry.sequence()) + " " + view.describeLocation(entry) + ", "
                + Text.bytes(entry.length())
                + (entry.locations().size() > 1
                        ? ", in " + Text.number(entry.locations().size()) + " pieces"
                        : ""));
        if (entry.kind() != Entry.Kind.DELETION) {
            out.println("  " + format(view, actor, entry));
        }
    }

    private String format(JournalView view, StoredActor actor, EntryReport entry) throws IOException {
        long bytes = view.payload(entry).length;
        try {
            var unwrapped = actor.entries(view, entry);
            return unwrapped.isEmpty()
                    ? "nothing, or a part of something larger"
                    : unwrapped.stream()
                            .map(each -> MessagePackFormatter.format(
                                            ReservedFields.withoutPrefix(each.payload()), limits())
                                    .text(2))
                            .collect(Collectors.joining(System.lineSeparator() + "  "));
        } catch (CodecException e) {
            return "can't be shown: " + Text.printable(e.getMessage()) + " of " + Text.bytes(bytes);
        }
    }
}
