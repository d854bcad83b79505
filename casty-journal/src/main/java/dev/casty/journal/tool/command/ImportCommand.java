package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import dev.casty.journal.tool.command.JournalEditor.Edit;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DatabaseLocation;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.location.PlainForm;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.state.ExportedState;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.journal.tool.state.StoredActors;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets an actor's state from a file that {@link ExportCommand} wrote. */
public record ImportCommand(JournalLocation location, Path file, boolean confirmed) implements Command {
    private static final Pattern LOCAL_PATH = Pattern.compile("(/[^/]+)+");

    @Override
    public int run(PrintStream out) throws IOException {
        var exported = read();
        int status = new JournalEditor(
                        new EditTarget(List.of(location), false), "nothing was imported", "Nothing was imported.")
                .run(location.inspectForWriting(), view -> plan(actor(view, exported, out), exported), out);
        if (status == ExitStatus.OK && location instanceof DatabaseLocation database) {
            replaceRequests(database, exported, out);
        }
        return status;
    }

    /**
     * Deletes the ids that the file has or that came after it, whose changes the import has undone. This follows the
     * state, because forgetting the ids of a state that then stays would let its requests run twice.
     */
    private static void replaceRequests(DatabaseLocation database, ExportedState exported, PrintStream out) {
        try (var states = database.states()) {
            if (states.requests(exported.path(), 1).count() == 0) {
                return;
            }
        }
        database.tables().deleteRequests(exported.path(), exported.state().omittedRequestsMillis());
        out.println("Its request ids were reset too, so a request from after the export runs again if repeated.");
    }

    private Edit plan(StoredActor actor, ExportedState exported) {
        var message = Text.printable(actor.path()) + " has the state of " + Text.printable(file) + " now";
        return new Edit(actor, new Entry(Entry.Kind.SNAPSHOT, exported.payload()), false, message);
    }

    private ExportedState read() {
        try {
            return ExportedState.parse(Files.readString(file));
        } catch (NoSuchFileException _) {
            throw failure(Text.printable(file) + " does not exist");
        } catch (CharacterCodingException _) {
            throw failure(Text.printable(file) + " is not valid UTF-8");
        } catch (IOException e) {
            throw failure(Text.printable(file) + " can't be read: " + Text.printable(e));
        } catch (UsageException e) {
            throw failure(Text.printable(file) + ", " + e.getMessage());
        }
    }

    private static UsageException failure(String reason) {
        return new UsageException("nothing was imported: " + reason);
    }

    /** Returns the actor to import into, after checking that the import is compatible and confirmed. */
    private StoredActor actor(JournalView view, ExportedState exported, PrintStream out) throws IOException {
        var path = exported.path();
        var actors = new StoredActors(view, location);
        if (actors.has(path)) {
            var actor = actors.get(path);
            var result = ReplayResult.replay(view, actor);
            if (!actor.key().isDeleted() && !result.isDeleted()) {
                check(actor, result.state(), exported, out);
                return actor;
            }
            if (actor.form() == PlainForm.INSTANCE) {
                checkTypes(new ActorState(), exported, out);
                return actor;
            }
        } else if (LOCAL_PATH.matcher(path).matches()) {
            checkTypes(new ActorState(), exported, out);
            return StoredActor.empty(path);
        }
        throw failure(
                path.contains(":/")
                        ? "the journal has no state for " + Text.printable(path)
                                + ", so the actor's spec is unknown. Send it a message that changes its state, stop"
                                + " the nodes, and import again"
                        : "\"" + Text.printable(path) + "\" is not an actor path such as /carts/ada");
    }

    private void check(StoredActor actor, ActorState before, ExportedState exported, PrintStream out) {
        var after = exported.state();
        var mismatch = new ImportCheck(before, after).mismatch();
        if (!mismatch.isEmpty()) {
            throw failure(Text.printable(actor.path()) + " " + mismatch);
        }
        checkTypes(before, exported, out);
        if (!confirmed && losesData(before, after)) {
            throw failure("this would permanently replace the state of " + Text.printable(actor.path()) + " ("
                    + Text.count(actor.key().state().size(), "entry", "entries") + ", "
                    + Text.bytes(actor.key().bytes()) + "). Export it first if you may need it, then add --yes");
        }
    }

    private void checkTypes(ActorState before, ExportedState exported, PrintStream out) {
        var check = ImportTypeCheck.of(before, exported.state());
        if (!check.errors().isEmpty()) {
            throw failure("in " + Text.printable(file) + ", " + String.join("; ", check.errors())
                    + ". If the class has changed, update the field's type in \"@marks\" or remove it there, and"
                    + " delete \"@\"");
        }
        check.warnings().forEach(each -> out.println("Warning: " + each));
    }

    /** Replacing a tombstone loses data only if the file lacks one of its messages. */
    private static boolean losesData(ActorState before, ActorState after) {
        return !before.isTombstone() || !messageIds(after).containsAll(messageIds(before));
    }

    private static Set<String> messageIds(ActorState state) {
        var all = state.parts();
        return Stream.concat(all.deliveries().stream(), all.deadLetters().stream())
                .map(each -> each.message().id())
                .collect(Collectors.toSet());
    }
}
