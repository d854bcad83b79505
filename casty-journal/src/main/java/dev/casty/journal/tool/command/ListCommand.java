package dev.casty.journal.tool.command;

import dev.casty.codec.CodecException;
import dev.casty.journal.WakeTime;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.TextTable;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.journal.tool.state.StoredActors;
import dev.casty.runtime.durable.inspection.ReservedFields;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;

/** Lists the actors that have a state, and those whose state was deleted. */
public record ListCommand(JournalLocation location) implements Command {
    private static final String DELETED = "-";
    private static final String UNKNOWN = "?";

    @Override
    public int run(PrintStream out) throws IOException {
        try (var view = location.inspect()) {
            var actors = new StoredActors(view, location);
            var table = new TextTable("actor", "class", " sequence", " entries", " bytes", "");
            actors.forEach(actor -> {
                var key = actor.key();
                var type = type(view, actor);
                table.add(
                        Text.printable(actor.path()),
                        Text.printable(type),
                        Text.number(key.sequence()),
                        Text.number(key.state().size()),
                        Text.number(key.bytes()),
                        key.missing() > 0
                                ? "entry " + Text.number(key.missing()) + " is missing"
                                : type.equals(DELETED)
                                        ? "deleted"
                                        : isTombstone(view, actor)
                                                ? "deleted, with a tombstone"
                                                : wakeTime(view, actor));
            });
            if (actors.all().isEmpty()) {
                out.println("no actor has a state here");
            } else {
                table.print(out);
            }
            if (actors.metadataKeyCount() > 0) {
                out.println();
                out.println(Text.count(actors.metadataKeyCount(), "cluster metadata key", "cluster metadata keys")
                        + " omitted");
            }
            return view.reportDamage(out);
        }
    }

    private static boolean isTombstone(JournalView view, StoredActor actor) throws IOException {
        var entries = actor.key().state();
        try {
            return !entries.isEmpty() && ReservedFields.isTombstone(actor.entries(view, entries.getFirst()));
        } catch (CodecException _) {
            return false;
        }
    }

    /** Describes the wake time in the actor's last entry, if it has one. */
    private static String wakeTime(JournalView view, StoredActor actor) throws IOException {
        var entries = actor.key().state();
        long time = entries.isEmpty() ? WakeTime.NEVER : WakeTime.of(view.payload(entries.getLast()));
        if (time == WakeTime.NEVER) {
            return "";
        }
        return time == 0 ? "to be woken at once" : "to be woken at " + Instant.ofEpochMilli(time);
    }

    /** Returns the actor's class name, which is normally in its oldest live entry. */
    private static String type(JournalView view, StoredActor actor) throws IOException {
        var entries = actor.key().state();
        if (entries.isEmpty()) {
            return actor.key().isDeleted() ? DELETED : UNKNOWN;
        }
        try {
            var type = ActorState.of(actor.entries(view, entries.getFirst())).type();
            if (!type.isEmpty()) {
                return type;
            }
            var all = actor.entries(view);
            return all.isEmpty() ? DELETED : orUnknown(ActorState.of(all).type());
        } catch (CodecException _) {
            return UNKNOWN;
        }
    }

    private static String orUnknown(String type) {
        return type.isEmpty() ? UNKNOWN : type;
    }
}
