package dev.casty.journal.tool.command;

import dev.casty.codec.CodecException;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.location.NewestRequests;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.state.ExportedState;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.journal.tool.state.StoredActors;
import dev.casty.runtime.durable.inspection.OfflineRequests;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes the state of one actor to a text file that can be edited and then loaded by {@link ImportCommand}. */
public record ExportCommand(JournalLocation location, String path, Path file) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var view = location.inspect()) {
            var actors = new StoredActors(view, location);
            var actor = actors.get(path);
            var result = ReplayResult.replay(view, actor);
            check(actor, result);
            var requests = view.requests(actor.key().key(), OfflineRequests.MAX_IDS);
            write(text(actor, result.state(), requests));
            out.println("wrote the state of " + Text.printable(actor.path()) + ", as of entry "
                    + Text.number(actor.key().sequence()) + ", to " + Text.printable(file)
                    + ". Later changes by a running system are not included");
            view.incompleteness(actor.key().key())
                    .ifPresent(reason -> out.println("Warning: the file may lack changes, because " + reason));
            if (requests.omitted() > 0) {
                out.println("The file doesn't include the oldest " + Text.number(requests.omitted())
                        + " of the actor's "
                        + Text.number(requests.count())
                        + " request ids. They stay in this journal, but after an import into another one, once"
                        + " requests would fail or could run twice. To move them too, use `copy`");
            }
            var children = actors.below(actor);
            if (!children.isEmpty()) {
                out.println("The file doesn't include the actor's "
                        + Text.count(children.size(), "descendant", "descendants") + ", such as "
                        + Text.printable(children.getFirst().path())
                        + ". To move them too, export each of them, or use `copy`");
            }
            return view.reportDamage(out);
        }
    }

    private void check(StoredActor actor, ReplayResult result) {
        if (actor.key().isDeleted() || result.isDeleted()) {
            throw failure("its state was deleted");
        } else if (actor.key().missing() > 0) {
            throw failure("entry " + Text.number(actor.key().missing())
                    + " is missing, so its state is incomplete. `show` prints the rest");
        } else if (!result.isComplete()) {
            throw failure("entry " + Text.number(result.failedSequence()) + " can't be read: " + result.reason());
        }
    }

    private UsageException failure(String reason) {
        return new UsageException(Text.printable(path) + " was not exported: " + reason);
    }

    private String text(StoredActor actor, ActorState state, NewestRequests requests) {
        try {
            state.add(requests);
            return new ExportedState(actor.path(), state.snapshot()).text();
        } catch (CodecException e) {
            throw failure(Text.printable(e.getMessage()));
        }
    }

    /** Restricts the file to its owner, because a state may hold sensitive data. */
    private void create() {
        try {
            if (Files.getFileAttributeView(file, PosixFileAttributeView.class) == null) {
                Files.createFile(file);
            } else {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
        } catch (FileAlreadyExistsException _) {
            throw failure(Text.printable(file) + " already exists. Specify a new file");
        } catch (IOException e) {
            throw failure(Text.printable(file) + " can't be created: " + Text.printable(e));
        }
    }

    /** Syncs the file, because some file systems report a full disk only then. A partial file is removed. */
    private void write(String text) {
        create();
        try {
            Files.writeString(file, text, StandardOpenOption.TRUNCATE_EXISTING);
            try (var written = FileChannel.open(file, StandardOpenOption.WRITE)) {
                written.force(true);
            }
        } catch (IOException e) {
            throw failure(Text.printable(file) + " can't be written: " + Text.printable(e) + removePartialFile());
        }
    }

    /** Returns a remark for the error message if the file remains. */
    private String removePartialFile() {
        try {
            Files.deleteIfExists(file);
            return "";
        } catch (IOException _) {
            return ". The file is incomplete, so delete it";
        }
    }
}
